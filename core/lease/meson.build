# SPDX-License-Identifier: Apache-2.0
# The leader lease: voter, candidate, leader, majorities, voter state on disk.
core_sources += files(
  'candidate.c',
  'electorate.c',
  'leader.c',
  'lease.c',
  'lease_end.c',
  'lease_layouts.c',
  'lease_pause.c',
  'lease_scripts.c',
  'length.c',
  'lost_record.c',
  'majority.c',
  'own_leader_record.c',
  'voter.c',
  'voter_init.c',
  'voter_state.c',
  'voter_writes.c',
)
