version: 2
name: program-1
seeds: 1
duration: 6s
lenient: true
fuzz: {until: 4s}
cluster: {process: command, nodes: 1, config: {run: [sh, store.sh], env: {MODE: fast}, files: {/etc/store: {text: "size = 1\n"}}, directory: '..'}}
recovery: true
timeline:
  - {at: 3.876s, for: 124ms, crash: n1}
  - {at: 4s, restart: all}
origin: {file: '../program.yaml', hash: '687af346'}
