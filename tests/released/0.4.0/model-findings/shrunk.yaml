# Fails: one_leader. Rule: no two members believe at one instant that they lead.
# Why: n1 wakes up and goes on leading while n2 believes that it leads (at 3.007 s)
# From muster fuzz, seed 1: nodes 2 -> 2, entries 1 -> 1.
# Again: muster run b/one_leader-1.yaml --seed 1
version: 2
name: model-1-shrunk
defends: one_leader, no two members believe at one instant that they lead
seeds: 1
lenient: true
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
  - {at: 1s, for: 2s, pause: leader}  # hits n1
always: [one_leader]
