# Commands are answered in order, so none still waits long after a later one has its reply.
version: 2
duration: 30s
cluster:
  process: command
  nodes: [client]
  config:
    run: [node, ordered_commands.js]
    restart_after: 1s
    events: {checked: '^(\d+) overtaken'}
  script: |
    always("commands_settle", function(e)
      if e.event == "checked" then return e[1] == 0, e[1] .. " commands got neither a reply nor an error" end
    end)
always: [commands_settle]
