# SPDX-License-Identifier: Apache-2.0
# A process that is not ours, as a program of its own, with the whole command line.
token_ring = executable('token_ring', 'token_ring.c', dependencies: muster_dep)
test('example-token-ring', token_ring, args: ['run', 'examples/scenarios', '--check-determinism'],
  workdir: meson.project_source_root(), suite: 'sim')
subdir('raft')
subdir('libraft')
