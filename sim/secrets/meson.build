# SPDX-License-Identifier: Apache-2.0
# Finds and masks secrets.
sim_sources += files(
  'escapes.c',
  'logins.c',
  'redaction.c',
)
