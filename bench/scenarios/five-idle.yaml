# Five members that do nothing but lead, follow and vote: default timings, store, all checks.
version: 2
name: five-idle
description: the speed of an idle cluster
duration: 1h
cluster: {nodes: 5}
