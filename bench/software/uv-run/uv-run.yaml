# Install: micromamba create -p ENV -c conda-forge uv; put ENV/bin on PATH
# Needs: uv
version: 2
seeds: 1
duration: 20s
cluster:
  process: command
  nodes: 2
  config:
    run: [uv, run, --offline, tcp_peer.py]
    events: {pong: 'got pong'}
timeline:
  - {at: 6s, crash: n1, for: 2s}
  - {at: 12s, partition: [[n1], [n2]], for: 3s}
expect: [{event: pong, at_least: 10}, {after: 16s, by: 20s, event: pong, at_least: 1}]
