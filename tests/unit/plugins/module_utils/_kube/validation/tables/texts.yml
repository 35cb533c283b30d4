# The placeholders in the tables.
# yamllint disable rule:line-length
---
'<key>': name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric
  character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
'<value>': a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start
  and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')
'<label>': a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end
  with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
'<subdomain>': a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must
  start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
'<required>': spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms
'<preferred>': spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution
'<near>': spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution
'<away>': spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution
