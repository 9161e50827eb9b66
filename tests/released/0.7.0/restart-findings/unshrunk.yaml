# Found by muster fuzz: service_runs
# n1 died of SIGABRT; `restart` restarts it
include: ../restart.yaml
name: restart-2
seeds: 1
finding:
  scenario: 'restart'
  property: 'service_runs'
  message: 'n1 died of SIGABRT; `restart` restarts it'
  architecture: x86-64
  format: 3
  search_runs: 10
  file: restart.yaml
duration: 6s
lenient: true
fuzz: {until: 4s}
recovery: true
schedule:
  - {at: 2ms, seed: 2}
timeline:
  - {at: 340ms, for: 2.081s, crash: n1}
  - {at: 4s, restart: all}
