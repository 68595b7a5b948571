# The values that each parameter of a kind gets. Class in testcase/kinds.go explains the classes, and request.go the notation.
name:
  valid: [$_x]
  unusual: ["$.x:x", <upper>, $*, $%41, "$'", $+x&x=1, "$ x", $中, "$,(\\"]
  malformed: [<absent>, "", " "]
pattern:
  unusual: [<upper>, "$'", $中]
  malformed: [" ", "{", $(, $%, <300>]
text:
  valid: [<absent>, "a b+c&d=%41'\"\\_", 中文]
  unusual: [""]
  malformed: [" "]
boolean:
  isJSON: true
  valid: ["false", "true", <absent>]
  malformed: ["", " ", maybe]
number:
  isJSON: true
  malformed: ["", " ", x, "-1", "0", "1.5", "4294967296"]
json:
  isJSON: true
  malformed: ["", "{", "[]"]
word:
  malformed: ["", " ", unknown]
