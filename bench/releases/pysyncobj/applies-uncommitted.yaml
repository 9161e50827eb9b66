# Found by muster fuzz: replicas_agree
# n1 has another state after 10 commands
version: 2
name: scenario-15
include: system.inc.yaml
schedule:
  - {at: 1.033s, seed: 15}
timeline:
  - {at: 2.052s, for: 7.449s, pause: n1}
expect_failure: replicas_agree
