# Fails: one_leader. Rule: no two unpaused members believe at one instant that they lead.
# Why: n1 wakes up and goes on leading while n2 believes that it leads (at 2.509 s)
# From muster fuzz, seed 2: nodes 2 -> 2, entries 1 -> 1.
# Again: muster run shards/2/findings/one_leader-2.yaml --seed 1
version: 2
name: model-2-shrunk
description: one_leader, no two unpaused members believe at one instant that they lead
seeds: 1
lenient: true
finding:
  scenario: 'model'
  property: 'one_leader'
  message: 'n1 wakes up and goes on leading while n2 believes that it leads'
  reason: 'two_leaders'
  node: 'n1'
  subject: 'wakes up and goes on leading'
  search_runs: 100
  file: model.yaml
duration: 10s
cluster:
  process: lua
  nodes: 2
  config: {ttl: 1s}
  script: |
    local renew = [[if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end
                    return redis.call("PEXPIRE", KEYS[1], ARGV[2])]]
    while true do
      if redis("SET", "app:leader", me, "NX", "PX", config.ttl) == "OK" then
        leading(true)                                     -- from here on the report shows it as the leader
        while sleep(config.ttl / 3) and redis("EVAL", renew, 1, "app:leader", me, config.ttl) == 1 do end
        leading(false)
      end
      sleep(1000)
    end
timeline:
  - {at: 500ms, for: 2s, pause: n1}
always: [one_leader]
fuzz: {faults: [pause]}
origin: {file: '../../../model.yaml', hash: 'ef184f45'}
