title: Redis
group: redis
port: 6379
program: redis-server
install: the Debian package redis-server
schemes: [redis, valkey]
refuses_logins: true
replaces_store: true
variables: {REDIS_URL: 'redis://${host}:${port}', REDIS_HOST: '${host}', REDIS_PORT: '${port}'}
options: --appendonly yes --appendfsync always
procfile:
  programs: [redis-server, valkey-server]
  settings: [appendonly, appendfsync, save, no-appendfsync-on-rewrite, maxmemory, maxmemory-policy]
  separator: ' '
  config: {first-argument: ''}
  by_default: a crash loses all writes since the last snapshot
keys: |
  # Redis does not start if a power failure has left zeros in its log.
  run: [sh, -c, 'cd $MUSTER_STATE; for f in *.aof */*.manifest; do
        [ -f $f ] && echo y | ${bin}redis-check-aof --fix $f; done; exec ${bin}redis-server
        --protected-mode no --port ${port}${options}']
  ready: {output: Ready to accept connections}
