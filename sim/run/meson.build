# SPDX-License-Identifier: Apache-2.0
# Puts one run together, and carries out the order for it.
sim_sources += files(
  'assembly.c',
  'kept_record.c',
  'run_order.c',
  'shared_start.c',
)
