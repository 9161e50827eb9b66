version: 2
include: scenario-deque.yaml
disk: {model: linux}
cluster: {nodes: 1}
fuzz: {often: [stop, disk_full, disk_error, disk_read_only], without: [others]}
