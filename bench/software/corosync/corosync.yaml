# Install: apt install corosync
# Needs: corosync
version: 2
seeds: 1
duration: 30s
cluster:
  process: command
  nodes: 3
  config:
    run: [corosync, -f]
    files: {/etc/corosync/corosync.conf: corosync.conf}
    events: {full: 'Members\[3\]'}
timeline:
  - {at: 8s, crash: n1, for: 6s}
  - {at: 18s, partition: [[n2], [n1, n3]], for: 6s}
expect: [{event: full, at_least: 6}]
