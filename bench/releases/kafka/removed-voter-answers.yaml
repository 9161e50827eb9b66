# Found by muster fuzz: service_runs.
# The active controller exits if a voter answers BeginQuorumEpoch just after its removal:
# LeaderState.ensureValidVoter throws on the Raft thread.
version: 2
include: system.inc.yaml
timeline:
  - {at: 1ms, pause: kafka1, for: 4s}  # so that another node leads
  # The client removes kafka1 4 s after `transferred`. The leader sends BeginQuorumEpoch 1 to 2.5 s
  # into the pause, and waits 2 s for the answer.
  - {when: transferred, then: 1.25s, pause: kafka1}
  - {when: transferred, then: 1.25s, reset: client, endpoint: kafka1}  # ask another node
  - {when: voter_removed, resume: kafka1}
lenient: true
expect_failure: service_runs
finding:
  format: 4
  scenario: scenario
  property: service_runs
  message: >-
    kafka3 exited with status 1 by itself; its last error: java.lang.IllegalArgumentException:
    Unexpected acknowledgement from non-voter 1
