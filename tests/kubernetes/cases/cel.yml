---
# Each rule is checked with each value of its group. `examples` are the values, and the rest is the field's schema.
strings:
  type: string
  examples: ["", a, Ab-c, "héllo wörld", " a ", "a,b,,c", a1b22, "12", "-3", "1.5", 1h30m, 1d, a.b/c, a-]
  rules:
    - self.size() < 4
    - self.matches('^\\p{L}+$')
    - self.lowerAscii() == self && self.upperAscii() != self
    - self.trim() == self
    - self.split(',').size() == 4 && self.split(',', 2)[1] == 'b,,c'
    - self.replace('l', 'L', 1).contains('Ll')
    - self.indexOf('l') == 2 && self.lastIndexOf('l') == 9
    - "'%s:%d'.format([self, 1]).size() > 4"
    - self.find('([a-z])([0-9]+)') == 'a1'
    - self.findAll('[0-9]+') == ['1', '22']
    - self.findAll('[a-z]', 2).size() == 2
    - int(self) > 0
    - double(self) > 1
    - duration(self) > duration('1h')
    - self.split(',')[2] == ''
names:
  since: 32
  type: string
  examples: [a, Ab-c, a-, a.b, a.b/c, 1a, "", "2026-01-01"]
  rules:
    - "!format.dns1123Label().validate(self).hasValue()"
    - "!format.dns1123LabelPrefix().validate(self).hasValue()"
    - "!format.dns1123Subdomain().validate(self).hasValue()"
    - "!format.dns1035Label().validate(self).hasValue()"
    - "!format.qualifiedName().validate(self).hasValue()"
    - "!format.labelValue().validate(self).hasValue()"
    - "!format.date().validate(self).hasValue()"
quantities:
  since: 29
  type: string
  examples: ["1", "0", "-1", 500m, 1Gi, 1024Mi, 1G, 1e3, x, "", " 1", 1 Gi]
  rules:
    - isQuantity(self)
    - quantity(self) == quantity('1Gi')
    - quantity(self).isGreaterThan(quantity('1G'))
    - quantity(self).isLessThan(quantity('1'))
    - quantity(self).add(1).sub(quantity('500m')).compareTo(quantity('1')) == 0
    - quantity(self).isInteger()
    - quantity(self).asInteger() == 1000
    - quantity(self).asApproximateFloat() < 0.75
    - sign(quantity(self)) == 1
addresses:
  since: 31
  type: string
  examples: [10.0.0.1, 010.0.0.1, 127.0.0.1, 0.0.0.0, 169.254.0.1, 224.0.0.1, 255.255.255.255, "::1", "2001:DB8::1",
             "2001:db8::1", "fe80::1%eth0", "ff02::1", "::ffff:10.0.0.1", 10.0.0.0/8, 10.1.0.1/16, 10.0.0.0/33,
             10.0.0.0/08, "2001:db8::/32", a, ""]
  rules:
    - isIP(self)
    - ip.isCanonical(self)
    - ip(self).family() == 4
    - ip(self).isLoopback() || ip(self).isUnspecified()
    - ip(self).isGlobalUnicast()
    - ip(self).isLinkLocalUnicast() || ip(self).isLinkLocalMulticast()
    - string(ip(self)) == self
    - isCIDR(self)
    - cidr(self) == cidr(self).masked()
    - cidr(self).prefixLength() == 16 && cidr(self).ip() == ip('10.1.0.1')
    - cidr('10.0.0.0/8').containsIP(self)
    - cidr('10.0.0.0/9').containsCIDR(self)
urls:
  type: string
  examples: ["https://example.com", "HTTP://u:p@example.com:80/a b?k=1&k=2", "https://[::1]:443/", /a, example.com, ""]
  rules:
    - isURL(self)
    - url(self).getScheme() == 'http'
    - url(self).getHost() == 'example.com:80' && url(self).getPort() == '80'
    - url(self).getHostname() in ['::1', '']
    - url(self).getEscapedPath() in ['/a%20b', '']
    - url(self).getQuery().size() == 1 && url(self).getQuery()['k'] == ['1', '2']
versions:
  since: 34
  type: string
  examples: [1.2.3, 1.10.0, 1.2.3-rc.1, 1.2.3+build, v1.2, 01.2.3, "1", x]
  rules:
    - isSemver(self)
    - isSemver(self, true)
    - semver(self).isLessThan(semver('1.2.3'))
    - semver(self).compareTo(semver('1.2.3')) == 0
    - semver(self, true).minor() == 2
lists:
  since: 33
  type: array
  maxItems: 8
  items: {type: integer}
  examples: [[], [1], [1, 2, 3], [3, 1, 3], [0]]
  rules:
    - self.isSorted()
    - self.sum() == 6
    - self.min() == 1 && self.max() == 3
    - self.indexOf(3) == 0 && self.lastIndexOf(3) == 2
    - self.all(x, self.exists_one(y, x == y))
    - self.all(index, x, x > index)
    - self.filter(x, x > 1).map(x, x * 2) == [4, 6]
    - sets.contains(self, [1, 3])
    - self[?0].orValue(7) == 7
    - 6 / self[0] == 2
objects:
  since: 31
  type: object
  properties:
    namespace: {type: string}
    a-b.c: {type: string}
    ratio: {type: number}
    maybe: {type: string, nullable: true}
    port: {x-kubernetes-int-or-string: true}
    mode: {type: string, default: fast}
    wait: {type: string, format: duration}
    at: {type: string, format: date-time}
    key: {type: string, format: byte}
    labels: {type: object, maxProperties: 8, additionalProperties: {type: string, maxLength: 8}}
  examples:
    - {}
    - {namespace: a, a-b.c: b, ratio: 1, maybe: null, port: 80, labels: {a-b: c}}
    - {ratio: 0.5, maybe: a, port: http, mode: slow, wait: 90s, at: "2026-01-01T00:00:00Z", key: YWJj, labels: {}}
  rules:
    - has(self.__namespace__)
    - self.namespace == 'a'
    - self.a__dash__b__dot__c == 'b'
    - self.ratio / 2.0 == 0.5
    - has(self.maybe)
    - type(self.port) == string
    - self.mode == 'fast'
    - self.wait > duration('1m')
    - self.at < timestamp('2027-01-01T00:00:00Z')
    - self.key.size() == 3
    - "'a-b' in self.labels"
    - self.?labels.orValue({}).size() == 1
    - {rule: "false", messageExpression: "'mode is ' + self.mode", fieldPath: .mode}
    - {rule: "false", messageExpression: self.maybe, message: fallback, reason: FieldValueForbidden}
    - {rule: "false", message: is missing, fieldPath: ".labels['a.b']", reason: FieldValueRequired}
updates:
  since: 31
  type: object
  properties:
    size: {type: integer}
    zones: {type: array, maxItems: 8, x-kubernetes-list-type: set, items: {type: string, maxLength: 8},
            x-kubernetes-validations: [{rule: self == oldSelf}]}
    disks:
      type: array
      maxItems: 8
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items:
        type: object
        required: [name]
        properties: {name: {type: string, maxLength: 8}, size: {type: integer}}
        x-kubernetes-validations: [{rule: self.size >= oldSelf.size}]
  stored: {size: 2, zones: [a, b], disks: [{name: a, size: 2}]}
  examples:
    - {size: 1, zones: [b, a], disks: [{name: b, size: 1}, {name: a, size: 2}]}
    - {size: 3, zones: [a], disks: [{name: a, size: 1}]}
  rules:
    - self.size >= oldSelf.size
    - {rule: "oldSelf.hasValue() ? self.size < oldSelf.value().size : self.size == 2", optionalOldSelf: true}
