# The course of lease-changes-hands and lease-with-bandwidth. Never run by itself.
include: few-events.inc.yaml
duration: 13s
timeline:
  - {at: 10s, partition: [[leader], [store]]}
expect: [{after: 10s, by: 12s, event: leader_elected}]
always: [one_leader_per_epoch, one_valid_lease, lease_has_majority]
