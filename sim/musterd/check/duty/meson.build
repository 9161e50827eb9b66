# SPDX-License-Identifier: Apache-2.0
# The user's programs: where and until when they run, restarts, and what on_change is told.
sim_sources += files(
  'one_program.c',
  'program_goes_round.c',
  'program_restarted.c',
  'program_within_lease.c',
  'roles_told.c',
)
