# SPDX-License-Identifier: Apache-2.0
# Scenarios over real processes. Left out, like the served Redis, where libuv is missing;
# and on other systems than Linux, which cannot hand a guard the orphans of a run.
real_dep = dependency('', required: false)
if not serve_dep.found() or host_machine.system() != 'linux'
  subdir_done()
endif
real_lib = static_library('muster-real', files(
    '../command/checker.c',
    '../command/child.c',
    '../command/host_trouble.c',
    '../command/leader_tracker.c',
    '../command/redis_commands.c',
    '../command/service_limits.c',
    'conductor.c',
    '../../musterd/real/daemon_files.c',
    '../../musterd/real/daemon_limits.c',
    '../../musterd/real/daemons.c',
    '../../musterd/real/program_server.c',
    '../../builtin/real_members.c',
    'fake_store.c',
    '../command/guard.c',
    'playable.c',
    'real_run.c',
    'redis_servers.c',
    'relay.c',
    'runner.c',
    'service.c',
    'service_clocks.c',
    'service_key.c',
    'service_probe.c',
    '../command/sockets.c',
    'store_faults.c',
    '../../musterd/real/target_client.c',
    '../../musterd/real/target_server.c',
    'traffic.c',
  ),
  include_directories: root_inc, dependencies: [serve_dep, runner_dep])
real_dep = declare_dependency(link_with: real_lib, dependencies: [serve_dep, runner_dep])
