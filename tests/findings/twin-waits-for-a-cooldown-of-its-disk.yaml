# A twin begins with a copy of the disk, so the cooldowns of local actions on it are its own, too.
version: 2
name: twin-waits-for-a-cooldown-of-its-disk
description: block_is_real
seeds: 1..5
duration: 80s
cluster: {nodes: 1, config: {coordinator: {wire: astra}}}
assumptions: {unique_ids: false}
timeline:
  - {at: 20s, trigger: circuit_restart}
  - {at: 70s, twin: n1}
  - {at: 74s, trigger: circuit_restart}
