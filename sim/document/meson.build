# SPDX-License-Identifier: Apache-2.0
# Reads parts of a scenario's document, for the layers below its loader.
sim_sources += files(
  'document_parts.c',
  'mentioned_variables.c',
  'search_keys.c',
)
