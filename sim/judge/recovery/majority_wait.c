/* SPDX-License-Identifier: Apache-2.0 */
/* See majority_wait.h. */
#include "sim/judge/recovery/majority_wait.h"

#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/thresholds.h"
#include "sim/world/observe/goals.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define NAME_ENDS " \t,|"

/* What shows that there is no progress: a detail for the evidence, and a clause. */
struct lack {
    const char *detail, *clause;
};
static const struct lack no_command = {"command", "a workload command does not succeed: "},
                         no_read = {"read", "every read fails"},
                         no_leader = {"leader", "no other node leads"},
                         no_client = {"client", "no client makes progress"};

void majority_note_fault(struct muster_world *w, const struct muster_entry *e)
{
    if (e->until_progress || (w->scenario->tolerance && e->lasts == 0 &&
                              majority_is_outage(e->verb) && w->recovery->is_demanded))
        w->recovery->majority.stage = MAJORITY_AWAITED;
    if (majority_is_awaited(w) && w->preparation.stage != PREPARATION_OVER)
        w->recovery->majority.is_premature = true;
}

bool majority_is_awaited(const struct muster_world *w)
{
    return w->recovery && w->recovery->majority.stage == MAJORITY_AWAITED;
}

/* ---- who is away ---- */

static bool is_dispensable(const struct muster_scenario *s, uint32_t node)
{
    return s->tolerance->most[muster_group_of(s, node)] > 0;
}

static bool is_halted(const struct process *x)
{
    return x->paused || layers_value(x->layers, NODE_DOWN, false);
}

static bool is_cut(const struct muster_world *w, uint32_t a, uint32_t b)
{
    return a != b && (w->blocked[way(w, a, b)] || w->blocked[way(w, b, a)]);
}

static uint32_t count_cuts(const struct muster_world *w, uint32_t node,
                           struct muster_member_set away)
{
    uint32_t count = 0;
    for (uint32_t end = 0; end < w->endpoints && !muster_member_set_has(away, node); end++)
        count += (end >= w->scenario->members || !muster_member_set_has(away, end)) &&
                 is_cut(w, node, end);
    return count;
}

/* Adds those that do not run, and then those with the most broken links until the rest has none. */
static struct muster_member_set add_away(const struct muster_world *w,
                                         struct muster_member_set away)
{
    const struct muster_scenario *s = w->scenario;
    for (uint32_t p = 0; p < s->members; p++)
        if (is_halted(&w->process[p]) ||
            layers_hold_disk(w->process[muster_machine_of(s, p)].layers))
            muster_member_set_add(&away, p);
    for (;;) {
        uint32_t worst = 0, most = 0;
        for (uint32_t p = 0; p < s->members; p++) {
            const uint32_t cuts = count_cuts(w, p, away);
            const uint32_t weight = cuts > 0 && is_dispensable(s, p) ? w->endpoints + cuts : cuts;
            worst = weight > most ? p : worst;
            most = weight > most ? weight : most;
        }
        if (most == 0)
            return away;
        muster_member_set_add(&away, worst);
    }
}

static bool are_too_many(const struct muster_scenario *s, struct muster_member_set away)
{
    uint32_t count[MUSTER_MEMBERS_MAX + 1] = {0};
    for (uint32_t p = 0; p < s->members; p++) {
        const uint32_t group = muster_group_of(s, p);
        if (muster_member_set_has(away, p) && !muster_member_set_has(s->tolerance->idle, p) &&
            ++count[group] > s->tolerance->most[group])
            return true;
    }
    return false;
}

/* A server that a client cannot reach counts as away. If that makes too many, the client does. */
static struct muster_member_set find_away(const struct muster_world *w)
{
    const struct muster_member_set idle = w->scenario->tolerance->idle;
    struct muster_member_set away = add_away(w, (struct muster_member_set){{0}});
    if (!are_too_many(w->scenario, away))
        return away;
    away = add_away(w, idle);
    for (uint32_t i = 0; i < muster_member_set_count(idle); i++) {
        const uint32_t p = muster_member_set_at(idle, i);
        muster_member_set_remove(&away, p);
        if (is_halted(&w->process[p]) || count_cuts(w, p, away) > 0)
            muster_member_set_add(&away, p);
    }
    return away;
}

static uint32_t count_common(struct muster_member_set a, struct muster_member_set b)
{
    return muster_member_set_count(muster_member_set_common(a, b));
}

/* Any node's view may be the one in force, so the rest must be a majority in all of them, except
 * those that one of the rest knows to be outdated. */
static bool has_quorum(const struct muster_world *w, struct muster_member_set away)
{
    bool is_known = w->scenario->tolerance->voters_event == 0;
    const struct voters_report *reports = w->recovery->majority.voters;
    uint64_t newest = 0;
    for (uint32_t p = 0; p < w->scenario->members; p++)
        if (!muster_member_set_has(away, p))
            newest = muster_time_max(newest, reports[p].index);
    for (uint32_t i = 0; i < 2 * w->scenario->members; i++) {
        if (reports[i / 2].index > 0 && reports[i / 2].index < newest)
            continue;
        const struct muster_member_set voters = reports[i / 2].half[i % 2];
        const uint32_t count = muster_member_set_count(voters);
        const uint32_t missing = count_common(voters, away);
        if (count > 0 && 2 * missing >= count)
            return false;
        is_known |= count > 0;
    }
    return is_known;
}

/* Whether the host has yet to start one of the rest, because an absent node was never ready. */
static bool is_start_blocked(const struct muster_world *w, struct muster_member_set away)
{
    const uint16_t *blocker = w->recovery->majority.blocker;
    for (uint32_t p = 0; p < w->scenario->members; p++)
        if (blocker[p] && !muster_member_set_has(away, p) &&
            muster_member_set_has(away, blocker[p] - 1u))
            return true;
    return false;
}

/* ---- outages that move ---- */

bool majority_is_held(const struct muster_world *w, uint32_t entry)
{
    const struct entry_state *state = &w->entry[entry];
    return w->scenario->timeline[entry].until_progress && state->has_matched && !state->undone;
}

static bool has_moving_outage(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].until_progress && s->timeline[i].whenever)
            return true;
    return false;
}

/* Ends only the oldest outage, whose end leads to the next review. */
void majority_review(struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    if (!majority_is_awaited(w) || world_is_prolonged(w) || !s->tolerance ||
        !has_moving_outage(s))
        return;
    struct recovery_wait *x = w->recovery;
    const struct muster_member_set away = find_away(w);
    if (count_common(x->damaged, away) < muster_member_set_count(x->damaged))
        x->majority.may_be_corrupt = true;
    uint32_t oldest = MUSTER_ANY;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        if (w->entry[i].active && majority_is_outage(s->timeline[i].verb))
            return; /* a node is going to return */
        if (majority_is_held(w, i) &&
            (oldest == MUSTER_ANY || w->entry[i].record < w->entry[oldest].record))
            oldest = i;
    }
    const bool is_quiet = w->now <= w->quiet_until; /* which ends all faults */
    if (oldest != MUSTER_ANY && !is_quiet && (are_too_many(s, away) || !has_quorum(w, away)))
        timeline_end_soon(w, oldest);
}

/* ---- progress ---- */

/* A leader that has lost some of its links may rightly go on with the others. Daemons reach each
 * other through Redis. */
static bool has_leader(const struct muster_world *w, uint32_t group, struct muster_member_set away)
{
    const struct muster_scenario *s = w->scenario;
    for (uint32_t p = 0; p < s->members; p++) {
        if (!w->process[p].claim.leads || is_halted(&w->process[p]))
            continue;
        if (muster_has_daemon(s, p) && !is_cut(w, p, endpoint_of_store(w, w->store.master)))
            return true;
        for (uint32_t peer = 0; peer < s->members; peer++)
            if (muster_group_of(s, peer) == group && !muster_member_set_has(away, peer) &&
                !is_cut(w, p, peer))
                return true;
    }
    return false;
}

struct progress {
    bool is_observable;
    bool awaits_reads;
    const struct lack *lack; /* null: there is progress */
};

static void require(struct progress *x, bool holds, const struct lack *lack)
{
    x->is_observable = true;
    x->lack = x->lack || holds ? x->lack : lack;
}

static bool has_name(const struct muster_doc *words, const char *name)
{
    for (const struct muster_doc *word = words ? words->first : NULL; word; word = word->next)
        for (const char *at = word->text; at && (at = strstr(at, name)); at++)
            if ((at == word->text || !isalnum((unsigned char)at[-1])) &&
                !isalnum((unsigned char)at[strlen(name)]))
                return true;
    return false;
}

/* Whether a command line names a node that is away, and no other of its group. */
static bool is_aimed_at(const struct muster_scenario *s, const struct muster_doc *words,
                        struct muster_member_set away)
{
    for (uint32_t i = 0; i < muster_member_set_count(away); i++) {
        const uint32_t p = muster_member_set_at(away, i);
        bool is_aimed = is_dispensable(s, p) && has_name(words, s->names[p]);
        for (uint32_t q = 0; is_aimed && q < s->members; q++)
            is_aimed = muster_group_of(s, q) != muster_group_of(s, p) ||
                       muster_member_set_has(away, q) || !has_name(words, s->names[q]);
        if (is_aimed)
            return true;
    }
    return false;
}

static struct request_tally tally(const struct muster_world *w, uint64_t sources, muster_time from)
{
    return requests_tally(w, (struct request_query){sources, .from = from});
}

static bool has_succeeded(const struct muster_world *w, uint32_t source, muster_time since)
{
    return tally(w, REQUESTS_OF(source), since).successes > 0;
}

/* Each must succeed, or one that only reads would hide the failures of one that writes. But where
 * each server has its own command, those of the absent ones cannot. */
static void require_commands(struct progress *x, struct muster_world *w,
                             struct muster_member_set away, muster_time since)
{
    const struct muster_scenario *s = w->scenario;
    struct majority_command *state = w->recovery->majority.command;
    bool has_any_succeeded = false;
    for (uint32_t i = 0; i < s->workload->command_count; i++)
        has_any_succeeded |= !s->workload->commands[i].may_fail && has_succeeded(w, i, since);
    for (uint32_t i = 0; i < s->workload->command_count; i++) {
        const struct muster_workload_command *c = &s->workload->commands[i];
        bool is_owed = false;
        for (uint32_t p = 0; p < s->members && !c->may_fail; p++)
            is_owed |= c->runs_on[p] && !muster_member_set_has(away, p);
        state[i].is_lacking = is_owed && !has_succeeded(w, i, since) &&
                              !(has_any_succeeded && is_aimed_at(s, c->entry.exec.words, away));
        if (is_owed && has_any_succeeded && is_aimed_at(s, c->entry.exec.words, away))
            muster_remark(w, false, "`tolerates` excused workload command %u, because it names "
                                    "only nodes that were away", i + 1);
        if (is_owed)
            require(x, !state[i].is_lacking, &no_command);
    }
}

/* Reads count from the first operation that has succeeded without the absent nodes. */
static void require_reads(struct progress *x, struct muster_world *w, muster_time since)
{
    const uint64_t reads = requests_reads(w), others = REQUESTS_OF_HISTORY & ~reads;
    if (!reads || tally(w, reads, since).successes > 0)
        return;
    const muster_time first = tally(w, REQUESTS_OF_HISTORY, w->faults_end).first_success;
    const muster_time working = first ? first : w->now;
    const uint32_t late = tally(w, reads, muster_time_max(working, since)).requests;
    if (tally(w, reads, working).failure_streak >= FAILED_READS && late >= FAILED_READS / 2) {
        require(x, false, &no_read);
        return;
    }
    /* A generator may stop reading. The rarer its reads were, the longer it takes to tell. */
    const struct request_tally all = tally(w, reads, 0);
    const uint64_t run = tally(w, others, muster_time_max(all.last_ended, w->faults_end)).requests;
    if (w->scenario->workload->model.kind == MUSTER_MODEL_LUA && late == 0 &&
        run >= REQUESTS_DELIBERATE &&
        run * all.requests >= 8 * (tally(w, REQUESTS_OF_HISTORY, 0).requests - run))
        return;
    x->awaits_reads = w->now < since + recovery_wait_patience(w->scenario);
    if (!x->awaits_reads && !x->lack)
        muster_remark(w, false, "no read succeeded while nodes were away, but too few were sent to "
                                "judge that");
}

static struct progress find_progress(struct muster_world *w, struct muster_member_set away)
{
    const struct muster_scenario *s = w->scenario;
    const struct muster_workload *load = s->workload;
    const struct majority_wait *m = &w->recovery->majority;
    const muster_time since = muster_time_max(w->faults_end, s->duration);
    struct progress x = {0};
    bool has_client = false;
    for (uint32_t p = 0; p < s->members; p++) {
        const bool is_present = !muster_member_set_has(away, p);
        if (muster_member_set_has(m->former_leaders, p))
            require(&x, has_leader(w, muster_group_of(s, p), away), &no_leader);
        has_client |= is_present && load && load->is_client[p];
    }
    if (has_client) {
        require(&x, has_succeeded(w, requests_main_update(w, since), since), &no_client);
        require_reads(&x, w, since);
    }
    if (load)
        require_commands(&x, w, away, since);
    return x;
}

/* ---- the wait ---- */

static void violate(struct muster_world *w, struct muster_member_set away, const struct lack *lack)
{
    struct majority_wait *m = &w->recovery->majority;
    struct muster_text t = muster_text_in(m->failure, sizeof m->failure);
    bool is_half_connected = false;
    muster_text_add_number(&t, "waited ", (w->now - w->faults_end) / MUSTER_SECOND);
    for (uint32_t i = 0; i < muster_member_set_count(away); i++) {
        const uint32_t p = muster_member_set_at(away, i);
        muster_text_add(&t, i == 0 ? " s with " : ", ");
        muster_text_add(&t, w->scenario->names[p]);
        for (uint32_t q = 0; q < w->scenario->members && !is_halted(&w->process[p]); q++)
            is_half_connected |= !w->blocked[way(w, p, q)] != !w->blocked[way(w, q, p)];
    }
    muster_text_add(&t, is_half_connected ? " half connected, and " : " away, and ");
    muster_text_add(&t, lack->clause);
    m->lack = lack->detail;
    m->is_half_connected = is_half_connected;
    m->lacks_only_commands = lack == &no_command;
}

/* Returns whether there is nothing more to wait for. */
static bool judge(struct muster_world *w)
{
    struct recovery_wait *x = w->recovery;
    if (!w->scenario->tolerance)
        return true;
    const struct muster_member_set away = find_away(w);
    if (muster_member_set_count(away) == 0 || w->scenario->recovery == MUSTER_RECOVERY_WAIVED)
        return true;
    if (x->majority.is_premature) {
        muster_remark(w, false, "`tolerates` is not checked if a node is lost during `prepare`");
        return true;
    }
    const struct progress progress = find_progress(w, away);
    const bool is_damaged = x->majority.may_be_corrupt ||
                            count_common(x->damaged, away) < muster_member_set_count(x->damaged);
    const bool lacks_clients =
        !progress.is_observable && count_common(w->scenario->tolerance->idle, away) > 0;
    if (are_too_many(w->scenario, away) || !has_quorum(w, away) || is_damaged || lacks_clients ||
        recovery_wait_is_impaired(w) || (progress.lack && is_start_blocked(w, away))) {
        x->waivers |= WAIVER_NO_MAJORITY;
        return true;
    }
    muster_fail_unless(w, progress.is_observable,
                       "`tolerates` checks nothing here; report a leader, or add a workload on the "
                       "other nodes");
    if (progress.lack ? !recovery_wait_is_overdue(w, w->faults_end) : progress.awaits_reads)
        return false;
    x->majority.was_demanded = progress.is_observable;
    if (progress.lack)
        violate(w, away, progress.lack);
    return true;
}

bool majority_advance(struct muster_world *w)
{
    if (!majority_is_awaited(w))
        return false;
    if (w->recorder)
        muster_workload_continue(w);
    if (!judge(w))
        return true;
    w->recovery->majority.stage = MAJORITY_JUDGED;
    w->recovery->majority.judged_at = w->now;
    return false;
}

const char *majority_why_unjudged(const struct muster_world *w)
{
    if (w->recovery && (w->recovery->majority.was_demanded || w->recovery->repair.was_met))
        return NULL; /* after a repair, the whole system is judged */
    return w->recovery && (w->recovery->waivers & WAIVER_NO_MAJORITY)
               ? "more is away than `tolerates` allows"
               : "nothing shows whether the other nodes make progress";
}

bool majority_release(struct muster_world *w)
{
    if (w->recovery->majority.stage != MAJORITY_JUDGED)
        return false;
    w->recovery->majority.stage = MAJORITY_RELEASED;
    for (uint32_t i = 0; i < w->scenario->entry_count && !w->failed; i++)
        if (majority_is_held(w, i))
            timeline_end_soon(w, i);
    return true;
}

/* ---- the property ---- */

static size_t size(const struct muster_world *w)
{
    return w->scenario->members * sizeof *w->recovery->majority.voters;
}

/* Words that name no node are skipped, such as the start of a program's line. */
static void read_voters(const struct muster_scenario *s, struct muster_bytes text,
                        struct voters_report *report)
{
    uint32_t half = 0;
    memset(report, 0, sizeof *report);
    for (size_t start = 0, end = 0; text.size > 0 && end <= text.size; end++) {
        if (end < text.size && !strchr(NAME_ENDS, text.at[end]))
            continue;
        for (uint32_t p = 0; p < s->members; p++)
            if (muster_text_equal((struct muster_bytes){text.at + start, end - start}, s->names[p]))
                muster_member_set_add(&report->half[half], p);
        if (start < end && text.at[start] == '@')
            (void)muster_text_parse_u64((struct muster_bytes){text.at + start + 1, end - start - 1},
                                        &report->index);
        half |= end < text.size && text.at[end] == '|';
        start = end + 1;
    }
}

static void see(void *self, struct muster_world *w, const struct muster_record *r)
{
    const struct muster_scenario *s = w->scenario;
    if (!s->tolerance)
        return;
    struct majority_wait *m = &w->recovery->majority;
    m->voters = self;
    if (r->process >= s->members)
        return;
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED)
        muster_member_set_add(&m->former_leaders, r->process);
    if (s->tolerance->voters_event && r->kind == s->tolerance->voters_event) {
        read_voters(s, r->data, &m->voters[r->process]);
        majority_review(w);
    }
}

/* The first that has made no progress, and would have without faults; or null. */
static const char *find_lacking_command(const struct muster_world *w)
{
    const struct majority_command *state = w->recovery->majority.command;
    for (uint32_t i = 0; i < w->scenario->workload->command_count; i++)
        if (state[i].is_lacking && !state[i].fails_without_faults)
            return w->scenario->workload->commands[i].entry.text;
    return NULL;
}

static void end(void *, struct muster_world *w)
{
    struct recovery_wait *x = w->recovery;
    char text[RECOVERY_TEXT_SIZE];
    if (!x || !x->majority.was_demanded)
        return;
    const char *command = x->majority.lacks_only_commands ? find_lacking_command(w) : "";
    if (!command)
        return;
    muster_judged(w);
    (void)snprintf(text, sizeof text, "%s%s", x->majority.failure, command);
    const struct muster_evidence *e =
        EVIDENCE(NO_PROGRESS, .detail = x->majority.lack, .quote = command,
                 .subject = x->majority.is_half_connected ? "half_connected" : NULL);
    if (x->majority.failure[0])
        recovery_wait_defer(w, &muster_majority_property, e, text);
}

const struct muster_property muster_majority_property = {
    .name = "majority_works",
    .rule = "the other nodes make progress while as many are away as `tolerates` allows",
    .explain = "Checked after `duration` if a crash, stop, pause or partition has no `for`. There "
               "must be a leader if there ever was one, and the workload must succeed again. The "
               "run waits for that as long as for `recovery`.",
    .class = MUSTER_LIVENESS,
    .traits = MUSTER_HOLDS_IN_SHORTER_RUN,
    .size = size,
    .see = see,
    .end = end,
};
