# SPDX-License-Identifier: Apache-2.0
# Every run of a scenario within a bound.
sim_sources += files(
  'counterexample.c',
  'drawn_runs.c',
  'idle_cuts.c',
  'moves.c',
  'seen_states.c',
  'sparse_snapshot.c',
  'state_digest.c',
  'symmetry.c',
  'walk.c',
  'world_digest.c',
)
