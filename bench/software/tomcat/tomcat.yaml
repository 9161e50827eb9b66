# Install: apt install tomcat10 curl
# Needs: /usr/share/tomcat10/bin/catalina.sh curl
version: 2
include: [../one-server.inc.yaml]
cluster:
  commands:
    request: [curl, -fsS, 'http://server:8080/']
  config:
    events: {answer: 'It works'}
  groups:
    server:
      run: [/usr/share/tomcat10/bin/catalina.sh, run]
      env: {CATALINA_BASE: /var/lib/tomcat10, CATALINA_TMPDIR: /tmp}
      ready: {output: Server startup in}
