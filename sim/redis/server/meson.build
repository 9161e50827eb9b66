# SPDX-License-Identifier: Apache-2.0
# The fake Redis as a server. Left out, like musterd, where libuv is missing;
# and on 32-bit targets, because it reserves many GiB of address space.
serve_dep = dependency('', required: false)
if not uv_dep.found() or cc.sizeof('void *') < 8
  subdir_done()
endif
serve_lib = static_library('muster-serve', files(
    'clients.c',
    'connections.c',
    'follower.c',
    'key_events.c',
    'listening.c',
    'play.c',
    'resp_reader.c',
    'resp_reply.c',
    'serve.c',
    'served_faults.c',
    'served_orders.c',
    'served_store.c',
  ),
  include_directories: root_inc, dependencies: [sim_dep, uv_dep])
serve_dep = declare_dependency(link_with: serve_lib, include_directories: root_inc,
  dependencies: [sim_dep, uv_dep])
