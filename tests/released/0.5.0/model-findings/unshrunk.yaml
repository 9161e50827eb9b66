# Found by muster fuzz: one_leader
# n1 wakes up and goes on leading while n2 believes that it leads
version: 2
name: model-1
seeds: 1
finding:
  scenario: 'model'
  property: 'one_leader'
  message: 'n1 wakes up and goes on leading while n2 believes that it leads'
duration: 10s
lenient: true
fuzz: {faults: [pause], until: 6.666666667s}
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
timeline:
  - {at: 557ms, for: 4.255s, pause: leader}
origin: {file: '../model.yaml', hash: 'ef184f45'}
