# failure: lease_is_valid.*expired
# no explore: it needs a hung disk, not a crash
version: 2
include: [scenario.yaml]
timeline:
  - {at: 2500ms, for: 12s, disk: slow}
