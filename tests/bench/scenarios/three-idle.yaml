# What a snapshot has to copy: three members.
version: 1
name: three-idle
defends: the speed of a snapshot
duration: 120s
cluster: {nodes: 3}
