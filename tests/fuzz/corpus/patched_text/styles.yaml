---
# head
base: &base {k: 1, l: [a, b: c], m: {}} # tail
use:
  <<: *base
  text: |
    é
? key
: !!str "v"
list:
  - - 1
    -
  - []
flow: [
  1, # one
  {a},
]
