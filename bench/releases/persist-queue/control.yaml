# Wrong on purpose: the queue is removed at each start.
version: 2
include: system.inc.yaml
disk: {model: durable}
cluster: {config: {run: [sh, -c, 'rm -rf ~/queue; exec python3 -m persist-queue.persist_queue_driver']}}
