# At-least-once delivery, for drivers that print `accepted KIND ID` and `done KIND ID`.
# Redis keeps its data.
cluster:
  process: command
  config:
    restart_after: 1s
    events: {accepted: '^accepted (\w+) (\S+)', done: '^done (\w+) (\S+)'}
  script: |
    local accepted, done = {}, {}
    eventually("jobs_complete", function(e)
      if e.event == "accepted" then table.insert(accepted, {kind = e[1], id = e[2], at = e.at}) end
      if e.event == "done" then done[e[2]], done.last = true, e.at end
      if e.event ~= "end" then return end
      if e.at - (done.last or 0) > 20000 then return false, "no job ran in the last 20 s" end
      for _, job in ipairs(accepted) do
        if not done[job.id] and e.at - job.at > 20000 then
          return false, "the " .. job.kind .. " job " .. job.id .. " never finished"
        end
      end
      return true
    end)
fuzz:  # the scenario-silent-*.yaml files have silent resets and DNS faults
  often: [crash, stop, pause, slow, stall, partition, partition_one_way, link, reset, clock_drift,
          store_crash, store_answer, store_slow, store_reset, store_lose_reply,
          store_forget_scripts]
  without: [others]
