# SPDX-License-Identifier: Apache-2.0
# The properties; here what several of them share.
sim_sources += files(
  'attempt_records.c',
  'check.c',
  'command_log.c',
  'disturbances.c',
  'given_keys.c',
  'orders.c',
  'parsed_records.c',
  'store_traffic.c',
  'work_items.c',
)
