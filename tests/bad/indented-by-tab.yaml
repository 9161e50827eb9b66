version: 2
cluster:
	nodes: 3
