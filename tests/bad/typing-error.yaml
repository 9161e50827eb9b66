version: 2
duration: 60s
timelime: []
cluster: {nods: 3}
