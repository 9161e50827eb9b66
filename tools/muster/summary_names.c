/* SPDX-License-Identifier: Apache-2.0 */
/* See summary_names.h. */
#include "tools/muster/summary_names.h"

#include <stddef.h>

const struct muster_summary_name muster_summary_names[] = {
    {"timeline", "verdict", "troubleshooting",
     "An entry of the scenario's `timeline` could not do what it says. For example, its event "
     "never occurred, it matched no node, or its command had not finished when the run ended. "
     "This shows no bug in your system. Correct the entry, or add `optional: true` if it may do "
     "nothing."},
    {"expect", "verdict", "scenarios",
     "An entry of the scenario's `expect` was not met. Run the seed with `-v` to see what "
     "happened instead. A campaign checks these entries only in the scenario as it is written, "
     "because added faults may break them."},
    {"expect_failure", "verdict", "scenarios",
     "The scenario's `expect_failure` names a property that must fail, but it did not. If you "
     "have fixed the bug, remove the key. If only some seeds fail, write it as in "
     "`expect_failure: {one_leader: sometimes}`."},
    {"strict", "verdict", "troubleshooting",
     "There was a warning, and `--strict` or the scenario's `strict: true` makes that a failure. "
     "The message quotes the warning; fix its cause."},
    {"checks", "verdict", "troubleshooting",
     "No run violated a property, but all runs together show that a check which the scenario "
     "relies on could not run or cannot fail. The message says which check that is, and what to "
     "change."},
    {"must_reach", "verdict", "scenarios",
     "No run did what the scenario's `must_reach` demands, so the scenario has not tested what "
     "it was written for. Add seeds, or change the timeline."},
    {"never", "verdict", "scenarios",
     "The scenario's `never` lists events that must not occur. A summary names this key if it "
     "could not check one of them. If such an event does occur, the run fails as "
     "`no_forbidden_event`."},
    {"goals", "verdict", "scenarios",
     "The runs declared more goals than muster keeps, so some were not checked. Give the goals "
     "fixed names."},
    {"workload", "verdict", "troubleshooting",
     "The scenario's `workload` does not work, so it has not tested your system. For example, "
     "`read` does not print what `write` has stored even without faults, or a client breaks "
     "muster's protocol."},
    {"prepare", "verdict", "workloads",
     "The preparation, which precedes the faults, failed or did not end in time. Fix the step "
     "that the message names, or raise `duration`."},
    {"tests", "verdict", "test-suites",
     "The command of `muster test` ran no test. Check its directory, and its filter for the "
     "names of tests."},
    {"finding", "verdict", "findings",
     "A saved finding no longer fails as it did, but that does not show that its bug is fixed. "
     "For example, the run has tested old code, or similar faults still cause the failure. The "
     "message says what to do."},
    {"events_max", "verdict", "limits",
     "The run had more events than the scenario's `events_max` allows. Look for a loop of "
     "messages or timers, or raise the limit."},
    {"counter_names", "verdict", "c-libraries",
     "A C process has used a counter that its `counter_names` does not list. Add the name."},
    {"machine", "error", "troubleshooting",
     "Your machine lacked something, such as memory, descriptors or space in $TMPDIR. The run "
     "has no verdict. Fix what the message names, and run the command again."},
    {"worker", "error", "troubleshooting",
     "Something outside muster, such as the OOM killer, has killed the process that was "
     "executing the run. The run has no verdict."},
    {"supervisor", "error", "troubleshooting",
     "The supervisor, which runs real programs in virtual time, could not go on. For example, a "
     "program needs a feature of Linux that is not simulated. The run has no verdict."},
    {"memory", "error", "limits",
     "The scenario needs more memory than the simulator has for one run. Use fewer nodes, or "
     "give each less memory."},
    {"trace", "error", "troubleshooting",
     "muster could not create or write the file for the run's trace. Check the directory and its "
     "free space."},
    {"collect", "error", "cli",
     "The run passed, but muster could not save the files that it was asked to collect. Check "
     "the directory and its free space."},
    {"abandoned", "error", "fuzzing",
     "One run outlasted the time of the whole search, and has no verdict. It may hang, or its "
     "threads may compute while one is stalled."},
    {"service_failed", "event", "troubleshooting",
     "A real program has exited by itself, could not be started, or did not become ready or stop "
     "in time. This event in a trace violates the property `service_runs`."},
    {"baseline", "pattern of the search", "fuzzing",
     "The scenario runs without added faults."},
    {"corpus", "pattern of the search", "fuzzing",
     "The input was read from a file, instead of being generated."},
    {NULL},
};
