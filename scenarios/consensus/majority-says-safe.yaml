# Two nodes see two failed components each, the third is well. The majority decides on SAFE, and the
# healthy node follows; when the faults are gone, all go back to PRIMARY.
version: 2
name: majority-says-safe
description: R8, a decision of the majority is applied by all
tags: [consensus]
seeds: 1..20
duration: 150s
cluster: {process: muster, nodes: 3, config: {enabled: false}}
health:
  n1: [{at: 30s, components: {radio: FAILED, power: FAILED}}, {at: 80s, healthy: true}]
  n2: [{at: 30s, components: {radio: FAILED, power: FAILED}}, {at: 80s, healthy: true}]
expect:
  - {at: 29s, mode: PRIMARY}
  - {by: 50s, after: 30s, mode: SAFE, of: n3}
  - {during: [55s, 80s], mode: SAFE}
  - {by: 110s, after: 80s, mode: PRIMARY}
always: [decided_with_quorum]
eventually: [leader_returns, leadership_stable]
