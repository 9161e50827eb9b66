# SPDX-License-Identifier: Apache-2.0
# The leader's duty: the user's program that runs where the leader is, and the one that is told.
core_sources += files('duty.c', 'duty_layouts.c', 'leader_program.c', 'role_changes.c')
