# SPDX-License-Identifier: Apache-2.0
# The config file of musterd, for the daemon and for `muster lint`.
config_sources += files(
  'action_places.c',
  'admin_config.c',
  'config_path.c',
  'daemon_config.c',
  'duty_commands.c',
  'health_fields.c',
  'store_fields.c',
  'store_url.c',
)
