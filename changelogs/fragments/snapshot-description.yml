---
bugfixes:
  - backup - reject a snapshot whose version, revision or size is malformed, because ``restore`` sends these values to all hosts.
