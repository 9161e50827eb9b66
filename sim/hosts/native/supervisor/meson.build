# SPDX-License-Identifier: Apache-2.0
# Runs unmodified programs in virtual time. On other platforms, opening a run fails with a message.
has_supervisor = host_machine.system() == 'linux' and host_machine.cpu_family() == 'x86_64'
supervisor_sources = files('other_platforms.c')
if has_supervisor
  supervisor_sources = files(
    'builtin_endpoints.c',
    'descriptor_passing.c',
    'event_heap.c',
    'fast_path.c',
    'net_interfaces.c',
    'net_ip.c',
    'net_tcp.c',
    'net_udp.c',
    'net_unix.c',
    'notices.c',
    'run_control.c',
    'run_memory.c',
    'scheduler.c',
    'socket_queue.c',
    'special_files.c',
    'spin_loops.c',
    'sys_descriptor.c',
    'sys_futex.c',
    'sys_identity.c',
    'sys_machine.c',
    'sys_path.c',
    'sys_pipe.c',
    'sys_poll.c',
    'sys_process.c',
    'sys_shm.c',
    'sys_signal.c',
    'sys_socket.c',
    'sys_socket_option.c',
    'sys_stat.c',
    'sys_time.c',
    'sys_timer.c',
    'sys_transfer.c',
    'syscall_table.c',
    'tracee.c',
    'tracee_start.c',
    'tsc_trap.c',
  )
  supervisor_sources += custom_target('vdso', output: 'vdso_image.inc',
    depend_files: files('clock_page.h', 'fast_path_state.h', 'vdso.c', 'vdso.ld',
      'vdso_fast_path.c'),
    command: [find_program('embed-vdso'), '@OUTPUT@', meson.project_source_root(), cc.cmd_array()])
endif
supervisor_lib = static_library('muster-supervisor', supervisor_sources,
  include_directories: root_inc, dependencies: [xxhash_dep, dependency('threads')])
supervisor_dep = declare_dependency(link_with: supervisor_lib, include_directories: root_inc)
