# Install: apt install caddy curl
# Needs: caddy curl
version: 2
include: [../one-server.inc.yaml]
cluster:
  commands:
    request: [curl, -fsS, 'http://server/']
  config:
    events: {answer: '<title>Caddy works'}
  groups:
    server:
      run: [caddy, run, --config, /etc/caddy/Caddyfile]
      ready: {port: 80}
