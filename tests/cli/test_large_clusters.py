# SPDX-License-Identifier: Apache-2.0
"""Clusters whose members do not fit into one word of bits, up to the largest."""

from common import Case

HEAD = "version: 2\nname: large\nseeds: 1..1\n"


class Large(Case):
    def play(self, text):
        self.write("large.yaml", HEAD + text)
        return self.run_("run", "large.yaml", program="muster").stdout

    def test_a_member_above_the_64th_is_listed_and_hears_of_its_work(self):
        """The item ends long before the next poll, so messages on the channel have woken n70."""
        self.play("""duration: 30s
cluster: {nodes: 70, voters: 3, config: {work_items: 2}}
targets: {cache: {runs: cache_purge, takes: 10ms}}
timeline: [{at: 25s, work: {id: w, action: cache_purge}, on: n70}]
expect: [{event: work_ended, after: 25s, by: 25200ms, count: 1}]
eventually: [members_listed, work_ends]
""")

    def test_each_of_256_members_can_send_to_all_others_in_one_call(self):
        self.write("greet.lua", """if me == "n256" then
  for _, other in ipairs(members) do if other ~= me then send(other, "hello") end end
else
  receive()
  leading(me == "n255")
end
sleep(60000)
""")
        self.play("""duration: 1s
cluster: {process: greet.lua, nodes: 256}
expect: [{by: 1s, leader: n255}]
""")

    def test_256_members_can_be_split_into_halves(self):
        halves = [", ".join(f"n{i}" for i in range(first, first + 128)) for first in (1, 129)]
        self.write("greet.lua", """sleep(200)
if me == "n256" then send("n1", "hello") send("n129", "hello") else receive() leading(true) end
sleep(60000)
""")
        self.play(f"""duration: 1s
cluster: {{process: greet.lua, nodes: 256}}
timeline: [{{at: 100ms, partition: [[{halves[0]}], [{halves[1]}]]}}]
expect: [{{by: 1s, leader: n129}}]
always: [one_leader]
""")
