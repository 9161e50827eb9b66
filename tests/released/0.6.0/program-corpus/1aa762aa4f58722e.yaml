version: 2
name: program-18
seeds: 1
duration: 6s
lenient: true
fuzz: {until: 4s}
cluster: {process: command, nodes: 1, config: {run: [sh, store.sh], env: {MODE: fast}, files: {/etc/store: {text: "size = 1\n"}}, directory: '..'}}
recovery: true
timeline:
  - {after: 2.005501s, until: 3.915232s, when: file.synced, of: n1, for: 84.768ms, crash: all, disk: cached, path: "/"}
  - {at: 4s, restart: all}
origin: {file: '../program.yaml', hash: '687af346'}
