# SPDX-License-Identifier: Apache-2.0
# Programs for the tests of daemons on a real Redis.
pytest_programs += executable('live_target', 'target.c')
pytest_programs += executable('live_judge', 'judge.c', dependencies: sim_dep)
pytest_programs += executable('live_writer', 'writer.c')
pytest_programs += executable('events_of_runs', 'events_of_runs.c', dependencies: sim_dep)
pytest_programs += shared_library('live_names', 'names.c', name_prefix: '',
  dependencies: cc.find_library('dl', required: false))
