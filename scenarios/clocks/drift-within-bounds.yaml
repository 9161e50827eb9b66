# Lease clocks run as wrong as is allowed: one 500 ppm fast, one 500 ppm slow, the third right, each
# from an epoch of its own. The margin pays for that, through a crash and a pause.
include: ../lease.inc.yaml
name: drift-within-bounds
description: R6, the margin covers two clocks that drift apart by twice the bound
tags: [clock, drift]
duration: 180s
clocks:
  n1: {drift: +500ppm, offset: 9h}
  n2: {drift: -500ppm, offset: 1ms}
timeline:
  - {at: 30s, for: 20s, crash: leader}
  - {at: 80s, for: 30s, pause: leader}
expect:
  - {by: 51500ms, after: 31s, leader: any}
  - {by: 102s, after: 96s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
