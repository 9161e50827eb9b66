# SPDX-License-Identifier: Apache-2.0
# The lock of the AstraGuard package.
sim_sources += files('bridge_has_lock.c', 'lock_not_left.c', 'past_votes_ignored.c',
  'twin_leaves_lock.c')
