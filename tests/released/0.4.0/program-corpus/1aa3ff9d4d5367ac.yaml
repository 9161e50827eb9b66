version: 2
name: program-17
seeds: 1
duration: 6s
lenient: true
fuzz: {until: 4s}
cluster: {process: command, nodes: 1, config: {run: [sh, store.sh], env: {MODE: fast}, files: {/etc/store: {text: "size = 1\n"}}, directory: '..'}}
timeline:
  - {after: 2.005501s, until: 3.972923s, when: file.synced, of: n1, for: 27.077ms, crash: any, disk: cached, path: "/"}
  - {at: 4s, restart: all}
