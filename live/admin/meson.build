# SPDX-License-Identifier: Apache-2.0
# The admin API and the metrics of musterd.
# musterctl needs these, too.
admin_client_sources = files('json_values.c', 'socket_path.c', 'token_file.c')
live_sources += admin_client_sources + files(
  'admin_api.c',
  'admin_request.c',
  'admin_snapshot.c',
  'admin_sockets.c',
  'command_outcome.c',
  'command_text.c',
  'counters.c',
  'exposition.c',
  'history_query.c',
  'http_connections.c',
  'http_server.c',
  'job_answers.c',
  'legacy_metrics.c',
  'metrics.c',
  'routes.c',
  'status_json.c',
)
