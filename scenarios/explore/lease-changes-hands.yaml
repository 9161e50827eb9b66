include: few-events.inc.yaml
name: lease-changes-hands
defends: R3 to R5, a leader that is cut off is replaced, and never leads beside its successor
duration: 13s
timeline:
  - {at: 10s, partition: [[leader], [store]]}
expect: [{after: 10s, by: 12s, event: leader_elected}]
always: [one_leader_per_epoch, one_valid_lease, lease_has_majority]
