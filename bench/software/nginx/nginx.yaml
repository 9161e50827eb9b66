# Install: apt install nginx-light curl
# Needs: nginx curl
version: 2
seeds: 1
duration: 30s
cluster:
  process: command
  nodes: [client]
  config:
    run: [sh, -c, 'while sleep 1; do curl -sm 3 http://proxy/; done']
    events: {answer: 'hello from'}
  groups:
    web:
      nodes: 2
      run: [python3, -m, http.server, -d, /srv]
      files: {/srv/index.html: {text: "hello from $(MUSTER_NODE)\n"}}
      ready: {port: 8000}
    proxy:
      run: [nginx]
      files: {/etc/nginx/nginx.conf: nginx.conf}
      ready: {port: 80}
timeline:
  - {at: 8s, crash: web1, for: 5s}
  - {at: 18s, partition: [[proxy], [web2]], for: 5s}
expect: [{event: answer, at_least: 15}]
