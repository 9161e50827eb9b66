version: 2
duration: 2s
trace_payloads: 0
cluster:
  process: command
  nodes: 1
  config:
    run: [sh, -c, 'echo "logging in with $API_TOKEN"; sleep 60']
    env: {API_TOKEN: tok-3f9a1c}
