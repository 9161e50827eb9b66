# failure: majority_works.*no client makes progress
# no explore: every crashed node returns
version: 2
include: [scenario.yaml]
timeline:
  - {at: 1s, pause: n1, for: 200ms}
  - {at: 3s, crash: n3, until_progress: true}
