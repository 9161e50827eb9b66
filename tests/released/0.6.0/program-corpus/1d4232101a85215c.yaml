version: 2
name: program-14
seeds: 1
duration: 6s
lenient: true
fuzz: {until: 4s}
cluster: {process: command, nodes: 1, config: {run: [sh, store.sh], env: {MODE: fast}, files: {/etc/store: {text: "size = 1\n"}}, directory: '..'}}
recovery: true
timeline:
  - {after: 6us, until: 2.773s, when: printed, of: n1, for: 1.227s, crash: n1, disk: cached}
  - {at: 4s, restart: all}
origin: {file: '../program.yaml', hash: '687af346'}
