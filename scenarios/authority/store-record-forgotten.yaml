# A limit of the store's authority, and there to document it: see docs/musterd/guarantees.md.
include: record-forgotten.inc.yaml
name: store-record-forgotten
defends: a store that forgets the leader record makes a second leader at once (a limit)
env: {AUTHORITY: store}
expect: [{by: 30s, event: pause, of: old}]
expect_failure: one_valid_lease
