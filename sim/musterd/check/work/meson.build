# SPDX-License-Identifier: Apache-2.0
# Work items.
sim_sources += files(
  'claim_has_room.c',
  'claim_once.c',
  'refused_work_void.c',
  'unrun_work_kept.c',
  'work_ends.c',
  'work_for_the_healthy.c',
  'work_id_remembered.c',
  'work_once.c',
  'work_result_kept.c',
  'work_taken.c',
)
