# A member of etcd loses its disk, and is replaced under load.
version: 2
include: etcd-keys.yaml
cluster:
  groups:
    app:
      env: {ETCD_SNAPSHOT_COUNT: 10}
      configs: {joining: {env: {ETCD_INITIAL_CLUSTER_STATE: existing}}}
  commands:
    replace:
      - sh
      - -ec
      - |
        api=localhost:2379/v3/cluster/member
        id=$(curl -fs $api/list -d {} | sed 's/.*"ID":"\([0-9]*\)","name":"app3".*/\1/')
        curl -fs $api/remove -d "{\"ID\": $id}"
        curl -fs $api/add -d '{"peerURLs": ["http://app3:2380"]}'
assumptions: {durable_voters: true} # the new member votes under a new id
timeline:
  - {at: 8s, crash: app3, disk: lost}
  - {at: 9s, exec: app1, run: replace}
  - {when: exec.succeeded, restart: app3, config: joining}
