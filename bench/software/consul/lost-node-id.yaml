# Consul does not sync its node-id file. After a power failure before the kernel's writeback, the
# file is empty, and the agent exits with "uuid string is wrong length".
version: 2
seeds: 1
duration: 20s
include: [consul.inc.yaml]
timeline:
  - {at: 10s, crash: leader, for: 8s}
expect_failure: service_runs
