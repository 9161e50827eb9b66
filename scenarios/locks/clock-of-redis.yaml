# Somebody sets the clock of the Redis machine an hour ahead: every key with a time to live expires at once.
# What helps: nobody sets clocks but a time service that slews them; several Redis (redlock.lua).
include: [locks.inc.yaml]
name: clock-of-redis
description: Redis expires keys by a clock that people can set
seeds: 1..50
cluster: {process: token.lua}
timeline:
  - {at: 20s, clock: store, step: +1h}
expect_failure: one_leader
