# SPDX-License-Identifier: Apache-2.0
# Every run of a scenario within a bound.
sim_sources += files(
  'counterexample.c',
  'moves.c',
  'seen_states.c',
  'state_digest.c',
  'walk.c',
  'world_digest.c',
)
