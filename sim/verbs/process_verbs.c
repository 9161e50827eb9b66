/* SPDX-License-Identifier: Apache-2.0 */
/* crash, restart, pause, resume, slow, stop, twin: the life of a process; and its name. */
#include "sim/verbs/verb_helpers.h"
#include "sim/world/timeline/fault_targets.h"

#include <string.h>

static const char *const addresses[] = {"same", "new", NULL};

#define ADDRESS_FIELD                                                                              \
    FIELD("address", WORD, "an unmodified program's IP address at its next start",                 \
          INTO(muster_entry, new_address), .words = addresses)

static void renew_address(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    if (e->new_address && w->outside)
        w->host->renew_address(w->outside, p);
}

/* ---- faults that keep a process down or paused ---- */

static enum node_parameter held_parameter(const struct muster_entry *e)
{
    return e->verb == MUSTER_DO_PAUSE ? NODE_PAUSED : NODE_DOWN;
}

/* Whether the entry changes the process or its disk right now. */
static bool strikes(const struct muster_world *w, const struct process *x,
                    const struct muster_entry *e)
{
    if (x->running)
        return e->verb != MUSTER_DO_PAUSE || !x->paused;
    if (e->verb == MUSTER_DO_CRASH && w->scenario->disk_model != MUSTER_MODEL_DURABLE)
        return x->incarnation > 0 && e->crash.disk != MUSTER_DISK_CACHED;
    return e->verb == MUSTER_DO_CRASH && x->incarnation > 0 &&
           (w->outside ? e->crash.disk == MUSTER_DISK_GONE
                       : muster_disk_can_lose(&x->disk, (enum muster_disk_crash)e->crash.disk));
}

/* Whether it keeps a process that is down or paused in that state for longer. */
static bool prolongs(const struct muster_world *w, const struct process *x,
                     const struct muster_entry *e)
{
    const bool held = e->verb == MUSTER_DO_PAUSE ? x->paused : !x->running && !x->removed;
    return held && entry_end(w, e) > layers_end(x->layers, held_parameter(e));
}

static bool hold(struct muster_world *w, const struct muster_entry *e, struct entry_state *state)
{
    uint32_t found[SELECTION_MAX], struck = MUSTER_ANY, prolonged = MUSTER_ANY;
    uint16_t held[SELECTION_MAX];
    const uint32_t count = select_targets(w, e, found);
    for (uint32_t i = count; i-- > 0;) {
        held[i] = (uint16_t)found[i];
        struck = strikes(w, &w->process[held[i]], e) ? held[i] : struck;
        prolonged = prolongs(w, &w->process[held[i]], e) ? held[i] : prolonged;
    }
    if (struck == MUSTER_ANY && prolonged == MUSTER_ANY)
        return false;
    entry_remember(w, state, held, count);
    entry_bind(w, e, struck != MUSTER_ANY ? struck : prolonged);
    /* A user's process may ignore a stop, which therefore counts only once it exits. */
    state->acted |=
        e->verb != MUSTER_DO_STOP || prolonged != MUSTER_ANY || w->system == muster_default_system;
    for (uint32_t i = 0; i < count; i++) {
        struct process *x = &w->process[held[i]];
        layers_add(w, &x->layers, e, (struct setting){held_parameter(e), true, false, NULL});
        if (e->verb == MUSTER_DO_PAUSE && !x->running && !x->removed)
            state->cut_short |= layers_end(x->layers, NODE_DOWN) != MUSTER_NEVER && e->lasts == 0;
        renew_address(w, held[i], e);
        if (strikes(w, x, e))
            muster_verbs[e->verb]->act(w, held[i], e);
    }
    return true;
}

static void start_again(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    struct process *x = &w->process[p];
    const bool starts_later = x->incarnation == 0 && !x->start_due;
    if (layers_remove(w, &x->layers, e) && !starts_later)
        process_request_start(w, p);
}

/* ---- crash ---- */

static const char *const disks[] = {"kept", "torn", "lost", "cached", NULL};
static const char *const survivors[] = {"random", "metadata", NULL};

static const struct muster_field crash_fields[] = {
    FIELD("disk", WORD,
          "`kept` and `torn`: a power failure loses what was not synced, or a part of it; `lost`: "
          "an empty disk; `cached`: only the process dies, and the next power failure takes the "
          "rest; unsynced data survives `kept` in real time and with `model: durable`",
          INTO(muster_entry, crash.disk), .words = disks),
    FIELD("keeps", WORD,
          "with `disk: torn`, of a program: a random part of what was not synced, or only what a "
          "metadata commit saves",
          INTO(muster_entry, crash.keeps_metadata), .words = survivors),
    ADDRESS_FIELD,
    {0},
};

static enum muster_fault crash_fault(const struct muster_entry *e)
{
    return e->crash.disk == MUSTER_DISK_TORN   ? MUSTER_FAULT_CRASH_TORN
           : e->crash.disk == MUSTER_DISK_GONE ? MUSTER_FAULT_CRASH_LOST
                                               : MUSTER_FAULT_CRASH;
}

static uint32_t crash_breaks(const struct muster_scenario *, const struct muster_entry *e)
{
    return e->crash.disk == MUSTER_DISK_GONE ? MUSTER_ASSUME_DURABLE : 0;
}

static void warn_of_crash(const struct muster_scenario *s, uint32_t entry,
                          struct muster_diagnostics *d)
{
    const struct muster_entry *e = &s->timeline[entry];
    if (e->crash.keeps_metadata &&
        (e->crash.disk != MUSTER_DISK_TORN || s->disk_model == MUSTER_MODEL_DURABLE))
        WARN(d, e->mark, "'keeps' has an effect only with 'disk: torn' on an unmodified program");
}

static uint32_t crash(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    process_crash(w, p, (enum muster_disk_crash)e->crash.disk);
    return p;
}

const struct muster_timeline_verb muster_verb_crash = {
    .field = FIELD("crash", WHO, "the process dies; with `for` it starts again"),
    .fields = crash_fields,
    .warn = warn_of_crash,
    .fault_of = crash_fault,
    .breaks = crash_breaks,
    .hits = MUSTER_HITS_RUNNING,
    .begin = hold,
    .act = crash,
    .undo = start_again,
};

/* ---- restart ---- */

static const char *const electorates[] = {"first", "next", NULL};

static const struct muster_field restart_fields[] = {
    FIELD("electorate", WORD, "`next`: switches to the voters of `cluster.next`",
          INTO(muster_entry, restart.electorate), .words = electorates, .least = 1,
          .otherwise = "the one it had"),
    FIELD("config", TEXT, "from now on that one of `configs`, or the `first`",
          .otherwise = "the one it had"),
    FIELD("bootstrap", BOOLEAN,
          "may bootstrap the cluster, like all nodes at first start, until the next `restart`",
          INTO(muster_entry, restart.bootstrap)),
    ADDRESS_FIELD,
    {0},
};

static uint32_t read_restart(struct loader *l, const struct muster_doc *node,
                             const struct muster_doc *value, struct muster_entry *e)
{
    const struct muster_scenario *s = l->s;
    const struct muster_doc *electorate = muster_field_value(node, "electorate");
    muster_fields_load(restart_fields, node, e, l->d);
    if (electorate && !s->has_next)
        COMPLAIN(l, electorate->key_mark,
                 "there is one electorate; give the scenario cluster: {next: [n1, n2, n4]}");
    e->restart.config = take_config(l, node);
    return read_subjects(l, node, value, e);
}

static void warn_of_restart(const struct muster_scenario *s, uint32_t entry,
                            struct muster_diagnostics *d)
{
    if (!has_before(s, entry, MUSTER_DO_CRASH) && !has_before(s, entry, MUSTER_DO_STOP))
        WARN(d, s->timeline[entry].mark, "'restart' with no crash or stop before it");
}

static uint32_t restart(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    if (e->restart.electorate > 0)
        process_electorate(w, p, (enum muster_scenario_electorate)(e->restart.electorate - 1));
    if (e->restart.config > 0)
        w->process[p].config = e->restart.config - 1;
    renew_address(w, p, e);
    w->process[p].bootstraps = e->restart.bootstrap;
    layers_clear(w, &w->process[p].layers, LAYER_BIT(NODE_DOWN));
    process_start(w, p);
    return p;
}

const struct muster_timeline_verb muster_verb_restart = {
    .field = FIELD("restart", WHO, "starts what is down, with its disk as it is"),
    .fields = restart_fields,
    .read = read_restart,
    .warn = warn_of_restart,
    .fault = MUSTER_FAULT_RESTART,
    .hits = MUSTER_HITS_DOWN,
    .act = restart,
};

/* ---- pause, resume ---- */

static uint32_t stand_still(struct muster_world *w, uint32_t p, const struct muster_entry *)
{
    process_pause(w, p);
    return p;
}

static void go_on(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    struct process *x = &w->process[p];
    if (layers_remove(w, &x->layers, e) && x->paused &&
        !layers_value(x->layers, NODE_PAUSED, false))
        process_resume(w, p);
}

const struct muster_timeline_verb muster_verb_pause = {
    .field = FIELD("pause", WHO, "pauses the process while its clocks keep running; `for` ends it"),
    .fault = MUSTER_FAULT_PAUSE,
    .hits = MUSTER_HITS_AWAKE,
    .begin = hold,
    .act = stand_still,
    .undo = go_on,
};

static uint32_t resume(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    (void)e;
    layers_clear(w, &w->process[p].layers, LAYER_BIT(NODE_PAUSED));
    process_resume(w, p);
    return p;
}

static void warn_of_resume(const struct muster_scenario *s, uint32_t entry,
                           struct muster_diagnostics *d)
{
    if (!has_before(s, entry, MUSTER_DO_PAUSE))
        WARN(d, s->timeline[entry].mark, "'resume' with no pause before it");
}

const struct muster_timeline_verb muster_verb_resume = {
    .field = FIELD("resume", WHO, "ends a pause"),
    .warn = warn_of_resume,
    .hits = MUSTER_HITS_PAUSED,
    .act = resume,
};

/* ---- slow ---- */

static const struct muster_field slow_fields[] = {
    FIELD("by", TIME,
          "the delay of every input; of a program, every thread wake-up",
          INTO(muster_entry, slow.by), .required = true, .example = "100ms"),
    {0},
};

static void update_delay(struct muster_world *w, uint32_t p)
{
    struct process *x = &w->process[p];
    x->slow = layers_value(x->layers, NODE_DELAY, 0);
    world_say(w, MUSTER_EVENT_SLOW, (uint16_t)p, x->slow, 0, 0, 0, NULL);
    if (w->outside && w->host->slow)
        w->host->slow(w->outside, p, x->slow);
    if (x->wake != MUSTER_NEVER && x->wake - x->wake_delay >= w->now) {
        x->wake = MUSTER_NEVER; /* a timer gets the delay that applies when it is due */
        process_arm(w, p);
    }
}

static uint32_t slow_down(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    struct process *x = &w->process[p];
    if (e->slow.by < x->slow)
        entry_acted(w, entry_number(w, e));
    layers_add(w, &x->layers, e, (struct setting){NODE_DELAY, e->slow.by, 0, NULL});
    update_delay(w, p);
    return p;
}

static void speed_up(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    struct process *x = &w->process[p];
    const bool applies = layers_owner(x->layers, NODE_DELAY) == entry_number(w, e);
    layers_remove(w, &x->layers, e);
    if (applies)
        update_delay(w, p);
}

const struct muster_timeline_verb muster_verb_slow = {
    .field = FIELD("slow", WHO, "every input waits; `for` ends it"),
    .fields = slow_fields,
    .fault = MUSTER_FAULT_SLOW,
    .act = slow_down,
    .undo = speed_up,
    .idle = "the process had no input meanwhile",
};

/* ---- stop ---- */

static const struct muster_field stop_fields[] = {ADDRESS_FIELD, {0}};

static uint32_t shut_down(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    if (w->process[p].stop_by != entry_number(w, e))
        entry_acted(w, w->process[p].stop_by); /* only the last request is tracked */
    w->process[p].stop_by = entry_number(w, e);
    tell_process(w, p, MUSTER_VERB_SHUTDOWN, NULL, NULL);
    return p;
}

const struct muster_timeline_verb muster_verb_stop = {
    .field = FIELD("stop", WHO, "shuts down gracefully; with `for` it restarts"),
    .fields = stop_fields,
    .fault = MUSTER_FAULT_STOP,
    .hits = MUSTER_HITS_RUNNING,
    .begin = hold,
    .act = shut_down,
    .undo = start_again,
    .idle = "the process did not shut down",
};

/* ---- twin ---- */

static uint32_t twin_breaks(const struct muster_scenario *s, const struct muster_entry *e)
{
    (void)s, (void)e;
    return MUSTER_ASSUME_UNIQUE;
}

static uint32_t start_twin(struct muster_world *w, uint32_t original, const struct muster_entry *e)
{
    uint32_t p = process_twin(w, original);
    if (original == w->entry[entry_number(w, e) - 1].found[0])
        entry_bind(w, e, p);
    if (p != MUSTER_ANY)
        process_start(w, p);
    else if (w->process_count < w->process_capacity)
        world_full(w, MUSTER_FULL_MEMORY, MUSTER_NOBODY, w->arena->size >> 20);
    else if (!w->scenario->lenient)
        world_full(w, MUSTER_FULL_TWINS, original, TWINS_MAX);
    return p;
}

static void remove_twin(struct muster_world *w, uint32_t p, const struct muster_entry *)
{
    if (p >= w->process_count)
        return; /* it could not be started */
    w->process[p].removed = true;
    if (w->process[p].running)
        process_crash(w, p, MUSTER_DISK_KEPT);
}

const struct muster_timeline_verb muster_verb_twin = {
    .field = FIELD("twin", WHO, "starts a duplicate node with the same id; `for` kills it"),
    .fault = MUSTER_FAULT_TWIN,
    .breaks = twin_breaks,
    .hits = MUSTER_HITS_RUNNING,
    .act = start_twin,
    .undo = remove_twin,
};

/* ---- name ---- */

static uint32_t read_name(struct loader *l, const struct muster_doc *node,
                          const struct muster_doc *value, struct muster_entry *e)
{
    if (!muster_field_value(node, "as"))
        COMPLAIN(l, node->mark, "'name' needs 'as', such as {at: 30s, name: leader, as: old}");
    return read_subjects(l, node, value, e);
}

static uint32_t leave_alone(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    (void)w, (void)e;
    return p;
}

const struct muster_timeline_verb muster_verb_name = {
    .field = FIELD("name", WHO, "nothing happens to it; `as` names it for other entries"),
    .read = read_name,
    .act = leave_alone,
};
