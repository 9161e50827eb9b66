# Two of four members are healthy when an operator acknowledges the storm. Then the leader dies, and its successor is
# briefly unhealthy. By the election, two are healthy again. Found by muster fuzz.
version: 2
name: storm-worsens-between-leaders
description: R16, an acknowledgement does not cover what got worse after it
seeds: 1..40
duration: 100s
cluster: {nodes: 4, config: {blast_radius: {}, poll_interval: 2s, recovery_policies: {}}}
health:
  n3: [{at: 40s, failed_components: 1}]
  n4: [{at: 40s, failed_components: 1}, {at: 86s, failed_components: 0}]
timeline:
  - {at: 70s, acknowledge: leader}
  - {at: 80s, crash: n1}
  - {at: 80s, for: 3s, health: {n2: {failed_components: 1}}}
