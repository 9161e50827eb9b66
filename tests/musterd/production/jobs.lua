-- SPDX-License-Identifier: Apache-2.0
-- What docs/musterd/singleton-services.md promises for the calls of callers.inc.yaml. Times are in milliseconds.
local faults = require "faults"

local DATA_LOSS = {"store: flushall", "store: failover", "store: demote", "store: restore",
                   "store: evict"}
local GRANT = 100 -- from the grant until the caller starts the job

local function jobs_run_once()
  local ran, has_lost_data = {}, false
  always("jobs_run_once", function(e)
    if e.event == "fired" then
      has_lost_data = has_lost_data or faults.matches(e.data, DATA_LOSS)
    elseif e.event == "job_ran" then
      local before = ran[e[1]]
      ran[e[1]] = true
      return not before or has_lost_data, "job " .. e[1] .. " ran twice"
    end
  end)
end

-- A job may be lost if no member answers at first, if a caller dies, or if a fault hits the grant.
local function jobs_run(options)
  local calm, open, done = faults.calm(options.harmless or {}), {}, {}
  local abandoned, wasted = {}, {} -- by job: its caller lost power; that claim was then granted
  local reply_cut = -1 -- such a fault fires at the request, but hits the reply, which is the grant
  always("jobs_run", function(e)
    local since = calm(e)
    if e.event == "job_called" and not done[e[1]] then
      open[e[1]] = open[e[1]] or {at = e.at}
    elseif e.event == "job_ran" then
      open[e[1]], done[e[1]] = nil, true
      return true
    elseif e.event == "printed" then
      local name = e.data:match("^(%w+) exited with 69:.*n1:.*n2:.*n3:") or
                     e.data:match('"work_ended".*"result":"unknown".*"text":"(%w+):')
      if open[name] and since >= open[name].at then open[name] = nil end
      name = e.data:match("^(%w+) exited with 69:.*may have run nowhere")
      if open[name] and open[name].granted and reply_cut >= open[name].at then
        open[name], done[name] = nil, true
      end
    elseif e.event == "fired" and e.data:find("reset: cron, reply:") then
      reply_cut = e.at
    elseif e.event == "job_granted" then
      wasted[e[1]] = abandoned[e[1]]
      if open[e[1]] then open[e[1]].granted = e.at end
    elseif (e.event == "crash" or e.event == "stopped") and e.member == "cron" then
      for name in pairs(open) do abandoned[name] = abandoned[name] or e.event == "crash" end
      open = {}
    end
    for name, job in pairs(open) do
      if job.granted and since >= job.granted and e.at <= job.granted + GRANT then
        open[name], done[name] = nil, true
      elseif e.at > math.max(job.at, since) + options.within then
        if wasted[name] then return "job " .. name .. " was granted to a caller without power" end
        return "job " .. name .. " has not run after " .. options.within .. " ms without a fault"
      end
    end
  end, {event = "*"})
end

-- Options: `within`, the time for a job to start; `harmless`, as in promises.lua.
return function(options)
  jobs_run_once()
  jobs_run(options)
end
