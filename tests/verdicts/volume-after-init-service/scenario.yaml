version: 2
seeds: 1
duration: 10s
cluster:
  process: command
  nodes: [db]
  config: {image: ./app.tar, mounts: {/data: {volume: data}}}
  groups:
    init: {image: ./app.tar, run: [chown, app, /data], restart: 'no', mounts: {/data: {volume: data}}}
