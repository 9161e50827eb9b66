/* SPDX-License-Identifier: Apache-2.0 */
/* See stopped_work.h. */
#include "sim/judge/programs/stopped_work.h"

#include "sim/history/workload.h"
#include "sim/judge/thresholds.h"
#include "sim/match/pattern.h"

struct comparison {
    const struct sign_facts *run;
    const struct census *usual, *seen;
    const struct census_habit *work; /* in *usual */
};

/* Occurrences in 1,000 seconds. The habit may be null. */
static uint64_t rate_of(const struct census *c, const struct census_habit *h)
{
    const muster_dur time = muster_time_max(muster_time_since(c->now, c->mark), SILENCE_MIN);
    return h ? h->recent * 1000000 / (time / MUSTER_MILLISECOND) : 0;
}

/* What the workload causes ends with it. */
static muster_time end_of_load(const struct muster_scenario *s, const struct census *c)
{
    return s->workload ? muster_time_min(muster_time_min(s->workload->until, s->duration), c->now)
                       : c->now;
}

bool work_recurs(const struct sign_facts *run, const struct census *usual,
                 const struct census_habit *h)
{
    const muster_time end =
        run->stage == SIGNS_DECIDED ? usual->now : end_of_load(run->scenario, usual);
    return h->kind != HABIT_TRACE && run->kin[h->node].is_active && h->bursts >= 2 &&
           census_is_regular(h->pulse, end);
}

/* Whether a habit of this run, which may be null, goes on. gap: the longest that is usual. */
static bool goes_on(const struct sign_facts *run, const struct census_habit *h, muster_dur gap)
{
    if (!h || !run->kin[h->node].is_active)
        return false;
    if (run->stage != SIGNS_SUSPECTED)
        return h->recent_bursts >= 2;
    if (h->recent == 0) /* since the faults, so it must not be due yet */
        return !census_is_overdue((struct census_pulse){h->pulse.last, gap / 2}, run->census->now);
    return !census_is_overdue((struct census_pulse){h->pulse.last, gap},
                              end_of_load(run->scenario, run->census));
}

static bool is_current(const struct comparison *x, const struct census_habit *h)
{
    const struct census_habit *usual = census_find(x->usual, h->node, h->name);
    return goes_on(x->run, h, (usual ? usual : h)->pulse.longest_gap);
}

bool work_is_in_doubt(const struct sign_facts *run)
{
    struct muster_member_set has_contacts = {};
    CENSUS_EACH (h, run->census) {
        if (h->kind == HABIT_TRACE || h->bursts < 2 || !run->kin[h->node].is_active)
            continue;
        if (!goes_on(run, h, h->pulse.longest_gap))
            return true;
        if (h->kind == HABIT_CONTACT)
            muster_member_set_add(&has_contacts, h->node);
    }
    for (uint32_t p = 0; p < run->scenario->members; p++) /* it may hang before its first call */
        if (run->kin[p].is_active && !run->census->node[p].is_server &&
            !muster_member_set_has(has_contacts, p))
            return true;
    return false;
}

bool work_is_unknown_to(const struct sign_facts *run, const struct census *baseline)
{
    CENSUS_EACH (h, run->census) {
        const struct census_habit *usual = census_find(baseline, h->node, h->name);
        if (h->kind == HABIT_CALL && h->count_before_faults > 0 && h->bursts >= 3 &&
            run->kin[h->node].is_active && !goes_on(run, h, h->pulse.longest_gap) && !usual)
            return true;
    }
    return false;
}

/* ---- the node that has done the work ---- */

static bool is_server(const struct comparison *x)
{
    return x->usual->node[x->work->node].is_server || x->seen->node[x->work->node].is_server;
}

static uint64_t usual_activity(const struct comparison *x, enum habit_kind kind)
{
    uint64_t sum = 0;
    CENSUS_EACH (h, x->usual)
        if (h->node == x->work->node && h->kind == kind && work_recurs(x->run, x->usual, h))
            sum += rate_of(x->usual, h);
    return sum;
}

/* Before the wait is over, the bound is twice as high, and a few calls show nothing. But a server
 * that streams its replies may do all its work in them, and then has few calls at any time. */
static bool has_all_but_stopped(const struct comparison *x)
{
    const enum habit_kind kind = usual_activity(x, HABIT_CALL) > 0 ? HABIT_CALL : x->work->kind;
    const bool is_rough = x->run->stage != SIGNS_DECIDED;
    uint64_t rate = 0, bursts = 0;
    CENSUS_EACH (h, x->seen) {
        if (h->node != x->work->node || h->kind != kind || (is_rough && !is_current(x, h)))
            continue;
        rate += rate_of(x->seen, h);
        bursts += h->recent_bursts;
    }
    const uint64_t usual = usual_activity(x, kind);
    const bool is_rare = rate * STOPPED_DIVISOR <= usual * (is_rough ? 2 : 1);
    const struct census_pulse stream = {x->seen->node[x->work->node].streamed};
    if (is_rough && x->work->kind == HABIT_LINE && !census_is_overdue(stream, x->seen->now))
        return is_rare && usual >= rate_of(x->seen, &(struct census_habit){.recent = 3});
    return is_rare || bursts < 3;
}

static bool is_silent(const struct comparison *x)
{
    CENSUS_EACH (h, x->seen)
        if (h->node == x->work->node && h->kind == HABIT_CONTACT)
            return !is_current(x, h);
    return true;
}

/* Whether one thread has done this work and nothing that goes on, and has ended or hangs. */
static bool has_lost_its_thread(const struct comparison *x)
{
    const struct census_habit *own = census_find(x->seen, x->work->node, x->work->name);
    if (!own || own->bursts < 2 || own->thread_ran == MUSTER_NEVER)
        return false;
    const muster_dur gap = x->run->stage == SIGNS_DECIDED ? (x->seen->now - x->seen->mark) / 4
                                                          : x->work->pulse.longest_gap / 2;
    CENSUS_EACH (h, x->seen)
        if (h->node == own->node && h->thread == own->thread && h->kind != HABIT_CONTACT &&
            h->bursts >= 2 && is_current(x, h))
            return false;
    return census_is_overdue((struct census_pulse){own->thread_ran, gap}, x->seen->now);
}

/* ---- the whole system ---- */

static bool is_new(const struct comparison *x, const struct census_habit *habit)
{
    CENSUS_EACH (h, x->usual)
        if (h->name == habit->name && x->run->kin[h->node].is_active)
            return false;
    return true;
}

/* Whether a habit of this run has grown enough to make up for the work. Another node takes over a
 * call under a new name, and the lines that belong to it by making calls of any name. */
static bool replaces(const struct comparison *x, const struct census_habit *h, bool has_stopped)
{
    const bool is_same_kind = h->kind == x->work->kind;
    const bool may_replace = h->node == x->work->node ? is_same_kind && !has_stopped
                             : is_same_kind && h->kind == HABIT_CALL ? is_new(x, h)
                                                                     : h->kind == HABIT_CALL;
    if (!may_replace || h->recent_bursts < 2 || !is_current(x, h))
        return false;
    const uint64_t rate = rate_of(x->seen, h);
    const uint64_t usual = rate_of(x->usual, census_find(x->usual, h->node, h->name));
    return 2 * rate >= 3 * usual && (rate - usual) * STOPPED_DIVISOR > rate_of(x->usual, x->work);
}

static enum work_state judge_lost_work(const struct comparison *x)
{
    if (x->work->kind == HABIT_LINE && is_server(x) && usual_activity(x, HABIT_CALL) == 0)
        return WORK_IS_UNCLEAR; /* it logs what its clients do */
    const bool has_stopped = x->work->kind == HABIT_CONTACT || has_all_but_stopped(x);
    if (!has_stopped && !has_lost_its_thread(x))
        return WORK_IS_UNCLEAR;
    CENSUS_EACH (h, x->seen)
        if (replaces(x, h, has_stopped))
            return WORK_IS_UNCLEAR;
    return WORK_HAS_STOPPED;
}

/* The nodes that show the work, and how often they do so together. */
struct doers {
    uint32_t count;
    uint64_t rate;
};

static struct doers count_doers(const struct comparison *x, const struct census *c)
{
    struct doers all = {};
    CENSUS_EACH (h, c) {
        if (h->name != x->work->name ||
            !(c == x->usual ? work_recurs(x->run, c, h)
                            : is_current(x, h) || goes_on(x->run, h, x->work->pulse.longest_gap)))
            continue;
        all.count++;
        all.rate += rate_of(c, h);
    }
    return all;
}

bool work_is_named(const char *pattern, const struct census_habit *h)
{
    struct muster_pattern p;
    if ((h->kind != HABIT_CALL && h->kind != HABIT_LINE) || !muster_pattern_compile(&p, pattern))
        return false;
    const bool matches = muster_pattern_first(&p, h->text);
    muster_pattern_free(&p);
    return matches;
}

bool work_is_demanded(const struct muster_scenario *s, const struct census_habit *h)
{
    const struct muster_doc *list = muster_doc_get(s->root, "recurs");
    for (const struct muster_doc *one = list ? list->first : nullptr; one; one = one->next)
        if (work_is_named(one->text, h))
            return true;
    return false;
}

enum work_state work_state_of(const struct sign_facts *run, const struct census *usual,
                             const struct census_habit *h)
{
    const struct comparison x = {run, usual, run->census, h};
    if (goes_on(run, census_find(x.seen, h->node, h->name), h->pulse.longest_gap) ||
        (h->kind == HABIT_CONTACT && is_server(&x)))
        return WORK_GOES_ON;
    const struct doers before = count_doers(&x, usual), now = count_doers(&x, x.seen);
    if (now.count == 0)
        return work_is_demanded(run->scenario, h) ? WORK_HAS_STOPPED : judge_lost_work(&x);
    if (now.count >= before.count || h->kind == HABIT_LINE)
        return WORK_GOES_ON;
    const bool has_moved = now.rate + rate_of(usual, h) / 2 >= before.rate;
    const bool has_stopped = has_moved ? is_silent(&x) && !is_server(&x)
                                       : is_silent(&x) || judge_lost_work(&x) == WORK_HAS_STOPPED;
    return has_stopped ? WORK_HAS_STOPPED : WORK_GOES_ON;
}
