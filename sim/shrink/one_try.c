/* SPDX-License-Identifier: Apache-2.0 */
/* Loads and runs one try, and records its outcome. */
#include "core/base/crc32c.h"
#include "sim/shrink/one_try.h"

#include "sim/control.h"
#include "sim/coverage/setup_progress.h"
#include "sim/hosts.h"
#include "sim/judge/all_runs/must_reach.h"
#include "sim/judge/recovery/flood_guard.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/thresholds.h"
#include "sim/judge/verdict.h"
#include "sim/scenario/group_changes.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/shrink/recent_events.h"
#include "sim/shrink/symptom.h"
#include "sim/shrink/users_code.h"
#include "sim/system.h"
#include "sim/world/observe/private_traits.h"
#include "sim/world/timeline/preparation.h"
#include "sim/world/timeline/stall_places.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct muster_try_observer {
    const struct muster_scenario *scenario;
    struct muster_memory *memory;
    struct muster_shrink_outcome *outcome;
    struct muster_signature signature;
    const uint32_t *item_of; /* index of the item, by entry of the scenario */
    uint32_t fired;          /* the item that was triggered last, until time goes on */
    muster_time fired_at;
    struct recent_events *recent; /* null: no real programs run */
    uint64_t *fired_record;       /* by entry: the number of its first firing */
    struct muster_setup_progress setups;
};

/* ---- limits ---- */

/* The default disk model is a harsh choice, which even a fixed program may not survive. */
static uint32_t disk_limits_of(const struct muster_scenario *s)
{
    if (s->disk_model == MUSTER_MODEL_DURABLE)
        return 0;
    uint32_t limits = (uint32_t)MUSTER_SHRINK_MODEL << (s->disk_model - MUSTER_MODEL_LINUX);
    assert(limits <= UINT8_MAX);
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].verb == MUSTER_DO_CRASH &&
            s->timeline[i].crash.disk != MUSTER_DISK_CACHED)
            limits |= MUSTER_SHRINK_POWER;
    return limits;
}

static uint32_t limits_of(const struct muster_scenario *s)
{
    const struct muster_system *system = muster_system_of(s);
    uint32_t limits = disk_limits_of(s);
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].verb == MUSTER_DO_LINK && s->timeline[i].lasts == 0)
            limits |= MUSTER_SHRINK_LINKS;
    if (system->max_drift_ppm && (s->assumptions & muster_scenario_breaks(s) & MUSTER_ASSUME_DRIFT))
        limits |= MUSTER_SHRINK_DRIFTS;
    if (system->shrink_constraints) {
        const struct muster_shrink_constraints c = system->shrink_constraints(s);
        limits |= (uint32_t)c.never_add << 8 | (uint32_t)c.never_change << 16;
    }
    return limits;
}

/* ---- records ---- */

static bool same_mark(const struct muster_mark *a, const struct muster_mark *b)
{
    return a->line == b->line && a->column == b->column;
}

/* Find the item of each entry, and return the number of items. One item in the file may become
 * several entries with the same position. */
static uint32_t count_items(const struct muster_scenario *s, uint32_t *item_of)
{
    uint32_t items = 0;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        items += i == 0 || !same_mark(&s->timeline[i].mark, &s->timeline[i - 1].mark);
        item_of[i] = items - 1;
    }
    return items;
}

static void keep_sampled_stall(const struct muster_try_observer *x, const struct muster_scenario *s,
                               const struct muster_record *r)
{
    uint32_t i = 0;
    while (i < s->entry_count && x->fired_record[i] != r->cause)
        i++;
    if (i == s->entry_count || !muster_stalls_at_several(&s->timeline[i]))
        return;
    const char *place = (const char *)r->data.at + strlen(MUSTER_STALL_AT);
    const char *end = (const char *)r->data.at + r->data.size, *pass = end;
    while (pass[-1] != ' ')
        pass--;
    const size_t used = strlen(x->outcome->stalls), space = sizeof x->outcome->stalls - used;
    if ((size_t)snprintf(x->outcome->stalls + used, space, "%u %u %" PRIu64 " %.*s %.*s\n",
                         x->item_of[i], r->process, r->thread_stalled.delay, (int)(end - pass),
                         pass, (int)(pass - strlen(MUSTER_STALL_PASS) - place), place) >= space)
        x->outcome->stalls[used] = 0;
}

void muster_try_record(void *observer, const struct muster_world *w, const struct muster_record *r)
{
    struct muster_try_observer *x = observer;
    struct muster_shrink_outcome *o = x->outcome;
    o->failed_at = r->time; /* in case the process dies while it handles this record */
    muster_signature_record(&x->signature, r);
    if (x->recent)
        shrink_recent_add(x->recent, muster_world_scenario(w), r);
    muster_setup_record(&x->setups, x->scenario, r);
    o->cut += r->kind == MUSTER_EVENT_PARTITION;
    o->cut -= r->kind == MUSTER_EVENT_HEAL && o->cut > 0;
    if (r->kind == MUSTER_EVENT_THREAD_STALLED)
        keep_sampled_stall(x, muster_world_scenario(w), r);
    if (r->kind == MUSTER_EVENT_FIRED) {
        if (!x->fired_record[r->arg[0]])
            x->fired_record[r->arg[0]] = r->number;
        const bool is_of_luck = r->arg[0] == muster_world_scenario(w)->entry_count;
        x->fired = is_of_luck ? MUSTER_SHRINK_ITEMS_MAX : x->item_of[r->arg[0]];
        x->fired_at = r->time;
        if (x->recent && x->fired < MUSTER_SHRINK_CONTEXTS_MAX &&
            o->item[x->fired].at == MUSTER_NEVER)
            o->context[x->fired] = shrink_recent_context(x->recent, r->time);
        if (x->fired < MUSTER_SHRINK_ITEMS_MAX && o->item[x->fired].at == MUSTER_NEVER)
            o->item[x->fired].at = r->time;
        return;
    }
    if (r->kind == MUSTER_EVENT_ENDED) /* the next records belong to the end of another entry */
        x->fired = MUSTER_SHRINK_ITEMS_MAX;
    bool fault = r->kind > MUSTER_EVENT_FIRED && r->kind <= MUSTER_EVENT_CLOCK;
    fault = fault || r->kind == MUSTER_EVENT_DISK_FAULT || r->kind == MUSTER_EVENT_RESET;
    if (!fault || r->process >= MUSTER_PROCESSES_MAX || r->time != x->fired_at ||
        x->fired >= MUSTER_SHRINK_ITEMS_MAX || o->item[x->fired].at != r->time)
        return;
    o->item[x->fired].hit[r->process / 64] |= UINT64_C(1) << r->process % 64;
    snprintf(o->name[r->process], sizeof o->name[0], "%s", muster_world_name(w, r->process));
}

static uint32_t find_expectation(const struct muster_scenario *s, struct muster_mark mark)
{
    uint32_t item = 0;
    for (uint32_t i = 0; i < s->expect_count; i++) {
        item += i > 0 && !same_mark(&s->expect[i].mark, &s->expect[i - 1].mark);
        if (same_mark(&s->expect[i].mark, &mark))
            return item;
    }
    return item;
}

/* Count the operators' changes. An entry that was never triggered changed nothing. */
static uint32_t count_changes(const struct muster_scenario *s, const struct muster_try_observer *x)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        const uint32_t item = x->item_of[i];
        if (item < MUSTER_SHRINK_ITEMS_MAX && x->outcome->item[item].at == MUSTER_NEVER)
            continue;
        n += e->verb == MUSTER_DO_VOTER_INIT;
        n += e->verb == MUSTER_DO_RESTART && e->restart.electorate > 0;
    }
    return n;
}

/* Write what was seen in place of an expectation, without names and numbers. Of a count, only
 * whether it is 0, too low or too high. */
static void write_way(const struct muster_scenario *s, struct muster_mark mark,
                      const struct muster_evidence *e, char way[static 80])
{
    char plain[sizeof e->quote];
    const struct muster_expectation *x = NULL;
    for (uint32_t i = 0; i < s->expect_count && !x; i++)
        x = same_mark(&s->expect[i].mark, &mark) ? &s->expect[i] : NULL;
    if (!x)
        return;
    muster_signature_plain(e->quote + strcspn(e->quote, "\n"), s->names, plain, sizeof plain);
    snprintf(way, 80, "%.20s %.50s %s", e->detail, plain,
             e->count == 0 ? "none" : e->count < x->min ? "few" : "many");
}

/* Identify a script error by its words without names and numbers, and by its line. That counts
 * from the start of the script, which moves as the file shrinks. */
static void write_error(const struct muster_scenario *s, const char *text, char way[static 80])
{
    char plain[512];
    const struct muster_doc *script = muster_doc_get(muster_doc_get(s->root, "cluster"), "script");
    const char *place = strstr(text, MUSTER_SHRINK_PATH ":");
    const long line = place && script ? strtol(place + sizeof MUSTER_SHRINK_PATH, NULL, 10) -
                                            (long)script->mark.line
                                      : 0;
    muster_signature_plain(text, s->names, plain, sizeof plain);
    snprintf(way, 80, "%ld %08x", line, (unsigned)muster_crc32c(0, plain, strlen(plain)));
}

/* ---- a try ---- */

static uint32_t symptom_of(const struct muster_scenario *s, const struct muster_shrink_outcome *o)
{
    char symptom[MUSTER_SYMPTOM_SIZE];
    muster_symptom_write(s, MUSTER_FAILURE_OF(o), symptom);
    return muster_crc32c(0, symptom, strlen(symptom));
}

/* Whether correct code passes any scenario within the system's limits. A user's rule may hold, and
 * a policy may settle, only with the config and the targets as they are written.
 * failed: null for a failure of no property, such as a crash. */
static bool knows_limits(const struct muster_scenario *s, const struct muster_property *failed)
{
    if (muster_scenario_has_users_rule(s))
        return false;
    if (failed ? failed->traits & MUSTER_NEEDS_ITS_CONFIG : muster_scenario_has_policy(s))
        return false;
    return muster_system_of(s)->bounded_liveness && muster_system_of(s)->shrink_constraints;
}

/* Replicas divide their roles by what they have drawn when they started. */
static bool may_have_replicas(const struct muster_scenario *s)
{
    for (uint32_t node = 1; node < s->members; node++) {
        const uint32_t group = muster_group_of(s, node);
        if (group == muster_group_of(s, node - 1) &&
            muster_doc_get(muster_group_keys(s, group), "run"))
            return true;
    }
    return muster_setup_count(s) > 2;
}

static void copy_verdict(const struct muster_try_observer *x, struct muster_world *w,
                         const struct muster_verdict v)
{
    struct muster_shrink_outcome *o = x->outcome;
    const struct muster_scenario *s = muster_world_scenario(w);
    o->hash = v.hash;
    o->code = (int32_t)v.code;
    o->cause = v.cause;
    memcpy(o->identity, v.identity, sizeof o->identity);
    o->evidence = v.evidence;
    o->never_judged = v.never_judged;
    o->events = v.events;
    o->work = muster_world_work(w).units;
    o->failed_at = v.failed_at;
    o->changes = count_changes(s, x);
    for (uint32_t p = 0; p < muster_world_members(w); p++)
        o->down += !muster_world_running(w, p);
    snprintf(o->property, sizeof o->property, "%s", v.property ? v.property : "");
    snprintf(o->text, sizeof o->text, "%s", v.text);
    o->symptom = symptom_of(s, o);
    const uint32_t index = muster_scenario_property_index(s, o->property);
    o->is_property = index < s->property_count;
    o->traits = o->is_property ? s->properties[index].property->traits : 0;
    o->knows_its_limits = knows_limits(s, o->is_property ? s->properties[index].property : NULL);
    o->at_end = !muster_system_of(s)->bounded_liveness && v.code == MUSTER_RUN_UNMET &&
                v.failed_at == s->duration && v.cause != MUSTER_CAUSE_EXPECTATION;
    o->has_hung = v.code != MUSTER_RUN_PASSED &&
                  v.ended >= s->duration + recovery_wait_patience(s) / SHORT_DIVISOR;
    o->has_hung |= v.code == MUSTER_RUN_UNMET && judge_has_found(w, ROW_REQUESTS);
    o->has_hung |= v.code == MUSTER_RUN_UNMET && v.evidence.reason == MUSTER_REASON_LASTING_DAMAGE;
    o->hits_first_start = world_preparation(w).is_disturbed;
    o->prepared = world_preparation(w).ended;
    o->set_up = x->setups.done > 0 && !may_have_replicas(s) ? x->setups.done : 0;
    o->quiet = muster_time_since(v.ended, muster_world_calm_since(w));
    if (v.mark.source && v.cause == MUSTER_CAUSE_EXPECTATION) {
        o->expectation = find_expectation(s, v.mark);
        write_way(s, v.mark, &o->evidence, o->way);
    }
    if (v.cause == MUSTER_CAUSE_SCRIPT_ERROR)
        write_error(s, o->evidence.quote, o->way);
    if (v.code != MUSTER_RUN_PASSED)
        muster_signature_write(&x->signature, s, o->property,
                               muster_evidence_facts(&o->evidence, (char[MUSTER_FACTS_SIZE]){0}),
                               o->signature);
}

static void find_idle(const struct muster_try_observer *x, const struct muster_arena *a)
{
    const struct muster_scenario *s = x->scenario;
    uint8_t *deeds = muster_memory_take(x->memory, s->entry_count + 1);
    muster_world_entries(a, deeds);
    for (uint32_t i = 0; i < MUSTER_SHRINK_ITEMS_MAX; i++)
        x->outcome->idle[i] = i < x->outcome->items;
    for (uint32_t i = 0; i < s->entry_count && x->item_of[i] < MUSTER_SHRINK_ITEMS_MAX; i++)
        if (muster_entry_took_effect(s, i, deeds[i]))
            x->outcome->idle[x->item_of[i]] = false;
}

struct muster_try_observer *muster_try_observe(const struct muster_scenario *s,
                                               struct muster_shrink_outcome *o,
                                               struct muster_memory *m)
{
    uint32_t *item_of = muster_memory_take(m, (s->entry_count + 1) * sizeof *item_of);
    struct muster_try_observer *x = muster_memory_take(m, sizeof *x);
    *x = (struct muster_try_observer){s, m, o, .item_of = item_of,
                                      .fired = MUSTER_SHRINK_ITEMS_MAX};
    x->fired_record = muster_memory_take(m, (s->entry_count + 1) * sizeof *x->fired_record);
    o->items = count_items(s, item_of);
    o->members = s->members;
    o->knows_its_limits = knows_limits(s, NULL); /* the run may crash */
    if (!(muster_host_of(s)->capabilities & MUSTER_HOST_SNAPSHOTS))
        x->recent = muster_memory_take(m, sizeof *x->recent);
    for (uint32_t i = 0; i < s->members; i++)
        snprintf(o->name[i], sizeof o->name[i], "%s", s->names[i]);
    for (uint32_t i = 0; i < MUSTER_SHRINK_ITEMS_MAX; i++)
        o->item[i].at = MUSTER_NEVER;
    o->loaded = true;
    return x;
}

void muster_try_conclude(struct muster_try_observer *x, struct muster_run_end end,
                         const struct muster_verdict *v)
{
    struct muster_shrink_outcome *o = x->outcome;
    if (!end.world) {
        o->code = MUSTER_RUN_INTERNAL;
        o->cause = MUSTER_CAUSE_MEMORY;
        snprintf(o->text, sizeof o->text, "the simulation does not fit into its arena");
    } else {
        copy_verdict(x, end.world, *v);
        if (end.is_cut_short)
            o->code = MUSTER_RUN_PASSED;
        find_idle(x, muster_world_arena(end.world));
    }
}

struct muster_scenario *muster_shrink_load(const struct muster_shrink_try *t,
                                           const struct muster_registry *registry,
                                           struct muster_shrink_outcome *o)
{
    struct muster_memory memory = {0};
    struct muster_diagnostics *d = muster_memory_take(&memory, sizeof *d);
    struct muster_sources sources = {.sealed = true};
    memset(o, 0, sizeof *o);
    muster_source_add(&sources, MUSTER_SHRINK_PATH, t->text, t->size);
    struct muster_scenario *s = muster_scenario_load(MUSTER_SHRINK_PATH, &sources, registry, d);
    o->limits = s ? limits_of(s) : 0;
    if (s)
        muster_scenario_lint(s, d);
    o->warnings = d->warnings;
    if (s && t->events_max > 0 && t->events_max < s->events_max)
        s->events_max = t->events_max;
    muster_sources_free(&sources);
    muster_memory_free(&memory);
    if ((o->limits & ~t->limits) == 0)
        return s;
    muster_scenario_free(s);
    return NULL;
}

void muster_shrink_run(const struct muster_shrink_try *t, const struct muster_registry *registry,
                       struct muster_arena *a, struct muster_shrink_outcome *o)
{
    struct muster_scenario *s = muster_shrink_load(t, registry, o);
    if (!s)
        return;
    struct muster_memory m = {0};
    struct muster_verdict v;
    const struct muster_scenario run =
        t->is_control ? muster_without_added_faults(s, muster_finding_own_entries(s->root, &m), &m)
                      : *s;
    struct muster_try_observer *x = muster_try_observe(&run, o, &m);
    const struct muster_run_order order = {&run, t->seed, a, NULL, MUSTER_TRY_POISON,
                                           muster_try_record, x, .until = t->until,
                                           .shortcuts = t->shortcuts};
    const struct muster_run_end end = muster_run_execute(&order, NULL);
    if (end.world)
        muster_world_finish(end.world, &v);
    muster_try_conclude(x, end, &v);
    muster_memory_free(&m);
    muster_scenario_free(s);
}

void muster_try_crashed(struct muster_shrink_outcome *o, const struct muster_evidence *e,
                        const char *text)
{
    o->code = MUSTER_RUN_SAFETY;
    o->cause = MUSTER_CAUSE_CRASH;
    o->evidence = *e;
    snprintf(o->property, sizeof o->property, "no_crash");
    snprintf(o->text, sizeof o->text, "%s", text);
    muster_crash_identify(e->quote, o->identity);
    muster_signature_crash(e->quote[0] ? e->quote : strsignal(muster_evidence_signal(e)),
                           o->signature);
    o->symptom = symptom_of(NULL, o);
}

void muster_shrink_crashed(struct muster_shrink_outcome *o, const char *text)
{
    muster_try_crashed(o, EVIDENCE(CRASHED, .quote = text), text);
}

bool muster_shrink_fails(const struct muster_shrink_outcome *o)
{
    return o->loaded && o->code != MUSTER_RUN_PASSED && muster_cause_traits(o->cause).is_bug;
}
