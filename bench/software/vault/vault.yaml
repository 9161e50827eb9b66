# Install: micromamba create -p ENV -c conda-forge vault; put ENV/bin on PATH
# Needs: vault python3
version: 2
seeds: 1
duration: 50s
cluster:
  process: command
  nodes: [operator]
  config:
    run: [python3, unseal.py]
    ready: {exits: true}
  groups:
    vault:
      nodes: 3
      setup: [mkdir, -p, /opt/vault/data]
      run: [vault, server, -config, /etc/vault.d/vault.hcl]
      files: {/etc/vault.d/vault.hcl: vault.hcl}
      ready: {port: 8200}
      leads: {output: 'election won: term=(\d+)', term: 1, until: 'entering follower state'}
timeline:
  - {at: 20s, crash: leader, for: 5s}
  - {at: 27s, exec: operator, run: [python3, unseal.py]}
  - {at: 35s, partition: [[leader], [followers]], for: 8s}
expect: [{at: 50s, leader: any}, {event: leader_elected, at_least: 3}]
