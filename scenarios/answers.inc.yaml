# Common part of the scenarios in which the store refuses writes for a while. The file that
# includes this says which error; the leader cannot renew, so it steps down at renew_deadline, and
# the cluster has a leader again within the bound after the refusals end.
include: lease.inc.yaml
tags: [store, errors]
duration: 120s
timeline:
  - {at: 30s, for: 25s, store: answer, error: "${ERROR}"}
expect:
  - {by: 30s, leader: any}
  - {by: 36s, after: 30s, event: store_error}
  - {by: 41s, event: leader_lost}
  - {during: [46s, 55s], leader: none}
  - {by: 76s, after: 55s, leader: any}
always: [store_spared]
eventually: [leader_returns, members_listed, leadership_stable]
