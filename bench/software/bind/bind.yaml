# Install: apt install bind9 bind9-dnsutils
# Needs: named dig
version: 2
include: [../one-server.inc.yaml]
cluster:
  commands:
    request: [dig, '@server', +short, www.example.test, A, www.example.test, TXT, +tcp]
  config:
    events: {answer: '^192\.0\.2\.7'}
  groups:
    server:
      run: [named, -g]
      files:
        /etc/bind/named.conf.options:
          text: 'options { directory "/var/cache/bind"; recursion no; dnssec-validation no; notify no; };'
        /etc/bind/named.conf.local:
          text: 'zone "example.test" { type primary; file "/etc/bind/db.example"; };'
        /etc/bind/db.example:
          text: |
            @ 60 SOA www root 1 60 60 60 60
            @ 60 NS www
            www 60 A 192.0.2.7
            www 60 TXT hello
      ready: {output: ' running$'}
