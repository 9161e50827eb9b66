# The active controller's own removal times out in the last partition, and commits afterwards.
# RemoveVoterHandler resigns only while the request is pending, so it stays the leader. Brokers look
# up its address among the voters: once disconnected, they send no more heartbeats, and stay fenced.
version: 2
include: system.inc.yaml
seeds: 18
schedule:
  - {at: 23.563s, seed: 20}
timeline:
  - after: 23.563826s
    until: 69.74s
    when: snapshot_taken
    of: kafka1
    for: 5.26s
    partition: [[kafka1], [kafka2, kafka3]]
  - {at: 28.827667s, reset: kafka1}
  - after: 32.136521s
    until: 70.101s
    when: snapshot_taken
    of: kafka2
    for: 4.899s
    partition: [[kafka2], [kafka1, kafka3]]
  - after: 40.709216s
    until: 69.711s
    when: snapshot_taken
    of: kafka3
    for: 5.289s
    partition: [[kafka3], [kafka1, kafka2]]
  - {at: 46.137216s, reset: kafka3}
  - after: 49.281911s
    until: 70.667s
    when: snapshot_taken
    of: kafka3
    for: 4.333s
    partition: [[kafka3], [kafka1, kafka2]]
  - after: 57.854606s
    until: 69.879s
    when: snapshot_taken
    of: kafka3
    for: 5.121s
    partition: [[kafka3], [kafka1, kafka2]]
  - after: 66.427301s
    until: 69.586s
    when: snapshot_taken
    of: kafka3
    for: 5.414s
    partition: [[kafka3], [kafka1, kafka2]]
  - {at: 71.865026s, reset: kafka1}
recovery: true
lenient: true
expect_failure: recovery
