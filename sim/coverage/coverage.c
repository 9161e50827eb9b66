/* SPDX-License-Identifier: Apache-2.0 */
/* Coverage: the numbers and names of cells, and the observer that finds the cells of a run. */
#include "sim/coverage/coverage.h"

#include "sim/judge/all_runs/must_reach.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define AFTER (5 * MUSTER_SECOND) /* how long a fault counts as `after` */

/* ---- names ---- */

#define X(id, name) name,
const char *const muster_coverage_moment_names[] = {MUSTER_COVERAGE_MOMENTS(X) NULL};
const char *const muster_coverage_role_names[] = {MUSTER_COVERAGE_ROLES(X) NULL};
static const char *const leader_names[] = {MUSTER_COVERAGE_LEADERS(X) NULL};
static const char *const epoch_names[] = {MUSTER_COVERAGE_EPOCHS(X) NULL};
static const char *const intents_names[] = {MUSTER_COVERAGE_ACTING(X) NULL};
#undef X

/* Numbers of rules: notes, then notes with a reason or result, then answers of targets and the
 * executor. */
enum rule {
    RULE_NOTES = 0,
    RULE_CUSTOM = MUSTER_NOTE_COUNT,
    RULE_CUSTOMS = 48,
    RULE_LOST = RULE_CUSTOM + RULE_CUSTOMS,
    RULE_ENDED = RULE_LOST + MUSTER_LOST_COUNT,
    RULE_SKIPPED = RULE_ENDED + MUSTER_RESULT_COUNT,
    RULE_ERROR = RULE_SKIPPED + MUSTER_RESULT_COUNT,
    RULE_TARGETS = RULE_ERROR + MUSTER_REACTION_COUNT,
};
static const struct {
    uint16_t kind;
    const char *name;
} told[] = {
    {MUSTER_EVENT_TARGET_STARTED, "target_started"},
    {MUSTER_EVENT_TARGET_REFUSED, "target_refused"},
    {MUSTER_EVENT_TARGET_REPEATED, "target_repeated"},
    {MUSTER_EVENT_TARGET_SEALED, "target_sealed"},
    {MUSTER_EVENT_EXECUTOR_DROPPED, "executor_dropped"},
    {MUSTER_EVENT_TARGET_BUSY, "target_busy"},
};
#define TOLD (sizeof told / sizeof told[0])
static_assert(RULE_TARGETS + TOLD <= MUSTER_COVERED_RULES, "rules fit");

/* clang-format off */
static const char *const rule_names[MUSTER_COVERED_RULES] = {
#define X(id, name, integers, what) [RULE_NOTES + MUSTER_NOTE_##id] = #name,
    MUSTER_NOTE_TABLE(X, , )
#undef X
#define X(id, text) [RULE_LOST + MUSTER_LOST_##id] = "leader_lost:" #id,
    MUSTER_LOST(X)
#undef X
#define X(id, name) [RULE_ENDED + MUSTER_RESULT_##id] = "action_ended:" name,
    MUSTER_RESULTS(X)
#undef X
#define X(id, name) [RULE_SKIPPED + MUSTER_RESULT_##id] = "action_skipped:" name,
    MUSTER_RESULTS(X)
#undef X
#define X(id, text) [RULE_ERROR + MUSTER_REACTION_##id] = "store_error:" #id,
    MUSTER_REACTIONS(X)
#undef X
#define X(n) [RULE_CUSTOM + (n)] = "note." #n
    X(0), X(1), X(2), X(3), X(4), X(5), X(6), X(7), X(8), X(9), X(10), X(11),
    X(12), X(13), X(14), X(15), X(16), X(17), X(18), X(19), X(20), X(21), X(22), X(23),
    X(24), X(25), X(26), X(27), X(28), X(29), X(30), X(31), X(32), X(33), X(34), X(35),
    X(36), X(37), X(38), X(39), X(40), X(41), X(42), X(43), X(44), X(45), X(46), X(47),
#undef X
};
/* clang-format on */

const char *muster_coverage_rule_name(uint32_t rule)
{
    if (rule >= RULE_TARGETS && rule < RULE_TARGETS + TOLD)
        return told[rule - RULE_TARGETS].name;
    return rule < MUSTER_COVERED_RULES ? rule_names[rule] : NULL;
}

uint32_t muster_coverage_rule_by_name(const char *name)
{
    for (uint32_t i = 0; i < MUSTER_COVERED_RULES; i++) {
        const char *known = muster_coverage_rule_name(i);
        if (known && strcmp(known, name) == 0)
            return i;
    }
    return MUSTER_ANY;
}

enum muster_coverage_role muster_coverage_role_of(uint32_t state)
{
    return (enum muster_coverage_role)(state / 12);
}

void muster_coverage_state_name(uint32_t state, char *text, size_t size)
{
    assert(state < MUSTER_COVERED_STATES);
    snprintf(text, size, "%s %s %s %s", muster_coverage_role_names[state / 12],
             leader_names[state / 4 % 3], epoch_names[state / 2 % 2], intents_names[state % 2]);
}

uint32_t muster_coverage_state_by_name(const char *name)
{
    char text[64];
    for (uint32_t i = 0; i < MUSTER_COVERED_STATES; i++) {
        muster_coverage_state_name(i, text, sizeof text);
        if (strcmp(text, name) == 0)
            return i;
    }
    return MUSTER_ANY;
}

/* ---- sets ---- */

uint32_t muster_cell_index(struct muster_cell c)
{
    assert(c.fault < MUSTER_FAULT_COUNT && c.moment < MUSTER_COVERED_MOMENTS);
    assert(c.state < MUSTER_COVERED_STATES && c.rule < MUSTER_COVERED_RULES);
    return ((c.fault * MUSTER_COVERED_MOMENTS + c.moment) * MUSTER_COVERED_STATES + c.state) *
               MUSTER_COVERED_RULES +
           c.rule;
}

bool muster_coverage_has(const struct muster_coverage *c, uint32_t cell)
{
    assert(cell < MUSTER_COVERED_CELLS);
    return __atomic_load_n(&c->bits[cell / 64], __ATOMIC_RELAXED) >> cell % 64 & 1;
}

bool muster_coverage_add(struct muster_coverage *c, uint32_t cell)
{
    uint64_t bit = UINT64_C(1) << cell % 64;
    return !muster_coverage_has(c, cell) &&
           !(__atomic_fetch_or(&c->bits[cell / 64], bit, __ATOMIC_RELAXED) & bit);
}

void muster_coverage_add_tried(struct muster_coverage *c, muster_fault_set kinds)
{
    for (size_t i = 0; i < sizeof c->tried_words / sizeof *c->tried_words; i++)
        __atomic_fetch_or(&c->tried_words[i], (uint64_t)(kinds >> 64 * i), __ATOMIC_RELAXED);
}

uint32_t muster_coverage_count(const struct muster_coverage *c)
{
    uint32_t count = 0;
    for (size_t i = 0; i < sizeof c->bits / sizeof c->bits[0]; i++)
        count += (uint32_t)__builtin_popcountll(c->bits[i]);
    return count;
}

/* ---- a run ---- */

muster_fault_set muster_coverage_tried(const struct muster_arena *a,
                                       const struct muster_scenario *s)
{
    struct muster_memory memory = {0};
    uint8_t *deeds = muster_memory_take(&memory, s->entry_count + 1);
    muster_fault_set tried = 0;
    muster_world_entries(a, deeds);
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (muster_entry_took_effect(s, i, deeds[i]))
            tried |= muster_fault_only(muster_fault_of(&s->timeline[i]));
    muster_memory_free(&memory);
    return tried;
}

static uint32_t rule_of(const struct muster_record *r)
{
    if (r->kind >= MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM) {
        uint32_t custom = r->kind - MUSTER_EVENT_NOTE - MUSTER_NOTE_CUSTOM;
        return custom < RULE_CUSTOMS ? RULE_CUSTOM + custom : MUSTER_ANY;
    }
    if (r->kind < MUSTER_EVENT_NOTE) {
        for (uint32_t i = 0; i < TOLD; i++)
            if (told[i].kind == r->kind)
                return RULE_TARGETS + i;
        return MUSTER_ANY;
    }
    uint32_t note = r->kind - MUSTER_EVENT_NOTE;
    if (note == MUSTER_NOTE_LEADER_LOST && r->arg[2] < MUSTER_LOST_COUNT)
        return RULE_LOST + (uint32_t)r->arg[2];
    if (note == MUSTER_NOTE_ACTION_ENDED && r->arg[2] < MUSTER_RESULT_COUNT)
        return RULE_ENDED + (uint32_t)r->arg[2];
    if (note == MUSTER_NOTE_ACTION_SKIPPED && r->arg[0] < MUSTER_RESULT_COUNT)
        return RULE_SKIPPED + (uint32_t)r->arg[0];
    if (note == MUSTER_NOTE_STORE_ERROR && r->arg[0] < MUSTER_REACTION_COUNT)
        return RULE_ERROR + (uint32_t)r->arg[0];
    return note < MUSTER_NOTE_COUNT ? note : MUSTER_ANY;
}

/* ---- faults ---- */

static void start_fault(struct muster_coverage_watch *x, uint32_t fault)
{
    x->lasting[fault]++;
    x->active |= muster_fault_only(fault);
}

/* The fault is over. */
static void finish_fault(struct muster_coverage_watch *x, uint32_t fault, muster_time t)
{
    x->after |= muster_fault_only(fault);
    x->over[fault] = t;
}

static void end_fault(struct muster_coverage_watch *x, uint32_t fault, muster_time t)
{
    if (x->lasting[fault] > 0 && --x->lasting[fault] == 0)
        x->active &= ~muster_fault_only(fault);
    finish_fault(x, fault, t);
}

static void on_heal(struct muster_coverage_watch *x, muster_time t)
{
    for (; x->cuts[0] > 0; x->cuts[0]--)
        end_fault(x, MUSTER_FAULT_PARTITION, t);
    for (; x->cuts[1] > 0; x->cuts[1]--)
        end_fault(x, MUSTER_FAULT_PARTITION_ONE_WAY, t);
    finish_fault(x, MUSTER_FAULT_HEAL, t);
}

/* An entry without `for` was triggered. */
static void on_entry_without_for(struct muster_coverage_watch *x, const struct muster_entry *e,
                                 enum muster_fault fault, muster_time t)
{
    switch (e->verb) {
    case MUSTER_DO_CRASH:
    case MUSTER_DO_PAUSE:
        x->begun = (uint8_t)fault;
        break;
    case MUSTER_DO_PARTITION:
        x->cuts[e->partition.one_way]++;
        start_fault(x, fault);
        break;
    case MUSTER_DO_HEAL:
        on_heal(x, t);
        break;
    default:
        finish_fault(x, fault, t);
        break;
    }
}

static void on_entry(struct muster_coverage_watch *x, const struct muster_world *w,
                     const struct muster_record *r)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    x->begun = MUSTER_FAULT_NONE;
    if (r->arg[0] == s->entry_count) /* a fault of `luck` */
        return;
    const struct muster_entry *e = &s->timeline[r->arg[0]];
    enum muster_fault fault = muster_fault_of(e);
    if (r->kind == MUSTER_EVENT_ENDED) {
        end_fault(x, fault, r->time);
        return;
    }
    if (e->verb == MUSTER_DO_STOP)
        x->stays_stopped = e->lasts == 0;
    if (e->lasts > 0)
        start_fault(x, fault);
    else
        on_entry_without_for(x, e, fault, r->time);
}

/* Set the fault that keeps the process down or paused; MUSTER_FAULT_NONE: it runs again. */
static void set_holding_fault(struct muster_coverage_watch *x, const struct muster_record *r,
                              uint8_t fault)
{
    uint8_t *held = &x->process[r->process].fault;
    if (*held != MUSTER_FAULT_NONE)
        end_fault(x, *held, r->time);
    if (fault != MUSTER_FAULT_NONE)
        start_fault(x, fault);
    *held = fault;
}

static void on_process_fault(struct muster_coverage_watch *x, const struct muster_record *r)
{
    switch (r->kind) {
    case MUSTER_EVENT_CRASH:
    case MUSTER_EVENT_PAUSE:
        set_holding_fault(x, r, x->begun);
        break;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_STOPPED:
        if (x->stays_stopped)
            set_holding_fault(x, r, MUSTER_FAULT_STOP);
        break;
    case MUSTER_EVENT_RESTART:
    case MUSTER_EVENT_RESUME:
        set_holding_fault(x, r, MUSTER_FAULT_NONE);
        break;
    default:
        break;
    }
}

/* ---- the state of the protocol ---- */

static void set_role(struct muster_coverage_watch *x, uint32_t p, enum muster_coverage_role role)
{
    x->leaders -= x->process[p].role == MUSTER_ROLE_LEADER;
    x->leaders += role == MUSTER_ROLE_LEADER;
    x->process[p].role = (uint8_t)role;
}

static void raise_epoch(struct muster_coverage_watch *x, uint32_t p, uint64_t epoch)
{
    if (epoch > x->process[p].epoch)
        x->process[p].epoch = epoch;
}

static void end_actions(struct muster_coverage_watch *x, uint32_t p)
{
    x->acting -= x->process[p].actions;
    x->process[p].actions = 0;
}

/* Update the state of the protocol. */
static void update_state(struct muster_coverage_watch *x, const struct muster_record *r)
{
    uint32_t p = r->process;
    switch (r->kind) {
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_JOINED:
        set_role(x, p, MUSTER_ROLE_FOLLOWER);
        break;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_PROMISED:
        raise_epoch(x, p, r->arg[0]);
        break;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_CAMPAIGN:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_ACQUIRED:
        set_role(x, p, MUSTER_ROLE_CANDIDATE);
        break;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_ATTEMPT_RELEASED:
        set_role(x, p, MUSTER_ROLE_FOLLOWER);
        break;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED:
        set_role(x, p, MUSTER_ROLE_LEADER);
        raise_epoch(x, p, r->arg[0]);
        x->highest = r->arg[0] > x->highest ? r->arg[0] : x->highest;
        break;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_LOST:
        set_role(x, p, MUSTER_ROLE_FORMER);
        break;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_STARTED:
        x->process[p].actions++;
        x->acting++;
        break;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_ENDED:
        if (x->process[p].actions > 0) {
            x->process[p].actions--;
            x->acting--;
        }
        break;
    case MUSTER_EVENT_CRASH:
    case MUSTER_EVENT_RESTART:
        set_role(x, p, MUSTER_ROLE_NEW);
        end_actions(x, p);
        break;
    default:
        break;
    }
}

static uint32_t state_of(const struct muster_coverage_watch *x, uint32_t p)
{
    uint32_t leaders = x->leaders < 2 ? x->leaders : 2;
    bool behind = x->process[p].epoch < x->highest;
    return ((x->process[p].role * 3 + leaders) * 2 + behind) * 2 + (x->acting > 0);
}

static void add_cell(struct muster_coverage_watch *x, struct muster_cell cell)
{
    uint32_t index = muster_cell_index(cell);
    if (x->fresh && x->fresh_count == x->fresh_most)
        return; /* the cell stays new, because there is no room to report it */
    if (muster_coverage_add(x->seen, index) && x->fresh)
        x->fresh[x->fresh_count++] = index;
}

void muster_coverage_record(void *watch, const struct muster_world *w,
                            const struct muster_record *r)
{
    struct muster_coverage_watch *x = watch;
    if (r->kind == MUSTER_EVENT_FIRED || r->kind == MUSTER_EVENT_ENDED) {
        on_entry(x, w, r);
        return;
    }
    if (r->process >= MUSTER_PROCESSES_MAX || r->kind < MUSTER_EVENT_WORLD)
        return;
    struct muster_cell cell = {.rule = rule_of(r)};
    on_process_fault(x, r);
    update_state(x, r);
    if (cell.rule == MUSTER_ANY)
        return;
    cell.state = state_of(x, r->process);
    for (muster_fault_set left = x->active; left != 0; left &= left - 1) {
        cell.fault = muster_fault_first(left);
        add_cell(x, cell);
    }
    cell.moment = MUSTER_COVERED_AFTER;
    for (muster_fault_set left = x->after; left != 0; left &= left - 1) {
        cell.fault = muster_fault_first(left);
        if (r->time - x->over[cell.fault] > AFTER)
            x->after &= ~muster_fault_only(cell.fault);
        else
            add_cell(x, cell);
    }
    if (x->active | x->after)
        return;
    cell.fault = MUSTER_FAULT_NONE;
    cell.moment = MUSTER_COVERED_ACTIVE;
    add_cell(x, cell);
}
