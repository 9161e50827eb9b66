# Install: micromamba create -p ENV -c conda-forge seaweedfs; put ENV/bin on PATH
# Needs: weed curl
version: 2
seeds: 1
duration: 60s
cluster:
  process: command
  nodes: [client]
  config:
    run: [sh, -c, 'while sleep 3; do for m in master1 master2 master3; do curl -sm 2 -F file=@/etc/hosts $m:9333/submit && break; done; echo; done']
    events: {stored: '"fid"'}
  groups:
    master:
      nodes: 3
      run: [weed, master, -ip, $(MUSTER_NODE), -peers, '$(MUSTER_PEERS:%:9333)',
            -telemetry=false, -electionTimeout, 2s, -volumeSizeLimitMB, 8]
      ready: {port: 9333}
    volume:
      run: [weed, volume, -master, 'master1:9333,master2:9333,master3:9333']
timeline:
  - {at: 30s, crash: master1, for: 5s}
  - {at: 45s, partition: [[master2], [master1, master3]], for: 6s}
expect: [{event: stored, at_least: 3}]
