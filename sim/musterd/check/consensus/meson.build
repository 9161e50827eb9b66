# SPDX-License-Identifier: Apache-2.0
# Votes and decisions.
sim_sources += files('decided_with_quorum.c', 'decision_agreed.c', 'decision_reaches_all.c',
  'votes_heard.c')
