# Install: micromamba create -p ENV -c conda-forge mongodb pymongo; put ENV/bin on PATH
# Needs: mongod python3:pymongo
version: 2
seeds: 1
duration: 40s
cluster:
  process: command
  nodes: [client]
  config:
    run: [python3, inserter.py]
    events: {inserted: '^inserted'}
  groups:
    mongo:
      nodes: 3
      setup: [mkdir, -p, /data/db]
      run: [mongod, --replSet, rs, --bind_ip_all]
      ready: {port: 27017}
      leads: {output: Transition to primary complete, until: '"oldState":"PRIMARY"'}
timeline:
  - {when: inserted, then: 2s, crash: leader, for: 6s}
  - {at: 30s, partition: [[leader], [followers]], for: 6s}
expect: [{event: inserted, at_least: 5}]
