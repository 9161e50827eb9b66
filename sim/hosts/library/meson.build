# SPDX-License-Identifier: Apache-2.0
# The kit for wrapping a library. It is a part of libmuster.a.
wrap_lib = static_library('muster-wrap',
  files('raft_observer.c', 'raft_properties.c', 'wrap_files.c', 'wrap_loop.c', 'wrap_main.c',
    'wrap_memory.c', 'wrap_messages.c', 'wrap_process.c', 'wrap_queues.c', 'wrap_timers.c'),
  c_args: library_args, dependencies: sim_dep)
wrap_dep = declare_dependency(link_with: wrap_lib, dependencies: sim_dep)
