# What a snapshot has to copy: three members.
version: 2
name: three-idle
description: the speed of a snapshot
duration: 120s
cluster: {nodes: 3}
