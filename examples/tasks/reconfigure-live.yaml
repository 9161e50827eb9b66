include: reconfigure.yaml
timeline:
  - {at: 3s, exec: db, run: [redis-cli, -e, config, set, appendonly, 'yes']}
