# Found by `muster explore`: one_leader fails.
# n1 wakes up and goes on leading while n2 believes that it leads
version: 2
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
always: [one_leader]
seeds: 1
lenient: true
schedule:
  - {at: 0s, until: 3s, order: [{at: 676.666666ms, fault: pause, of: n1, for: 2s}]}
origin: {file: '../model.yaml', hash: 'ef184f45'}
