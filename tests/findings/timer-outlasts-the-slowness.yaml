# The timer of n1 is due while n1 is slow, and fires 7 s after that fault has ended. `lock_not_left` counted those
# seconds as free of faults. Found by muster fuzz.
version: 2
name: timer-outlasts-the-slowness
description: a slow member's fault is over when its late timer has fired
seeds: 1..20
duration: 60s
cluster: {nodes: 1, config: {coordinator: {wire: astra}}}
network: {latency: 250us}
timeline:
  - {at: 28.489s, step_down: leader}
  - {at: 28.589s, for: 1ms, store: crash}
  - {at: 29s, for: 1001ms, slow: all, by: 7s}
eventually: [lock_not_left]
lenient: true
