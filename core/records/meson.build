# SPDX-License-Identifier: Apache-2.0
# What members write to Redis and read back: keys, records, scripts, ledger.
core_sources += files('cluster_memory.c', 'ledger.c', 'member_settings.c', 'records.c',
  'records_layouts.c', 'store_key.c')
