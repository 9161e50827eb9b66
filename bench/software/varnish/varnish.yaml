# Install: apt install varnish curl python3
# Needs: varnishd curl
version: 2
include: [../one-server.inc.yaml]
cluster:
  commands:
    request: [curl, -fsSI, 'http://server/', 'http://server/']
  config:
    events: {answer: '^X-Varnish: \d+ \d+'}
  groups:
    server:
      run: [varnishd, -F, -b, 'web:8000']
      ready: {port: 80}
    web:
      run: [python3, -m, http.server]
      ready: {port: 8000}
