# The script cache is emptied while a leader renews, again and again. Each time the store answers
# NOSCRIPT, the script is sent whole, and the renewal is in time: nothing else happens.
include: ../lease.inc.yaml
name: scripts-forgotten
description: R10, NOSCRIPT is answered with the whole script
tags: [store, errors]
duration: 90s
timeline:
  - {at: 30s, store: forget_scripts}
  - {at: 40s, store: forget_scripts}
  - {at: 43s, store: forget_scripts}
  - {at: 46s, store: forget_scripts}
  - {at: 49s, store: forget_scripts}
  - {at: 52s, store: forget_scripts}
  - {at: 55s, store: forget_scripts}
expect:
  - {after: 30s, by: 90s, event: store_error, at_least: 7}
  - {event: leader_lost, count: 0}
  - {event: leader_elected, count: 1}
eventually: [leader_returns, members_listed, leadership_stable]
