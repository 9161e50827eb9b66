# SPDX-License-Identifier: Apache-2.0
# YAML and JSON documents with line and column, and complaints about them.
config_sources += files(
  'diagnostics.c',
  'document.c',
  'document_edit.c',
  'document_write.c',
  'fields.c',
  'inert_text.c',
  'memory.c',
  'near_file.c',
  'path_beside.c',
  'odd_characters.c',
  'plain_scalar.c',
  'saved_text.c',
  'scalar.c',
  'syntax_errors.c',
  'yaml_text.c',
  'secrets.c',
  'source.c',
  'substitute.c',
  'suggest.c',
  'tree.c',
)
