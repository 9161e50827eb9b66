version: 2
name: model-16
seeds: 16
duration: 10s
lenient: true
fuzz: {until: 6.666666667s}
cluster: {process: lua, nodes: 2, config: {ttl: 1s}, script: "local renew = [[if redis.call(\"GET\", KEYS[1]) ~= ARGV[1] then return 0 end\n                return redis.call(\"PEXPIRE\", KEYS[1], ARGV[2])]]\nwhile true do\n  if redis(\"SET\", \"app:leader\", me, \"NX\", \"PX\", config.ttl) == \"OK\" then\n    leading(true)                                     -- from here on the report shows it as the leader\n    while sleep(config.ttl / 3) and redis(\"EVAL\", renew, 1, \"app:leader\", me, config.ttl) == 1 do end\n    leading(false)\n  end\n  sleep(1000)\nend\n"}
always: [one_leader]
timeline:
  - {at: 1us, for: 8.138ms, pause: n2}
  - {at: 1us, for: 515ms, pause: n2}
  - {after: 1us, until: 5.859666667s, when: leader_elected, of: n1, for: 807ms, pause: n1}
  - {after: 1us, until: 1.666667667s, whenever: leader_elected, of: n1, for: 4.999999s, pause: n2}
  - {after: 1us, until: 6.657885667s, when: out.request, of: n1, then: 718us, for: 8.063ms, pause: n1}
  - {after: 5.577ms, until: 5.060666667s, when: out.request, of: n2, for: 1.606s, pause: n2}
  - {at: 168.949ms, for: 17.582ms, pause: n2}
  - {after: 700.39ms, until: 5.975666667s, when: leader_elected, of: n2, for: 691ms, pause: n2}
  - {after: 1.275235s, until: 6.623031667s, when: in.timer, of: n2, for: 43.635ms, pause: n2}
  - {after: 2.215043s, until: 6.315683667s, whenever: out.request, of: n1, then: 1.983ms, for: 349ms, pause: n1}
  - {at: 2.680752s, for: 2.081ms, pause: n1}
  - {at: 2.689439s, for: 22.327ms, pause: n1}
  - {after: 2.842881s, until: 3.848321s, whenever: out.request, of: n1, for: 15.71ms, pause: leader}
  - {after: 3.750502s, until: 5.903666667s, when: out.request, of: n1, for: 763ms, pause: n1}
  - {after: 4.149069s, until: 6.480061667s, whenever: out.request, of: n1, then: 2.605ms, for: 184ms, pause: n1}
  - {after: 4.786969s, until: 5.256751667s, when: out.request, of: n1, then: 568us, for: 1.409347s, pause: n1}
  - {at: 4.786985s, for: 1.35s, pause: leader}
  - {after: 4.795531s, until: 6.053666667s, when: in.reply, of: n1, for: 613ms, pause: n1}
  - {after: 5.87344s, until: 6.254666667s, whenever: in.timer, of: n2, for: 412ms, pause: n2}
  - {after: 6.015186s, until: 6.630990667s, when: out.request, of: n1, then: 1.721ms, for: 33.955ms, pause: n1}
  - {at: 6.567658s, for: 22.042ms, pause: n2}
  - {after: 6.665666667s, until: 6.665666667s, when: in.timer, of: n1, for: 1ms, pause: n2}
origin: {file: '../model.yaml', hash: 'ef184f45'}
