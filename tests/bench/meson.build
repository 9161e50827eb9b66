# SPDX-License-Identifier: Apache-2.0
# Programs of tools/bench; built only by `ninja bench`.
bench_programs = [executable('bare', 'bare.c',
  include_directories: root_inc, build_by_default: false)]

# The kernel of the world doing the same work as the bare heap.
bench_programs += executable('kernel', 'kernel.c', dependencies: sim_dep, build_by_default: false)

# The world with everything on.
bench_programs += executable('world', 'all_on.c', dependencies: sim_dep, build_by_default: false)

# Measures the time and the memory of a command; tests/long-traces uses it, too.
cost_of_exe = executable('cost_of', 'cost_of.c', build_by_default: get_option('tests'))
bench_programs += cost_of_exe

# The nearest peer in C, where libraft-dev is installed.
raft_dep = dependency('raft', required: false)
if raft_dep.found() and cc.has_header('raft/fixture.h', dependencies: raft_dep)
  bench_programs += executable('raft_fixture', 'raft_fixture.c',
    include_directories: root_inc, dependencies: raft_dep, build_by_default: false)
endif

alias_target('bench', bench_programs)
