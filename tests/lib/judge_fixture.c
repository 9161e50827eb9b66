/* SPDX-License-Identifier: Apache-2.0 */
/* See judge_fixture.h. */
#include "tests/lib/judge_fixture.h"

#include "trace/failure_evidence.h"

struct judge_fixture fx;

int judge_fixture_reset(void **)
{
    muster_memory_free(&fx.memory);
    memset(&fx, 0, sizeof fx);
    fx.root.kind = MUSTER_NODE_MAPPING;
    fx.group = (struct muster_group){"web", 0, 2};
    fx.entry = (struct muster_entry){.verb = MUSTER_DO_CRASH, .binding = MUSTER_ANY, .text = "it"};
    fx.command.entry.text = "curl web";
    fx.load = (struct muster_workload){.commands = &fx.command, .command_count = 1,
                                       .until = SECONDS(60)};
    fx.scenario = (struct muster_scenario){
        .root = &fx.root, .members = 2, .names = {"n1", "n2"}, .duration = SECONDS(60),
        .groups = &fx.group, .group_count = 1, .timeline = &fx.entry, .entry_count = 1,
        .workload = &fx.load};
    fx.wait.stage = RECOVERY_WAIT_PASSED;
    fx.wait.first_fault = SECONDS(10);
    for (uint32_t i = 0; i < 2; i++)
        fx.nodes[i] = (struct node_facts){
            i, fx.scenario.names[i], NODE_RUNS, .has_launched = true, .is_ready = true,
            .was_ready = true, .is_probed = true, .first_startup = SECONDS(1), .problem = "",
            .now = SECONDS(60), .saw_fault = true,
            .are_all_up = true};
    fx.programs = (struct program_facts){true, fx.nodes, fx.symptoms, .has_program = true};
    fx.requests.row = fx.rows;
    fx.facts = (struct judge_facts){
        &fx.scenario, SECONDS(60), .is_complete = true, .wait = &fx.wait, .programs = &fx.programs,
        .node = fx.nodes,
        .faults = {true, SECONDS(20), SECONDS(20), .has_recovered = true, .is_restored = true},
        .requests = &fx.requests, .entries = &fx.entry_state, .mistakes = &fx.mistakes};
    return 0;
}

enum judge_decision decide(enum judge_row row)
{
    fx.result = (struct judge_result){};
    judge_rows[row].rule(&(struct judge_case){&fx.facts, fx.answers, &fx.memory, &fx.result});
    return fx.result.decision;
}

void *answer(enum muster_topic topic, enum muster_answer how)
{
    struct muster_question *q = (struct muster_question *)(uintptr_t)fx.result.question;
    assert_int_equal(fx.result.decision, JUDGE_ASK);
    assert_int_equal(q->topic, topic);
    q->answer = how;
    strcpy(q->problem, how == MUSTER_UNFINISHED ? "it crashed" : "");
    fx.answers[topic] = q;
    return q->data;
}

void fail_with(enum muster_failure_cause cause, const char *property,
               const struct muster_evidence *e)
{
    fx.failure = (struct world_failure){cause, property, .evidence = *e, .text = "it broke"};
    fx.facts.failure = &fx.failure;
    fx.facts.is_stopped = fx.facts.has_open_failure = true;
}

void add_requests(uint32_t source, uint32_t count, muster_time at, enum request_outcome outcome)
{
    assert_true(fx.requests.count + count <= sizeof fx.rows / sizeof *fx.rows);
    while (count-- > 0)
        fx.rows[fx.requests.count++] =
            (struct request_row){at, at, .source = (uint8_t)source, .outcome = (uint8_t)outcome};
}

const struct judge_note *note_with(const char *words)
{
    const struct judge_note *note = fx.result.notes;
    while (note && !strstr(note->text, words))
        note = note->next;
    return note;
}
