# The world read a member's clock at a time before its drift had changed, to find out when a silent subscription is given up.
version: 2
name: silence-after-a-change-of-drift
description: a subscription may die right after a clock has changed
seeds: 1
duration: 40s
cluster: {nodes: 1}
timeline:
  - {at: 25s, clock: n1, drift: -2ppm}
  - {at: 25s, reset: n1, silent: true}
