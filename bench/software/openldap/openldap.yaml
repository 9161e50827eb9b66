# Install: apt install slapd ldap-utils
# Needs: slapd ldapsearch
version: 2
include: [../one-server.inc.yaml]
cluster:
  commands:
    request: [ldapsearch, -x, -H, 'ldap://server', -b, '', -s, base, namingContexts]
  config:
    events: {answer: '^namingContexts: dc='}
  groups:
    server:
      run: [slapd, -d, stats]
      ready: {port: 389}
