# Only n2 has ECLIPSE in its config. The others cannot know what it forbids, so they begin a dry run. An order to one
# of them ends ECLIPSE everywhere, and with it the dry run.
version: 2
name: phase-unknown-to-a-member
description: R16, a member that lacks the cluster's phase does not act as if nothing was forbidden
tags: [orders, phases]
seeds: 1..10
duration: 120s
cluster:
  nodes: 3
  config: {phases: {NOMINAL_OPS: {}, SAFE_MODE: {}}, initial_phase: NOMINAL_OPS}
  configs:
    with_eclipse: {phases: {ECLIPSE: {}}, transitions: {NOMINAL_OPS: [ECLIPSE, SAFE_MODE]}}
timeline:
  - {at: 20s, stop: n2}
  - {at: 22s, restart: n2, config: with_eclipse}
  - {at: 40s, phase: ECLIPSE, on: n2, optional: true}
  - {at: 70s, phase: SAFE_MODE, on: n1}
expect:
  - {event: orders_lost, of: n1, count: 1}
  - {at: 42s, state: {dry_run: "on"}, of: n3}
  - {at: 72s, state: {phase: SAFE_MODE}, of: all}
  - {after: 70s, event: dry_run, count: 2}
  - {at: 119s, state: {dry_run: "off"}, of: all}
always: [dry_run_ends]
