# SPDX-License-Identifier: Apache-2.0
# Text, flat values, JSON, checksums, durable records, keys and checks of the config.
core_sources += files(
  'base_layouts.c',
  'config.c',
  'config_fields.c',
  'crc32c.c',
  'digits.c',
  'durable.c',
  'field.c',
  'flat.c',
  'json.c',
  'layout.c',
  'lease_times.c',
  'port.c',
  'text.c',
)
