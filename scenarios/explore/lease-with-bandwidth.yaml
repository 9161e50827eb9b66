# A packet takes longer the larger it is, so hardly any two arrive at one instant. Renewals and
# polls are nearly as rare as a lease of 1 s allows.
include: lease-course.inc.yaml
name: lease-with-bandwidth
description: R3 to R5, a leader that is cut off is replaced, and never leads beside its successor
cluster:
  config: {renew_every: 400ms, renew_deadline: 895ms, request_timeout: 90ms, poll_every: 200ms}
network: {bandwidth: 125000000}
