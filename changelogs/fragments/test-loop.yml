---
trivial:
  - tests - ``make test`` needs no root, ``make test-all`` resumes and ends with a table, and a scenario can go on at its failed step.
