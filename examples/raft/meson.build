# SPDX-License-Identifier: Apache-2.0
# A small Raft, its properties and its known bugs (tests/known-bugs/raft-*.patch).
raft_exe = executable('raft', 'main.c', 'process.c', 'properties.c', 'raft.c', 'register.c',
  dependencies: muster_dep)
test('example-raft', raft_exe, args: ['run', 'examples/raft/scenarios', '--check-determinism'],
  workdir: meson.project_source_root(), suite: ['sim', 'ci'], timeout: 120)
