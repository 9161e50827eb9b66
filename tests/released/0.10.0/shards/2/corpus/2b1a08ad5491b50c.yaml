version: 2
name: model-4
seeds: 4
duration: 10s
lenient: true
fuzz: {until: 6.666666667s}
cluster: {process: lua, nodes: 2, config: {ttl: 1s}, script: "local renew = [[if redis.call(\"GET\", KEYS[1]) ~= ARGV[1] then return 0 end\n                return redis.call(\"PEXPIRE\", KEYS[1], ARGV[2])]]\nwhile true do\n  if redis(\"SET\", \"app:leader\", me, \"NX\", \"PX\", config.ttl) == \"OK\" then\n    leading(true)                                     -- from here on the report shows it as the leader\n    while sleep(config.ttl / 3) and redis(\"EVAL\", renew, 1, \"app:leader\", me, config.ttl) == 1 do end\n    leading(false)\n  end\n  sleep(1000)\nend\n"}
always: [one_leader]
timeline:
  - {after: 1us, until: 6.498666667s, whenever: out.request, of: n1, for: 168ms, pause: n1}
  - {after: 1us, until: 3.158666667s, when: leader_elected, of: n1, for: 3.508s, pause: n1}
  - {after: 1us, until: 2.935160667s, whenever: out.request, of: n1, then: 6.506ms, for: 3.725s, pause: followers}
  - {after: 1us, until: 1.993665s, whenever: leader_elected, of: n1, then: 6.94ms, for: 31.151ms, pause: n1}
  - {at: 1us, for: 970ms, pause: n1}
  - {at: 7.989ms, for: 1.051s, pause: all}
  - {at: 8.008ms, for: 3.017ms, pause: n1}
  - {after: 66.805ms, until: 6.075666667s, when: leader_elected, of: n1, for: 591ms, pause: n2}
  - {after: 1.494554s, until: 6.185280667s, when: in.timer, of: n2, then: 5.386ms, for: 476ms, pause: n2}
  - {after: 1.801714s, until: 5.643058667s, when: leader_elected, of: n2, then: 1.608ms, for: 1.022s, pause: n1}
  - {at: 2.916429s, for: 14.917ms, pause: n1}
  - {after: 3.03037s, until: 3.939444667s, whenever: out.request, of: n1, for: 2.727222s, pause: followers}
  - {at: 3.698407s, for: 208ms, pause: n2}
  - {after: 4.130272s, until: 5.928992s, whenever: out.request, of: n1, then: 3.977ms, for: 28.105ms, pause: followers}
  - {after: 4.256329s, until: 5.787843667s, when: in.timer, of: n1, then: 2.823ms, for: 876ms, pause: n1}
  - {after: 4.351588s, until: 4.87018s, whenever: out.request, of: n2, for: 8.103ms, pause: n2}
  - {after: 5.165167s, until: 5.952305667s, when: in.reply, of: n2, then: 6.361ms, for: 708ms, pause: n1}
  - {after: 5.364682s, until: 5.690053667s, when: in.timer, of: n1, then: 500us, for: 976.113ms, pause: n2}
  - {after: 5.463289s, until: 5.764133667s, when: in.timer, of: n2, for: 902.533ms, pause: any}
  - {after: 5.645734s, until: 5.986340667s, when: in.timer, of: n2, then: 1.326ms, for: 679ms, pause: n1}
  - {after: 6.176441s, until: 6.298997667s, whenever: out.request, of: n1, for: 367.669ms, pause: n1}
  - {after: 6.419905s, until: 6.481595667s, whenever: out.request, of: n1, for: 185.071ms, pause: n2}
  - {at: 6.636553s, for: 30.113ms, pause: n1}
origin: {file: '../../../model.yaml', hash: 'ef184f45'}
