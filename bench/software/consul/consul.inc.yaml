# Three Consul servers.
cluster:
  process: command
  nodes: 3
  config:
    run: [consul, agent, -server, -bootstrap-expect, 3, -data-dir, /opt/consul,
          -retry-join, n1, -retry-join, n2, -retry-interval, 1s,
          -hcl, disable_update_check=true, -hcl, 'performance{raft_multiplier=1}']
    leads: {output: 'Election won.*|election won', until: 'entering follower state'}
