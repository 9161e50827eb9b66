version: 2
description: members reconnect over mutual TLS, with the documented ACL rule
include: [members.inc.yaml]
cluster:
  config:
    mounts: {/tls: {volume: tls}}
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store:
            host: redis
            user: muster
            password_file: token
            database: 2
            tls: {ca_file: /tls/cert, cert_file: /tls/cert, key_file: /tls/key}
  groups:
    redis:
      mounts: {/tls: {volume: tls}}
      setup: [openssl, req, -x509, -newkey, ed25519, -nodes, -subj, /CN=redis,
              -addext, "subjectAltName=DNS:redis", -keyout, /tls/key, -out, /tls/cert]
      run: [redis-server, /etc/redis.conf, --user, muster, 'on', '>a-token-for-these-tests',
            '~{muster:muster}:*', '&{muster:muster}:*', +mget, +get, +set, +pttl, +eval, +evalsha,
            +publish, +subscribe, +info, +select]
      restart_after: 1s
      ready: {output: Ready to accept connections}
      files:
        /etc/redis.conf:
          text: |
            save ""
            hz 1
            port 0
            tls-port 6379
            tls-cert-file /tls/cert
            tls-key-file /tls/key
            tls-ca-cert-file /tls/cert
            user default off
timeline:
  - {at: 12s, reset: redis}
expect: [{during: [20s, 43s], leader: any}]
fuzz: {from: 100ms}  # the certificate exists
