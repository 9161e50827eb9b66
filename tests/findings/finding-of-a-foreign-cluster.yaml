# Only a pattern of the fuzzer writes these keys. The search around this finding must still be able to run.
version: 2
name: finding-of-a-foreign-cluster
seeds: 1
lenient: true
finding:
  scenario: 'fuzz'
  property: 'stranger_named'
  message: 'n1 joins, though another cluster has this one''s name in the same Redis'
  reason: 'violated'
  format: 5
  search_runs: 100
duration: 20s
cluster: {nodes: 1}
timeline:
  - at: 10s
    store: set
    key: '{muster:muster}:settings:x1'
    value: 'M 00000000000000002a1db2156a89fa72 lease_ttl=3999 longest=3999 voter=x1:0000000000000001 voter=x2:0000000000000002'
  - at: 10s
    store: set
    key: '{muster:muster}:leader'
    value: 'H 18 800001906a89fa72 1 x1 00000000000000002a1db2156a89fa72 0 0'
