version: 2
name: model-7
seeds: 7
duration: 10s
lenient: true
fuzz: {until: 6.666666667s}
cluster: {process: lua, nodes: 2, config: {ttl: 1s}, script: "local renew = [[if redis.call(\"GET\", KEYS[1]) ~= ARGV[1] then return 0 end\n                return redis.call(\"PEXPIRE\", KEYS[1], ARGV[2])]]\nwhile true do\n  if redis(\"SET\", \"app:leader\", me, \"NX\", \"PX\", config.ttl) == \"OK\" then\n    leading(true)                                     -- from here on the report shows it as the leader\n    while sleep(config.ttl / 3) and redis(\"EVAL\", renew, 1, \"app:leader\", me, config.ttl) == 1 do end\n    leading(false)\n  end\n  sleep(1000)\nend\n"}
always: [one_leader]
timeline:
  - {after: 19.538ms, until: 6.654774667s, when: resume, then: 9us, for: 11.883ms, pause: followers}
  - {after: 2.186301s, until: 3.028666667s, when: restart, of: n1, for: 3.638s, pause: n1}
  - {at: 2.296533s, for: 1.005ms, pause: n2}
  - {at: 2.308307s, for: 3.448s, pause: n1}
  - {at: 2.308509s, for: 1.363s, pause: all}
  - {after: 2.323452s, until: 3.409255667s, when: crash, of: n2, for: 3.257411s, pause: n2}
  - {after: 2.323455s, until: 3.409256667s, when: script_failed, then: 6us, for: 3.257404s, pause: any}
  - {at: 2.323523s, for: 1.415ms, pause: leader}
  - {at: 2.324881s, for: 6.411ms, pause: n1}
  - {at: 2.532533s, for: 59.517ms, pause: leader}
  - {at: 2.901533s, for: 3.698ms, pause: n2}
  - {at: 3.379044s, for: 3.287622s, pause: followers}
  - {at: 4.756392s, for: 55.735ms, pause: n1}
  - {after: 5.119991s, until: 6.662988667s, when: print, for: 3.678ms, pause: any}
  - {after: 5.484531s, until: 5.779990667s, when: crash, of: leader, then: 299us, for: 886.377ms, pause: leader}
  - {after: 5.507991s, until: 5.797405667s, when: print, then: 1.019ms, for: 868.242ms, pause: any}
  - {after: 6.567802s, until: 6.592518667s, when: script_failed, of: n2, for: 74.148ms, pause: n2}
origin: {file: '../../../model.yaml', hash: 'ef184f45'}
