# SPDX-License-Identifier: Apache-2.0
# Work items: submitted, assigned to members, run once.
core_sources += files(
  'work.c',
  'work_alone.c',
  'work_assignment.c',
  'work_board.c',
  'work_cache.c',
  'work_choose.c',
  'work_journal.c',
  'work_layouts.c',
  'work_leader.c',
  'work_message.c',
  'work_record.c',
  'work_state.c',
  'work_submitter.c',
)
