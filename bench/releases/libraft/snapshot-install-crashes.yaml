# Found by muster fuzz: service_runs
# n3 died of signal 11 (Segmentation fault) by itself; its last line: applied 30 359779
version: 2
name: scenario-5
include: system.inc.yaml
schedule:
  - {at: 2.027s, seed: 5}
timeline:
  - {at: 4.154s, for: 8.129s, partition: [[leader], [followers]]}
expect_failure: service_runs
