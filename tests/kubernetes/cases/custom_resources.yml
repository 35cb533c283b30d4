---
# The parts from which test_custom_resources.py generates CRDs and resources. `example` lists the values to try.
fields:
  name: {type: string, minLength: 2, maxLength: 5, pattern: "^[a-z]+$"}
  mode: {type: string, enum: [a, abc], default: a}
  since: {type: string, format: date-time, nullable: true}
  count: {type: integer, format: int32, minimum: 1, maximum: 10, exclusiveMaximum: true}
  even: {type: integer, multipleOf: 2}
  ratio: {type: number, minimum: 0.5, exclusiveMinimum: true, maximum: 1000000}
  flag: {type: boolean}
  port: {x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}], pattern: "^[0-9]+%$"}
  free: {x-kubernetes-preserve-unknown-fields: true}
  open: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {a: {type: object}}}
  closed: {type: object, additionalProperties: false}
  loose: {type: object, additionalProperties: true}
  labels: {type: object, additionalProperties: {type: string, maxLength: 3}, minProperties: 1, maxProperties: 2}
  list: {type: array, items: {type: integer, default: 1}, minItems: 1, maxItems: 1}
  set: {type: array, x-kubernetes-list-type: set, items: {type: string, example: [a, b]}}
  ports:
    type: array
    x-kubernetes-list-type: map
    x-kubernetes-list-map-keys: [port, protocol]
    items:
      type: object
      required: [port]
      properties: {port: {type: integer, example: [1, 2]}, protocol: {type: string, default: TCP, example: [TCP, UDP]}}
  nested: {type: object, required: [a, b], properties: {a: {type: string, default: x}, b: {type: boolean}}}
  either:
    type: object
    properties: {a: {type: string}, b: {type: integer}}
    oneOf: [{required: [a]}, {required: [b], properties: {b: {minimum: 2}}}]
  both: {type: string, allOf: [{minLength: 2}, {pattern: a}], not: {enum: [abc]}}
  address: {type: string, anyOf: [{format: ipv4}, {format: ipv6}]}
  embedded:
    type: object
    x-kubernetes-embedded-resource: true
    properties:
      apiVersion: {type: string, example: [v1, v1, "", a/b/c]}
      kind: {type: string, example: [Pod, Pod, a_b]}
formats:
  bsonobjectid: 507f1f77bcf86cd799439011
  byte: YQ==
  cidr: 10.0.0.1/8
  creditcard: 4111-1111-1111-1111
  date: "2024-02-29"
  date-time: "2026-01-31T12:00:00.5+01:00"
  duration: 3 days
  email: A <a@example.com>
  hexcolor: "#fff"
  hostname: a-b.example.com
  ipv4: 010.0.0.1
  ipv6: "fd00::1"
  isbn: "0321751043"
  isbn13: 978-0321751041
  k8s-short-name: a-b-c
  k8s-long-name: a.b
  mac: "00:1a:2b:3c:4d:5e"
  rgbcolor: rgb(1, 2,255)
  ssn: 000-00-0000
  unknown: "2026-02-30"
  uri: https://example.com/a?b
  uuid: 6ba7b810-9dad-11d1-80b4-00c04fd430c8
  uuid4: 6BA7B8109DAD41D180B400C04FD430C8
patterns:
  - ^(?i)(abc|warn)?$
  - ^[[:alpha:]_]\w*$
  - ^\p{L}+\z
  - ^([0-9a-z]+-?)+$
  - ^[^\s/]{2,3}$|\.com\b
  - ^(\d+(\.\d+)?(ms|[hms]))+$
  - '[]\w-.]{4,}|\x41{,2}|\Q?b\E'
values:
  string: ["", a, abc, ABC, "abc\n", äöü, abcdefg, 1h30m, 5%, 1.2.3.4, /a, a b, a@b, "http://a b"]
  integer: [-1, 0, 1, 2, 9, 10, 3000000000]
  number: [0, 0.5, 0.75, 2, 1000000.5]
  boolean: [true, false]
  any: [null, "", 5%, 1, 1.5, true, [], [a], {}, {typo: 1}, {a: {b: 1}}]
changes:
  resource:
    - {apiVersion: example.com/v1beta1}
    - {apiVersion: example.com/v2}
    - {metadata: {name: A_b}}
    - {metadata: {name: a, namespace: Not_There}}
    - {metadata: {name: a, finalizers: [plain, example.com, example.com/a, orphan], lables: {}}}
    - {metadata: {name: a, labels: {a: 1}}}
    - {metadata: {generateName: a-}}
    - {status: {}, sepc: {}}
  spec:
    - {group: nodot}
    - {group: a.k8s.io}
    - {group: null, scope: null}
    - {scope: Namespace}
    - {names: {}}
    - {names: {kind: A_b, plural: Things, shortNames: [A], categories: [""]}}
    - {names: {kind: A, listKind: A, plural: things}}
    - {versions: []}
    - {validation: {}}
    - {conversion: {}}
    - {conversion: {strategy: Webhook}}
    - {conversion: {strategy: None, webhook: {clientConfig: {}, conversionReviewVersions: [v1]}}}
    - {conversion: {strategy: Webhook, webhook: {clientConfig: {url: "http://a"}, conversionReviewVersions: [v2, v2]}}}
    - {conversion: {strategy: Webhook, webhook: {clientConfig: {service: {name: a}}, conversionReviewVersions: [v1]}}}
  version:
    - {name: V1}
    - {name: v2}
    - {storage: false}
    - {served: "true"}
    - {schema: null}
    - {deprecationWarning: old}
    - {deprecated: true, deprecationWarning: "a\tb"}
    - {subresources: {status: {}}}
    - {subresources: {scale: {specReplicasPath: .status.a, labelSelectorPath: .a}}}
    - {additionalPrinterColumns: [{}, {name: a, type: text, format: x, jsonPath: a}]}
    - {additionalPrinterColumns: [{name: a, type: date, jsonPath: .a}]}
  schema:
    - {type: null}
    - {type: int}
    - {type: array}
    - {type: object}
    - {type: [string]}
    - {format: url}
    - {format: int64}
    - {default: abc}
    - {default: {typo: 1}}
    - {nullable: true}
    - {required: true}
    - {readOnly: true}
    - {uniqueItems: true}
    - {$ref: a}
    - {patternProperties: {a: {type: string}}}
    - {items: [{type: string}]}
    - {additionalProperties: false}
    - {additionalProperties: {}}
    - {properties: {metadata: {type: object, description: a}, kind: {type: integer}}}
    - {anyOf: [{type: string, description: a, properties: {missing: {default: 1}}}]}
    - {pattern: "^(?!a)"}
    - {pattern: (a}
    - {pattern: "[z-a]"}
    - {pattern: "a{1,2000}"}
    - {pattern: (a)\1}
    - {pattern: "*"}
    - {x-kubernetes-preserve-unknown-fields: false}
    - {x-kubernetes-preserve-unknown-fields: true}
    - {x-kubernetes-int-or-string: true}
    - {x-kubernetes-embedded-resource: true}
    - {x-kubernetes-list-type: set}
    - {x-kubernetes-list-type: map}
    - {x-kubernetes-list-type: bag}
    - {x-kubernetes-list-type: set, type: array, items: {type: object, x-kubernetes-map-type: atomic}}
    - {x-kubernetes-list-map-keys: [port, port, other]}
    - {x-kubernetes-map-type: atomic}
    - {x-kubernetes-validations: [{rule: " ", reason: Bad}]}
