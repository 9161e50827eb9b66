version: 2
seeds: 1
duration: 10s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, two_ballots.pl], events: {voted: 'voted for (\d+)'}}
  script: |
    local one_vote, first = invariant "one_vote", nil
    always("votes_are_valid", function(e)
      if e.event ~= "voted" then return end
      first = first or e[1]
      one_vote(e[1] == first, "a second vote", "first: " .. first, "second: " .. e[1])
      return e[1] > 0, "a vote for nobody"
    end)
always: [one_vote]
