# Several workers. Redis keeps its scripts, so that scripts-not-reloaded.yaml hides nothing.
version: 2
include: system.inc.yaml
duration: 50s
cluster: {nodes: 2}
eventually: [jobs_complete]
fuzz:
  often: [crash, stop, pause, slow, stall, partition, partition_one_way, link, reset, clock_drift,
          store_answer, store_slow, store_reset, store_lose_reply]
  without: [others]
  until: 20s
