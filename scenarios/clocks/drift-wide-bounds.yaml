# The same with clocks that are off by one percent, and a config that says so. A wider margin is
# taken off the lease: safe, at the price of a shorter lease.
include: ../lease.inc.yaml
name: drift-wide-bounds
description: R6, the margin follows max_clock_drift_ppm
tags: [clock, drift]
duration: 180s
cluster: {config: {max_clock_drift_ppm: 10000}}
clocks: {n1: {drift: +10000ppm}, n2: {drift: -10000ppm}}
timeline:
  - {at: 30s, for: 20s, crash: leader}
  - {at: 80s, for: 30s, pause: leader}
expect:
  - {by: 52s, after: 31s, leader: any}
  - {by: 102s, after: 96s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
