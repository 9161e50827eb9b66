# A follower does not sync the snapshot that it receives. After a power failure, it cannot start.
version: 2
include: ../scenario.yaml
seeds: 2
parameters:
  request: '{f = "write", key = "k1", value = id}'
workload: {vary: false}
timeline:
  - {at: 1ms, crash: n3, for: 4s}
  - {when: restored, of: n3, then: 50ms, crash: n3, for: 100ms}
lenient: true
expect_failure: service_runs
finding:
  format: 4
  scenario: ratis
  property: service_runs
  message: >-
    n3 exited with status 1 by itself; its last error: java.util.concurrent.CompletionException:
    java.io.IOException: File /muster/state/00000000-0000-0000-0000-000000000001/sm/snapshot.1_119
    did not match stored MD5 checksum  (stored: 505f0eeed13008427c350fc91f233f60, computed:
    d41d8cd98f00b204e9800998ecf8427e
