# The pre-vote keeps n2 from promising on its side of the split. Under the rules of 0.1.0 it still does.
include: echo-while-promising.yaml
name: echo-while-promising-alone
seeds: 1..20
cluster: {config: {release: 0.1.0}}
