# SPDX-License-Identifier: Apache-2.0
# A member's id, memory, pace and complaints.
sim_sources += files(
  'errors_told_once.c',
  'limits_said.c',
  'members_listed.c',
  'one_identity.c',
  'reconnects_paced.c',
  'room_kept.c',
  'store_reached.c',
  'store_spared.c',
  'stranger_named.c',
  'stranger_stays_out.c',
  'subscription_watched.c',
  'twin_refuses.c',
  'twins_part.c',
)
