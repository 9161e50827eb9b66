version: 2
duration: 30s
cluster:
  process: command
  nodes: [client]
  config:
    run: [sh, -c, 'while sleep 1; do redis-cli -h db.example.com ping; done']
    after: [db]
  groups:
    db:
      nodes: 2
      run: [redis-server, --protected-mode, 'no']
      ready: {port: 6379}
      aliases: [db.example.com]
timeline:
  - {at: 10s, dns: move, alias: db.example.com, to: db2}
  - {at: 10s, dns: stale, for: 5s}
expect:
  - {event: net.opened, of: client, peer: db2, by: 17s}
