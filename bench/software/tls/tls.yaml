# Install: apt install openssl python3
# Needs: openssl python3
version: 2
seeds: 1
duration: 20s
cluster:
  process: command
  nodes: 2
  config:
    run: [python3, tls_peer.py]
    events: {pong: 'got pong'}
    mounts: {/certs: {volume: certs}}
  groups:
    issuer:
      run: [openssl, req, -x509, -newkey, ec, -pkeyopt, 'ec_paramgen_curve:P-256', -nodes,
            -keyout, /certs/key.pem, -out, /certs/cert.pem, -subj, /CN=app,
            -addext, 'subjectAltName=DNS:n1,DNS:n2']
      ready: {exits: true}
      mounts: {/certs: {volume: certs}}
timeline:
  - {at: 6s, crash: n1, for: 2s}
  - {at: 12s, partition: [[n1], [n2]], for: 3s}
expect: [{event: pong, at_least: 10}, {after: 16s, by: 20s, event: pong, at_least: 1}]
