# A read-only disk refuses n2's newer word on the phase, so its disk goes on holding the older one, in one place. After its restart n2 writes the
# older one to the other place. `orders_stand_twice` took the refused word for written. Found by muster fuzz.
version: 2
name: orders-a-disk-refused
description: a word that a disk has refused does not stand there
seeds: 1..20
duration: 30s
cluster: {nodes: 3, config: {recovery_policies: {}}}
timeline:
  - {at: 20s, disk: error}
  - {at: 22s, phase: SAFE_MODE}
  - {at: 23s, for: 6s, disk: read_only}
  - {at: 23s, phase: NOMINAL_OPS}
  - {at: 29s, for: 100ms, crash: any}
