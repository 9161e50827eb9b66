/* SPDX-License-Identifier: Apache-2.0 */
#include "tools/muster/cli/command_examples.h"

#include <stdio.h>
#include <string.h>

static const struct example {
    const char *command, *arguments, *purpose;
} examples[] = {
    {"test", "-- python3 -m pytest tests/", "search a threaded test suite for races"},
    {"test", "--max-stall 200ms -- ./queue_test", "reproduce a test that flakes on a busy machine"},
    {"new", "--write './put $ID' --read ./list -- ./server",
     "write a test that a server keeps its data"},
    {"new", "--example tutorial", "write the files of an example"},
    {"fuzz", "scenario.yaml --fail-fast", "find one failure, and shrink it"},
    {"fuzz", "scenario.yaml --time 1h --corpus corpus",
     "search for an hour, from where the last search ended"},
    {"run", "scenario.yaml --seed 7 -v", "run one seed, and show what happened"},
    {"run", "scenarios --strict --junit junit.xml", "run a directory in CI"},
    {"logs", "scenario.yaml --seed 7 --unusual", "show the lines that only the faults cause"},
    {"logs", "trace.jsonl --node db --from 2s --files",
     "show one node's output and file operations"},
    {"report", "trace.jsonl", "write report.html for one run"},
    {"report", "n1.jsonl n2.jsonl -o incident.html",
     "show the recordings of two daemons on one timeline"},
    {"replay", "trace.jsonl --at 50s --state n1", "print the state of a model's node"},
    {"replay", "trace.jsonl --at 3.5s --node db --gdb", "stop a program, and attach gdb"},
    {"shrink", "scenario.yaml --seed 7", "keep only the faults that this seed needs to fail"},
    {"shrink", "trace.jsonl --time 1m -o small.yaml",
     "shrink a recorded failure for up to a minute"},
    {"explain", "no_lost_items", "describe the check for lost writes"},
    {"explain", "reply_lost", "describe a column of the fault matrix"},
    {"explore", "store.yaml --node db", "crash a program after each of its file operations"},
    {"explore", "model.yaml --from 5s --until 6s --faults 1",
     "try every order of events in one second, with one fault"},
    {"diff", "before.jsonl after.jsonl", "find where a change first alters a run"},
    {"diff", "traces/x-1.jsonl traces/x-7.jsonl", "compare a seed that passes with one that fails"},
    {"export", "trace.jsonl -o traffic.pcapng", "write the traffic for Wireshark"},
    {"export", "trace.jsonl --mermaid", "print a sequence diagram for a bug report"},
    {"check", "--model register history.edn", "check a Jepsen history for linearizability"},
    {"check", "--model transactions --isolation snapshot history.edn",
     "check list-append transactions for snapshot isolation"},
    {"lint", "scenarios", "check every scenario in a directory"},
    {"lint", "-v musterd.yaml", "check a config, and print its timing"},
    {"list", "scenarios", "list the scenarios in a directory"},
    {"list", "--events", "list the events that a fault can wait for"},
    {"schema", "scenario >scenario.json", "write a schema for your editor"},
    {"schema", "config --markdown", "print the keys of musterd's config"},
    {"completion", "bash >muster.bash", "write a script to source from .bashrc"},
    {"completion", "zsh >_muster", "write a function for a directory in $fpath"},
    {"version", "", "show which muster is installed"},
    {"version", ">muster-version.txt",
     "record it in CI, since a seed repeats only with the same version"},
    {"docs", "tutorial", "print a page"},
    {"docs", "fsync directory", "list the pages that have both words in one section"},
    {"redis", "--port 6390", "serve a Redis that takes commands such as MUSTER.FAILOVER"},
    {"redis", "--port 6390 --scenario outage.yaml", "inject a scenario's Redis faults on schedule"},
    {"cache", "", "list the unpacked images and recorded setups"},
    {"cache", "--clear", "free their disk space"},
    {0},
};

void muster_command_examples_print(const char *command)
{
    const char *title = "\nexamples:\n";
    for (const struct example *e = examples; e->command; e++) {
        if (strcmp(e->command, command) != 0)
            continue;
        printf("%s  muster %s%s%s\n        %s\n", title, command, e->arguments[0] ? " " : "",
               e->arguments, e->purpose);
        title = "";
    }
}
