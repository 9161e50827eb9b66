# Found by muster fuzz: one_leader
# n1 wakes up and goes on leading while n2 believes that it leads
version: 2
include: ../model.yaml
name: model-1
seeds: 1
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
lenient: true
fuzz: {until: 6.666666667s}
timeline:
  - {at: 557ms, for: 4.255s, pause: leader}
