version: 2
name: model-3
seeds: 3
duration: 10s
lenient: true
fuzz: {until: 6.666666667s}
cluster: {process: lua, nodes: 2, config: {ttl: 1s}, script: "local renew = [[if redis.call(\"GET\", KEYS[1]) ~= ARGV[1] then return 0 end\n                return redis.call(\"PEXPIRE\", KEYS[1], ARGV[2])]]\nwhile true do\n  if redis(\"SET\", \"app:leader\", me, \"NX\", \"PX\", config.ttl) == \"OK\" then\n    leading(true)                                     -- from here on the report shows it as the leader\n    while sleep(config.ttl / 3) and redis(\"EVAL\", renew, 1, \"app:leader\", me, config.ttl) == 1 do end\n    leading(false)\n  end\n  sleep(1000)\nend\n"}
always: [one_leader]
timeline:
  - {at: 2.328983s, for: 245ms, pause: followers}
  - {at: 2.44562s, for: 23.616ms, pause: n1}
  - {at: 4.887638s, for: 168ms, pause: n2}
origin: {file: '../../../model.yaml', hash: 'ef184f45'}
