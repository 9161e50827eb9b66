# SPDX-License-Identifier: Apache-2.0
# Actions that run on their subjects.
sim_sources += files(
  'delegation_fenced.c',
  'delegation_in_time.c',
  'delegation_once.c',
  'delegation_truthful.c',
  'delegation_within_lease.c',
)
