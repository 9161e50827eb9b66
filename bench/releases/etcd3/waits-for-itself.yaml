# The only candidate loses the reply to its transaction, and another key changes before the retry.
version: 2
include: sole-etcd.inc.yaml
duration: 20s
cluster:
  process: command
  nodes: 1
  config:
    run:
      - node
      - -e
      - |
        const client = new (require('etcd3').Etcd3)({hosts: 'http://etcd:2379'});
        const campaign = client.election('job').campaign('me').on('elected', () => console.log('elected'));
        campaign.getCampaignKey().then(() => console.log('granted'));
    events: {granted: ^granted}
  groups:
    writer:
      run: [node, watcher.js, "http://etcd:2379"]
      after: [etcd]
  script: |
    eventually("is_elected", function(e) return e.event == "printed" and e.data == "elected" end)
timeline:
  - {when: granted, for: 1s, partition: [[etcd], [n1]], one_way: true}
  - {when: granted, then: 1s, reset: n1}
expect_failure: is_elected
