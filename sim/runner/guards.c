/* SPDX-License-Identifier: Apache-2.0 */
/* The descriptions of the checks that every run makes. */
#include "sim/runner/guards.h"

const struct muster_property muster_guards[MUSTER_GUARDS] = {
    {.name = "no_crash",
     .rule = "Code inside the simulator neither fails an assert nor takes a signal.",
     .explain =
         "Runs happen in worker processes. A worker that dies is replaced, and its run is a "
         "violation with the signal and the first line of its standard error. Nothing in a "
         "scenario may crash a member: it is there to survive faults. SIGKILL and SIGTERM come "
         "from outside and are no violation: such a run is repeated, and has no verdict if that "
         "happens again.",
     .class = MUSTER_SAFETY,
     .by_default = true},
    {.name = "no_livelock",
     .rule = "Virtual time advances: at most 100,000 events happen at one instant.",
     .explain =
         "A deadline that is in the past after every input, or a reply that leads to the same "
         "request at once, would keep a real machine busy forever.",
     .class = MUSTER_SAFETY,
     .by_default = true},
    {.name = "limits",
     .rule = "A run stays within what the simulator can hold.",
     .explain =
         "At once 262,143 events can wait, and 32 requests and 24 actions of a member can be in "
         "progress. A message or reply takes 64 KiB, and so does a file, unless 'disk: {file_kib: "
         "N}' allows more. A second can have 500,000 events. A run that needs more is stopped, "
         "and its verdict says what most of its events are. That alone shows no bug, so look "
         "for a loop: two entries of the timeline may trigger each other, or members may answer "
         "each message with two. `muster docs limits` lists all limits.",
     .class = MUSTER_LIVENESS,
     .by_default = true},
    {.name = "determinism",
     .rule =
         "In virtual time, one scenario and seed give one hash; `muster run` repeats one seed in "
         "twenty.",
     .explain =
         "One seed in twenty (with --check-determinism every one) is run twice, at another address "
         "and in memory filled with other bytes. If the hashes differ, something other than the "
         "scenario and the seed had an effect: an address, uninitialized memory, a clock, a static "
         "variable. The first record that differs is shown. Real programs run twice on seeds 20, "
         "40 and so on, and whenever they fail.",
     .class = MUSTER_SAFETY,
     .by_default = true},
};
