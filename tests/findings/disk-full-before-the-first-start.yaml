version: 2
name: disk-full-before-the-first-start
description: room_kept does not blame a member that could never reserve space
seeds: 1
duration: 10s
cluster: {nodes: 1, start: 3s}
timeline: [{at: 1s, disk: full}]
