# One of three members on one machine. examples/three/demo sets the two variables.
node: "${NODE}"
members: [n1, n2, n3]
bootstrap: all
state: "${MUSTER_DEMO}/${NODE}"             # musterctl finds api.sock in it
store: {path: "${MUSTER_DEMO}/redis.sock"}

while_leading: [./tick, "${MUSTER_DEMO}/ticks"]

# Shorter than the defaults, so that you wait less.
lease_ttl: 6s
heartbeat_every: 1s
