# SPDX-License-Identifier: Apache-2.0
# Client workloads, their histories, and the checkers.
sim_sources += files(
  'checkers.c',
  'history_file.c',
  'history_properties.c',
  'item_models.c',
  'linearize.c',
  'lua_model.c',
  'lua_values.c',
  'mutex_model.c',
  'notation.c',
  'op_recorder.c',
  'operation.c',
  'operations.c',
  'register_model.c',
  'trie.c',
  'workload.c',
)
