# Write a node for your library, as `muster docs consensus` describes, and name it under `run`.
#
#   muster run scenario.yaml -v          try it without faults
#   muster fuzz scenario.yaml --strict   search; also fails if the node skips a part of the contract
version: 2
name: consensus
include: ../consensus.inc.yaml
cluster:
  config:
    run: [./node]
