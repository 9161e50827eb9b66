# SPDX-License-Identifier: Apache-2.0
# Searches other than a campaign: crash points, model checking and trials of the checks.
runner_sources += files(
  'check_trials.c',
  'crash_points.c',
  'explore_workers.c',
)
