# Members lead at times that anybody can add up: from 2 s to 7 s, at first one, then both, then the
# other; from 9 s on with a pause of 2 s, and not after the crash at 25 s.
version: 2
name: measured-times
description: numbers, what runs are measured by is exact
tags: [numbers]
duration: 30s
cluster:
  process: lua
  nodes: [a, b]
  script: |
    if me == "b" then
      sleep(5000) leading(true) sleep(2000) leading(false)
      return
    end
    local laps = counter "laps"
    sleep(2000) leading(true)
    for i = 1, 4 do sleep(1000) leading(true) laps() end      -- said again it is no election
    leading(false) sleep(3000) leading(true) laps(10)
health: {a: [{at: 10s, circuit_breaker: OPEN}, {at: 13s, healthy: true}, {at: 28s, retry: 60}]}
timeline:
  - {at: 20s, for: 2s, pause: a}
  - {at: 25s, crash: a}
expect:
  - {leaderless: {start: 2s..2s, longest: 5s..5s, in_all: 9s..9s}}
  - {by: 24s, leaderless: {longest: 2s..2s, in_all: 4s..4s}}
  - {during: [1s, 8s], leaderless: {longest: 1s..1s, in_all: 2s..2s}}
  - {recovery: {longest: 3s..3s}}
  - {counter: elections, count: 3}
  - {counter: elections, of: b, count: 1}
  - {counter: laps, count: 14}
