# SPDX-License-Identifier: Apache-2.0
# Programs of tools/bench; built only by `ninja bench`.
bench_programs = [executable('world', 'all_on.c', dependencies: sim_dep, build_by_default: false)]

# Measures the time and the memory of a command; tests/long-traces uses it, too.
cost_of_exe = executable('cost_of', 'cost_of.c', build_by_default: get_option('tests'))
bench_programs += cost_of_exe

alias_target('bench', bench_programs)
