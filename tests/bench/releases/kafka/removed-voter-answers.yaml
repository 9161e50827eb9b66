# Found by muster fuzz: service_runs.
# The active controller exits if a voter answers BeginQuorumEpoch just after its removal:
# LeaderState.ensureValidVoter throws on the Raft thread. kafka2 is removed as its pause ends.
version: 2
include: system.inc.yaml
seeds: 1
schedule:
  - {at: 23.563s, seed: 11}
timeline:
  - {after: 23.563826s, when: net.received, of: kafka1, port: 9092, nth: 3, pause: kafka1, for: 6.55s}
  - {when: resume, of: kafka1, then: 38.114ms, pause: kafka1, for: 4.285s}
  - {after: 36.422869s, when: net.received, of: kafka2, port: 9092, pause: kafka2, for: 8.172s}
lenient: true
expect_failure: service_runs
finding:
  scenario: scenario
  property: service_runs
  message: >-
    kafka3 exited with status 1 by itself; its last error: java.lang.IllegalArgumentException:
    Unexpected acknowledgement from non-voter 2
