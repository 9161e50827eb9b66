# Found by muster explore: one_leader
# n1 wakes up and goes on leading while n2 believes that it leads
version: 2
include: ../model.yaml
finding:
  scenario: 'model'
  property: 'one_leader'
  message: 'n1 wakes up and goes on leading while n2 believes that it leads'
  reason: 'two_leaders'
  node: 'n1'
  subject: 'wakes up and goes on leading'
  search_runs: 100
  file: model.yaml
duration: 10s
seeds: 1
lenient: true
schedule:
  - {at: 0s, until: 3s, order: [{at: 676.666666ms, fault: pause, of: n1, for: 2s}]}
