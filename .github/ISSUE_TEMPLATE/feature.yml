---
name: Something is missing
description: Suggest a feature, a lint rule or a page.
labels: [enhancement]
body:
  - type: textarea
    attributes:
      label: What do you want to do, and what prevents it?
    validations: {required: true}
  - type: textarea
    attributes:
      label: How do you do it today?
