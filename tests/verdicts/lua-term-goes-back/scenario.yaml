version: 2
seeds: 1
duration: 10s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, voter.pl], events: {voted: 'voted in term (\d+)'}}
  script: |
    local latest = 0
    always("terms_grow", function(e)
      if e.event ~= "voted" then return end
      local before = latest
      latest = e[1]
      return latest > before, "term " .. latest .. " follows term " .. before
    end)
always: [terms_grow]
