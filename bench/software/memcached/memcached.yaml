# Install: apt install memcached libmemcached-tools
# Needs: memcached memccp
version: 2
include: [../one-server.inc.yaml]
cluster:
  commands:
    request: [sh, -ec, 'memccp -s server /etc/hostname; memccat -s server hostname']
  config:
    events: {answer: '^client$'}
  groups:
    server:
      run: [memcached]
      ready: {port: 11211}
