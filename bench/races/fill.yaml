version: 2
include: none.yaml
cluster: {groups: {server: {run: [race-store, fill]}}}
