version: 2
include: [../jobs.inc.yaml, sole-zookeeper.inc.yaml]
duration: 50s
cluster:
  nodes: 1
  config:
    run: [python3, deliveries.py, zookeeper]
disk: {model: durable}  # continues past empty-snapshot.yaml
eventually: [jobs_complete]
fuzz:
  often: [crash, stop, pause, slow, stall, partition, partition_one_way, link, reset, reset_silent,
          dns]
  without: [others]
