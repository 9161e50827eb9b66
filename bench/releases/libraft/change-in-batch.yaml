# n1 gets a membership change in one message with earlier commands, and later leads.
version: 2
include: scenario-members.yaml
seeds: 2000386
schedule:
  - {at: 4.818s, seed: 2000507}
timeline:
  - {at: 7.710798s, for: 3.473ms, crash: n1}
  - {at: 7.711634s, for: 519ms, pause: n3}
  - {at: 11.878393s, reset: n2}
expect_failure: replicas_progress
