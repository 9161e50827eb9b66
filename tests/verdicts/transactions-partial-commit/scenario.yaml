version: 2
seeds: 1
duration: 4s
cluster: {process: command, nodes: 1, config: {run: [perl, lists.pl]}}
workload: {model: transactions, isolation: strict-serializable, clients: all, every: 300ms..500ms}
