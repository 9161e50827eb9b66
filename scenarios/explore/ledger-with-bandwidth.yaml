# A packet takes longer the larger it is, so hardly any two arrive at one instant.
include: ledger-course.inc.yaml
name: ledger-with-bandwidth
description: R16, the next leader knows of an action that has begun, and keeps its cooldown
network: {bandwidth: 125000000}
