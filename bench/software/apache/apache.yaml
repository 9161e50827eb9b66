# Install: apt install apache2 curl
# Needs: apachectl curl
version: 2
include: [../one-server.inc.yaml]
cluster:
  commands:
    request: [curl, -fsS, 'http://server/hello.txt']
  config:
    events: {answer: 'hello from server'}
  groups:
    server:
      run: [apachectl, -D, FOREGROUND]
      files:
        /var/www/html/hello.txt: {text: "hello from $(MUSTER_NODE)\n"}
      ready: {url: 'http://localhost/'}
