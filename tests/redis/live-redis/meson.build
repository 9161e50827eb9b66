# SPDX-License-Identifier: Apache-2.0
# The fake Redis beside a real one. Longer by hand: compare-with-redis MUSTER SEED COMMANDS.
compare_exe = executable('compare-with-redis', 'compare.c', 'generate.c', 'link.c', 'smaller.c',
  '../..' / 'lib' / 'redis_server.c', include_directories: root_inc)
test('like-redis', compare_exe, args: [muster_exe, '1', '300000'], suite: ['cli', 'ci'],
  timeout: 120)
test('lacking-commands', find_program('check-lacking'), args: muster_exe, suite: 'cli')
replica_exe = executable('compare-replica', 'compare-replica.c', 'generate.c', 'smaller.c',
  include_directories: root_inc, dependencies: serve_dep)
test('like-replica', replica_exe, args: ['1', '100000'], suite: 'unit', timeout: 120)
