/* SPDX-License-Identifier: Apache-2.0 */
/* The rules that tell whether a scenario's workload has tested anything: see rows.h. */
#include "sim/judge/programs/load_rules.h"

#include "sim/control.h"
#include "sim/document/document_parts.h"
#include "sim/document/mentioned_variables.h"
#include "sim/judge/allowed.h"
#include "sim/judge/hidden_failures.h"
#include "sim/judge/rows.h"
#include "sim/judge/thresholds.h"

#define UNFINISHED "the faults kept `prepare` from ending, so nothing was tested; inject them later"

const struct muster_doc *item_of_workload_command(const struct muster_doc *root, uint32_t command)
{
    return muster_doc_child(muster_doc_get(muster_doc_get(root, "workload"), "commands"), command);
}

/* Either the run has only started its servers, or `write` and `read` have only used the files of
 * their own node. */
void rule_no_request(const struct judge_case *c)
{
    const struct judge_facts *f = c->facts;
    const struct program_facts *p = f->programs;
    if (f->is_stopped)
        return;
    if (!p->has_remote_clients) {
        if (!p->has_own_checks && (p->has_server || p->saw_request))
            judge_note(c, MUSTER_GOAL_NOTE, p->saw_request,
                       "only start-up was tested: no request reached a server, and the scenario "
                       "has no checks; `muster docs workloads` shows how to add them");
        return;
    }
    const struct request_query all = {REQUESTS_OF_HISTORY};
    if (!p->saw_request && p->has_program && request_table_tally(f->requests, all).successes > 0)
        judge_reject(c, "workload", EVIDENCE(CANNOT_JUDGE, .detail = "no_request"),
                     "nothing was tested: `write` and `read` worked, but sent no request; "
                     "if they use a program's files, name its node under `clients`",
                     f->scenario->workload->write->mark);
    else
        judge_note(c, MUSTER_GOAL_CONDITION, p->saw_request, SERVICE_REQUEST_GOAL);
}

/* A final check may well verify that a port is closed, or that an item is gone. */
void rule_replies(const struct judge_case *c)
{
    for (const struct command_facts *x = c->facts->programs->commands; x; x = x->next) {
        const enum muster_goal_kind kind = x->is_load ? MUSTER_GOAL_FAILURE : MUSTER_GOAL_NOTE;
        const struct allow_advice entry =
            allow_advice_for_command(c->facts->scenario, ALLOW_ERROR_REPLIES, x->name);
        const char *advice = x->is_load ? entry.text : "";
        judge_note(c, kind, x->has_connected,
                   JUDGE_TEXT(c, "%s exited with 0, but all its connections were refused%s",
                              x->name, advice));
        if (x->lowest_status != UINT32_MAX)
            judge_note(c, kind, x->lowest_status < HTTP_NOT_SERVED,
                       JUDGE_TEXT(c, "%s exited with 0, but all its requests were redirected or "
                                     "rejected (HTTP 4xx)%s", x->name, advice));
        judge_note(c, MUSTER_GOAL_FAILURE, x->has_run_cleanly,
                   JUDGE_TEXT(c, "%s exited with 0, but always printed an error such as 'not "
                                 "found', which `muster logs` shows%s", x->name, entry.text));
    }
}

/* ---- the load before the first fault ---- */

enum share { TOO_FEW, MOSTLY_FAILS, WORKS };

/* One node is enough, because followers may reject everything. A source that never succeeds has
 * its own message. */
static enum share find_share(const struct judge_facts *f, uint32_t source)
{
    enum share best = TOO_FEW;
    for (uint32_t p = 0; p < f->scenario->members && best != WORKS; p++) {
        struct request_query q = {REQUESTS_OF(source),
                                  .until = muster_time_min(f->wait->first_fault, f->now) + 1};
        muster_member_set_add(&q.nodes, p);
        const struct request_tally t = request_table_tally(f->requests, q);
        /* The failures before the first answer may be those of a cluster that is still forming. */
        const uint64_t requests =
            f->faults.has_had_any || t.streak > 1 ? requests_rate(t).requests : t.requests;
        if (t.answers > 0 && requests >= LOAD_REQUESTS_MIN)
            best = 2 * (uint64_t)t.answers < requests ? MOSTLY_FAILS : WORKS;
    }
    return best;
}

/* If the load mostly fails, the system is broken, or the checks have had little to judge. */
void rule_load(const struct judge_case *c)
{
    const struct muster_scenario *s = c->facts->scenario;
    const struct muster_workload *load = s->workload;
    if (!load || c->facts->is_stopped)
        return;
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        const bool is_command = i < REQUEST_COMMANDS;
        const char *function = is_command ? "" : c->facts->requests->function[i - REQUEST_COMMANDS];
        /* `fail` is a valid answer to an operation of a Lua model. */
        if (is_command ? i >= load->command_count
                       : load->model.kind == MUSTER_MODEL_LUA || !function[0])
            continue;
        const char *name = is_command ? JUDGE_TEXT(c, "workload command %u", i + 1)
                                      : JUDGE_TEXT(c, "operation %s", function);
        const struct muster_evidence e =
            allow_command_evidence(ALLOW_MOSTLY_FAILS, name, nullptr, nullptr);
        const enum share share = find_share(c->facts, i);
        if (share == TOO_FEW ||
            (is_command ? allow_covers_command(s, ALLOW_MOSTLY_FAILS, &load->commands[i], i)
                        : allow_covers(s, &e)))
            continue;
        judge_note(c, MUSTER_GOAL_FAILURE, share == WORKS,
                   JUDGE_TEXT(c, "%s without faults; `muster logs` shows why%s",
                              is_command ? JUDGE_TEXT(c, "%s mostly fails", name)
                                         : JUDGE_TEXT(c, "most '%s' operations fail", function),
                              allow_advice(s, &e).text));
    }
}

void rule_log_file(const struct judge_case *c)
{
    const struct program_facts *all = c->facts->programs;
    for (uint32_t p = 0; p < c->facts->scenario->members && !c->facts->is_stopped; p++) {
        const struct node_symptoms *x = &all->symptoms[p];
        const char *name = all->nodes[p].name;
        if (x->logged_event)
            judge_fail(c, MUSTER_CAUSE_UNMET, "never",
                       EVIDENCE(CANNOT_JUDGE, .node = name, .subject = x->logged_event,
                                .detail = "log_file"),
                       JUDGE_TEXT(c, "%s wrote a line that matches `events.%s` to %s; `never` "
                                     "reads only standard output and error, so let the program "
                                     "log there",
                                  name, x->logged_event, x->log_file));
    }
}

/* ---- `prepare` ---- */

static void reject_preparation(const struct judge_case *c, const char *text)
{
    judge_reject(c, MUSTER_UNPREPARED, EVIDENCE(UNPREPARED), text,
                 muster_doc_get(c->facts->scenario->root, "prepare")->key_mark);
}

void rule_preparation(const struct judge_case *c)
{
    const struct judge_facts *f = c->facts;
    if (f->preparation == PREPARATION_OVER || f->preparation == PREPARATION_SETTLING) {
        judge_note(c, MUSTER_GOAL_FAILURE, true, UNFINISHED);
        return;
    }
    if (f->is_stopped || !f->is_complete)
        return;
    if (f->programs->preparation.was_interrupted) {
        reject_preparation(c, JUDGE_TEXT(c, "a fault interrupted a step that may not be "
                                            "repeatable, and %s",
                                         f->programs->preparation.obstacle));
        return;
    }
    const struct muster_question *q = judge_ask(
        c, &(struct muster_question){MUSTER_ASK_PREPARATION,
                                     muster_without_faults(f->scenario, c->memory),
                                     .size = sizeof(bool)});
    if (q && *(const bool *)q->data)
        reject_preparation(c, JUDGE_TEXT(c, "even without faults, %s", q->problem));
    else if (q && f->programs->preparation.has_open_step &&
             f->wait->stage != RECOVERY_WAIT_NOT_RECOVERED)
        judge_note(c, MUSTER_GOAL_FAILURE, false, UNFINISHED);
}

/* ---- `write` and `read` that go wrong without faults ---- */

/* Null if that is not known, or not yet. */
static const struct item_loss *loss_without_faults(const struct judge_case *c)
{
    const struct judge_facts *f = c->facts;
    struct muster_question ask = {MUSTER_ASK_LOST_ITEMS,
                                  muster_without_faults(f->scenario, c->memory),
                                  .size = sizeof(struct item_loss)};
    if (!muster_spread_bursts(&ask.scenario, c->memory) &&
        (!f->programs->saw_fault || !muster_has_faults(f->scenario)))
        return &f->programs->items;
    const struct muster_question *q = judge_ask(c, &ask);
    if (q && q->answer == MUSTER_UNFINISHED)
        judge_note(c, MUSTER_GOAL_NOTE, false,
                   JUDGE_TEXT(c, "`write` and `read` could not be checked without faults, because "
                                 "that run fails: %s", q->problem));
    return q && q->answer == MUSTER_ANSWERED ? q->data : nullptr;
}

static const char REPEATS[] =
    "`read` prints an id twice even without faults, so it cannot show a write that was stored "
    "twice. Make it print each stored item's id once, or write `model: set`, which allows "
    "duplicates. Otherwise the server repeats writes";

/* Null if the loss without faults is no mistake of the test. */
static const char *explain_loss(const struct judge_case *c, const struct item_loss *loss)
{
    const bool reads_one = service_mentions_variable(c->facts->scenario->workload->read, "ID");
    struct muster_scenario spread = *c->facts->scenario;
    /* More items can overfill a page, but a read of one item has none. */
    if (loss->missing == 0 || (loss->missing < loss->acknowledged && reads_one &&
                               muster_spread_bursts(&spread, c->memory)))
        return nullptr;
    if (loss->missing == loss->acknowledged)
        return JUDGE_TEXT(
            c,
            "`read` prints no acknowledged id even without faults. Check that `write` stores `$ID` "
            "and fails on an error, and that `read` prints it as plain text%s. If visibility is "
            "delayed, raise `workload.within`", reads_one ? "" : ", without paging");
    return JUDGE_TEXT(
        c,
        "`read` omits some acknowledged ids even without faults. %sIf visibility is delayed, raise "
        "`workload.within`. %sOtherwise the server drops writes",
        reads_one ? ""
                  : "If the server uses paging, raise the page size, or read one item by `$ID`. ",
        reads_one ? "" : "For a queue, set `model: queue`. ");
}

void rule_lost_items(const struct judge_case *c)
{
    const struct judge_facts *f = c->facts;
    const struct muster_scenario *s = f->scenario;
    const struct item_loss *own = &f->programs->items;
    const bool lacks = own->missing > 0 && !judge_looks_past(s, "no_lost_items", 0);
    const bool repeats = own->has_duplicate && !judge_looks_past(s, "no_duplicate_items", 0);
    const struct item_loss *loss =
        (lacks || repeats) && !f->is_stopped ? loss_without_faults(c) : nullptr;
    if (!loss)
        return;
    const char *omission = lacks ? explain_loss(c, loss) : nullptr;
    if (!omission && !(repeats && loss->has_duplicate))
        return;
    const struct muster_doc *read = s->workload->read;
    if (f->wait->late_command > 0)
        c->result->caveat =
            JUDGE_TEXT(c, "this needs no other fault than `exec` entries such as %s",
                       s->timeline[f->wait->late_command - 1].text);
    else
        judge_reject(c, "workload",
                     EVIDENCE(UNUSABLE_READ, .subject = read->key,
                              .detail = omission ? nullptr : ITEMS_REPEATED),
                     omission ? omission : REPEATS, read->mark);
}
