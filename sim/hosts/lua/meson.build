# SPDX-License-Identifier: Apache-2.0
# Members that are Lua scripts.
sim_sources += files(
  'basic_calls.c',
  'event_arguments.c',
  'event_table.c',
  'ignored_events.c',
  'lua_host.c',
  'machine.c',
  'member_calls.c',
  'node_variables.c',
  'script_config.c',
  'mentioned_events.c',
  'property_filters.c',
  'script_load.c',
  'script_process.c',
  'script_properties.c',
  'script_top.c',
  'script_warnings.c',
  'store_calls.c',
  'tasks.c',
  'workload_calls.c',
  'value_text.c',
)
