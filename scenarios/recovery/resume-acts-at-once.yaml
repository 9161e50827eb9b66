# A fault waits for the end of a pause. Its action starts with the resume, not with the next poll.
version: 2
name: resume-acts-at-once
description: an action begins as soon as nothing stops it
tags: [recovery, operator]
seeds: 1..5
duration: 100s
cluster: {nodes: 3}
health: {n2: [{at: 35s, failed_components: 2}]}
timeline:
  - {at: 25s, pause_recovery: true}
  - {at: 65s, pause_recovery: false}
always: [block_is_real]
