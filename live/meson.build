# SPDX-License-Identifier: Apache-2.0
# The same ports on a real machine. Left out, with a word, where one of its libraries is missing.
live_dep = dependency('', required: false)
uv_dep = dependency('libuv', version: '>=1.44', required: get_option('live'))
hiredis_dep = dependency('hiredis', required: get_option('live'))
sqlite_dep = dependency('sqlite3', required: get_option('live'))
openssl_dep = dependency('openssl', version: '>=3.0', required: get_option('live'))
http_dep = dependency('libmicrohttpd', version: '>=0.9.75', required: get_option('live'))
curl_dep = dependency('libcurl', version: '>=7.88', required: get_option('live'))
if not (uv_dep.found() and hiredis_dep.found() and sqlite_dep.found() and openssl_dep.found() and
    http_dep.found() and curl_dep.found())
  message('libuv, hiredis, sqlite3, openssl, libmicrohttpd or libcurl is not installed: no musterd')
  subdir_done()
endif

# What muster-fence and muster-guard need, and nothing but libc with it.
fence_lib = static_library('muster-fence-state',
  files('os/cgroup.c', 'os/clock.c', 'os/descendants.c', 'os/file_io.c',
    'disk/fence.c', 'disk/fence_file.c'),
  include_directories: root_inc, c_args: hardened_args, dependencies: core_dep)
fence_dep = declare_dependency(link_with: fence_lib, dependencies: core_dep)

live_sources = files(
  'actions/action.c',
  'actions/action_environment.c',
  'actions/action_job.c',
  'actions/action_output.c',
  'actions/action_seal.c',
  'actions/action_secrets.c',
  'actions/action_task.c',
  'os/cgroup.c',
  'check_notes.c',
  'os/clock.c',
  'config_check.c',
  'daemon.c',
  'daemon_main.c',
  'os/descendants.c',
  'disk/disk.c',
  'disk/disk_files.c',
  'duty_port.c',
  'disk/exit_evidence.c',
  'os/file_io.c',
  'forks.c',
  'os/guarded.c',
  'health/health_anomalies.c',
  'health/health_file.c',
  'health/health_json.c',
  'health/health_numbers.c',
  'health/health_probe.c',
  'health/health_request.c',
  'health/health_report.c',
  'health/health_sample.c',
  'health/probe_output.c',
  'disk/history_notes.c',
  'disk/history_open.c',
  'disk/history_table.c',
  'host.c',
  'os/inherited.c',
  'instance/instance_calls.c',
  'instance/instance_events.c',
  'instance/instance_life.c',
  'instance/instance_loop.c',
  'instance/instance_parts.c',
  'instance/instance_questions.c',
  'lead_result.c',
  'log/log.c',
  'log/log_repeats.c',
  'log/log_words.c',
  'os/notify.c',
  'operator_fifo.c',
  'os/program_path.c',
  'log/reason_limit.c',
  'log/recorder.c',
  'redis/login_probe.c',
  'redis/name_lookup.c',
  'redis/store.c',
  'redis/store_address.c',
  'redis/store_check.c',
  'redis/store_cluster.c',
  'redis/store_common.c',
  'redis/store_connection.c',
  'redis/store_reply.c',
  'redis/store_request.c',
  'redis/store_secrets.c',
  'redis/store_sentinel.c',
  'redis/store_session.c',
  'redis/store_tls.c',
  'reload.c',
  'reload_report.c',
  'log/recovery_log.c',
  'reserve.c',
  'log/work_warning.c',
  'worker.c',
  'os/saved_json.c',
  'log/segments.c',
  'log/tap.c',
)
subdir('admin')
daemon_deps = [yaml_dep, uv_dep, hiredis_dep, sqlite_dep, jansson_dep, openssl_dep, http_dep,
  curl_dep]
bindir = get_option('prefix') / get_option('bindir')
live_lib = static_library('muster-live', live_sources, include_directories: root_inc,
  c_args: [library_args, hardened_args, '-DMUSTER_BINDIR="' + bindir + '"'],
  dependencies: [trace_dep, daemon_deps])
live_dep = declare_dependency(link_with: live_lib, include_directories: root_inc,
  dependencies: [trace_dep, daemon_deps])
