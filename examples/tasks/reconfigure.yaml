version: 2
duration: 10s
cluster:
  process: command
  groups:
    db:
      run: [redis-server, /etc/db.conf]
      files:
        /etc/db.conf:
          text: |
            dir $(MUSTER_STATE)
            save 60 1
      ready: {command: [redis-cli, ping]}
      configs:
        new: {run: [redis-server, /etc/db.conf, --appendonly, 'yes']}
timeline:
  - {at: 2s, exec: db, run: [redis-cli, -e, set, answer, 42]}
  - {at: 4s, stop: db}
  - {when: stopped, of: db, restart: db, config: new}
finally:
  - {on: db, run: [sh, -c, 'redis-cli get answer | grep 42']}
