/* SPDX-License-Identifier: Apache-2.0 */
/* The enhanced orchestrator and its orders: see apply_orders.h. */
#include "core/anomalies/apply_orders.h"

#include "core/base/crc32c.h"
#include "core/notes.h"
#include "core/orders/orders_text.h"
#include "core/recovery/action_names.h"

#define SAFE_MODE "SAFE_MODE"
#define ENTER     "enter_safe_mode"
#define BLOCKS    "blocks"

/* ---- phases by name ---- */

static uint32_t find_phase(const struct muster_enhanced_recovery *e, const char *name)
{
    return muster_phase_find(&e->cfg->phases, muster_text_bytes(name));
}

static const char *name_of(const struct muster_enhanced_recovery *e, uint32_t phase)
{
    return e->cfg->phases.phase[phase].name;
}

uint32_t orders_main_phase(const struct muster_phase_config *phases, struct muster_bytes names)
{
    uint32_t main = MUSTER_NAME_NONE;
    for (struct muster_bytes name; (name = muster_text_token(&names)).size > 0;) {
        const uint32_t i = muster_phase_find(phases, name);
        if (i != MUSTER_NAME_NONE && muster_text_equal(name, SAFE_MODE))
            return i;
        if (i != MUSTER_NAME_NONE && (main == MUSTER_NAME_NONE || i > main))
            main = i;
    }
    return main;
}

/* The phase, and those whose restrictions also apply; a bit each. */
static uint32_t phases_in_force(const struct muster_enhanced_recovery *e)
{
    return e->phases | UINT32_C(1) << e->phase.current;
}

/* ---- applying orders ---- */

/* Tell the rules of recovery what is forbidden. from: the phase before. */
static void restrict_actions(struct muster_enhanced_recovery *e, uint32_t from)
{
    struct muster_restrictions *r = &e->base.intents.restrictions;
    const bool dry_run = e->dry_run_by_config || e->dry_run_by_orders;
    uint32_t forbidden = 0;
    for (uint32_t i = 0; i < e->cfg->phases.phase_count; i++)
        if (phases_in_force(e) >> i & 1)
            forbidden |= e->cfg->restricted[i] | (uint32_t)e->cfg->phases.phase[i].forbidden;
    e->changes += e->phase.current != from || forbidden != r->forbidden || dry_run != r->dry_run;
    r->forbidden = forbidden;
    r->dry_run = dry_run;
}

static void apply(struct muster_enhanced_recovery *e)
{
    const struct muster_orders *o = e->orders;
    struct muster_bytes names = muster_text_bytes(o->of[MUSTER_ORDER_PHASE].values), name;
    const uint32_t from = e->phase.current, main = orders_main_phase(&e->cfg->phases, names);
    e->phase.current = main != MUSTER_NAME_NONE ? main : from;
    e->phases = 0;
    e->lacked_phases = 0;
    while ((name = muster_text_token(&names)).size > 0) {
        const uint32_t i = muster_phase_find(&e->cfg->phases, name);
        if (i != MUSTER_NAME_NONE)
            e->phases |= UINT32_C(1) << i;
        else
            e->lacked_phases = (e->lacked_phases + muster_fingerprint(name)) | 1;
    }
    e->dry_run_by_orders = muster_dry_run_is_on(o->of[MUSTER_ORDER_DRY_RUN].values) ||
                           e->lacked_phases != 0 || o->is_lost;
    e->base.intents.restrictions.none_given =
        !e->dry_run_ordered && !muster_orders_is_open(o, MUSTER_ORDER_DRY_RUN);
    restrict_actions(e, from);
}

void orders_init(struct muster_enhanced_recovery *e)
{
    e->dry_run_by_config = e->cfg->dry_run;
    e->base.intents.restrictions.unread = e->base.intents.restrictions.none_given = true;
    restrict_actions(e, e->phase.current);
}

void orders_adapt(struct muster_enhanced_recovery *e, bool dry_run_before)
{
    if (e->cfg->dry_run != dry_run_before)
        e->dry_run_by_config = e->cfg->dry_run;
    restrict_actions(e, e->phase.current);
}

/* ---- notes ---- */

/* The main phase, and " besides=LAUNCH" for each other one, also those that the config lacks. */
static void note_phase(const struct muster_enhanced_recovery *e, uint32_t from,
                       struct muster_effects *out)
{
    char room[MUSTER_ORDER_PHASES_ROOM + 9 * MUSTER_ORDER_VALUES_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    struct muster_bytes names = muster_text_bytes(e->orders->of[MUSTER_ORDER_PHASE].values), name;
    const char *main = e->phases != 0 ? name_of(e, e->phase.current) : "";
    muster_text_add(&t, main);
    while ((name = muster_text_token(&names)).size > 0) {
        if (muster_text_equal(name, main))
            continue;
        muster_text_add(&t, t.length > 0 ? " besides=" : "");
        muster_text_add_bytes(&t, name);
    }
    muster_put_note_text(out, MUSTER_NOTE_PHASE, room, e->phase.current, from);
}

/* epoch and verb: for the notes that have them. */
static void note_orders(const struct muster_enhanced_recovery *e, enum muster_note which,
                        uint64_t epoch, uint64_t verb, struct muster_effects *out)
{
    const bool is_given = e->phases != 0;
    muster_put_note_text(out, which, is_given ? name_of(e, e->phase.current) : NULL,
                         e->dry_run_by_orders, is_given ? e->phase.current : MUSTER_PHASES_MAX,
                         epoch, verb);
}

/* Apply the orders, and note what that changes. commanded: the kind that is noted in any case. */
static void apply_and_note(struct muster_enhanced_recovery *e, enum muster_order_kind commanded,
                           struct muster_effects *out)
{
    const uint32_t from = e->phase.current, before = phases_in_force(e), ordered = e->phases;
    const uint64_t lacked = e->lacked_phases;
    const bool was_dry = e->base.intents.restrictions.dry_run;
    const bool was_ordered_dry = e->dry_run_by_orders;
    apply(e);
    const bool is_dry = e->base.intents.restrictions.dry_run;
    const bool has_moved = phases_in_force(e) != before || e->lacked_phases != lacked ||
                           (lacked != 0 && e->phases != ordered);
    if (e->lacked_phases != lacked && e->lacked_phases != 0)
        muster_put_note_text(out, MUSTER_NOTE_ORDERS_LOST,
                             e->orders->of[MUSTER_ORDER_PHASE].values + 1, true, MUSTER_PHASES_MAX);
    if (is_dry != was_dry || commanded == MUSTER_ORDER_DRY_RUN)
        muster_put_note(out, MUSTER_NOTE_DRY_RUN, is_dry);
    if (has_moved || commanded == MUSTER_ORDER_PHASE)
        note_phase(e, from, out);
    if (has_moved || e->dry_run_by_orders != was_ordered_dry || commanded != MUSTER_ORDER_KINDS)
        e->is_unkept = e->orders->kept != e->orders->edits;
}

static void note_confirmed(struct muster_enhanced_recovery *e, const struct muster_turn *t)
{
    static const uint64_t verbs[MUSTER_ORDER_KINDS] = {
        [MUSTER_ORDER_PHASE] = MUSTER_VERB_PHASE,
        [MUSTER_ORDER_DRY_RUN] = MUSTER_VERB_DRY_RUN,
        [MUSTER_ORDER_STORM] = MUSTER_VERB_ACKNOWLEDGE};
    struct muster_orders *o = e->orders;
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++) {
        const bool is_command =
            kind != MUSTER_ORDER_STORM || strcmp(o->own[kind].value, BLOCKS) != 0;
        if ((o->confirmed >> kind & 1) && verbs[kind] != 0 && is_command)
            note_orders(e, MUSTER_NOTE_ORDERS_HELD, t->authority->epoch, verbs[kind], t->out);
    }
    o->confirmed = 0;
}

/* ---- storms ---- */

/* Whether the order acknowledges a storm in which no more members are healthy than now. */
static bool is_acknowledged(const struct muster_enhanced_recovery *e)
{
    struct muster_bytes counts = muster_text_bytes(e->orders->of[MUSTER_ORDER_STORM].values);
    uint64_t count;
    while (counts.size > 0)
        if (!muster_text_take_u64(&counts, e->base.intents.blast.healthy, &count))
            return false;
    return true;
}

static void note_acknowledged(struct muster_enhanced_recovery *e, struct muster_effects *out)
{
    const struct muster_blast *b = &e->base.intents.blast;
    e->base.intents.news = true;
    e->has_ordered_block = false;
    muster_put_note_text(out, MUSTER_NOTE_STORM, "acknowledged", b->storm, b->healthy,
                         muster_blast_needed(b));
}

static void follow_storm(struct muster_enhanced_recovery *e, struct muster_turn *t)
{
    struct muster_blast *b = &e->base.intents.blast;
    const bool blocks = b->storm == MUSTER_STORM_ON || b->storm == MUSTER_STORM_OVER;
    if (blocks && !e->has_ordered_block)
        muster_orders_give(e->orders, MUSTER_ORDER_STORM, BLOCKS, t->now);
    e->has_ordered_block = blocks;
    if (!blocks || !is_acknowledged(e) || !muster_blast_acknowledge(b))
        return;
    e->was_relieved = true;
    note_acknowledged(e, t->out);
}

void orders_acknowledge(struct muster_enhanced_recovery *e, struct muster_turn *t)
{
    struct muster_blast *b = &e->base.intents.blast;
    char count[24];
    struct muster_text text = muster_text_in(count, sizeof count);
    if (!e->cfg->intents.bounded || !(muster_blast_acknowledge(b) || e->was_relieved))
        return;
    e->was_relieved = false;
    muster_text_add_u64(&text, b->healthy);
    muster_orders_give(t->authority->orders, MUSTER_ORDER_STORM, count, t->now);
    note_acknowledged(e, t->out);
}

/* ---- after each input ---- */

void orders_follow(struct muster_enhanced_recovery *e, struct muster_turn *t)
{
    struct muster_orders *o = e->orders = t->authority->orders;
    const uint64_t mark = o->edits << 1 | o->is_lost;
    if (mark != e->orders_mark) {
        e->orders_mark = mark;
        e->base.intents.news = true;
        apply_and_note(e, MUSTER_ORDER_KINDS, t->out);
    }
    if (!orders_are_read(e) && o->is_read && !o->is_awaited) {
        e->base.intents.restrictions.unread = false;
        e->base.next_poll = muster_time_max(e->base.next_poll, t->now); /* the first cycle */
    }
    if (e->is_unkept && o->kept == o->edits)
        note_orders(e, MUSTER_NOTE_ORDERS_KEPT, 0, 0, t->out);
    e->is_unkept &= o->kept != o->edits;
    if (o->confirmed != 0)
        note_confirmed(e, t);
    if (e->cfg->intents.bounded)
        follow_storm(e, t);
}

/* ---- commands ---- */

/* Whether the phase `to` may follow the present one. If several are in force, it may follow any of
 * them, or be one of them. */
static bool may_enter(const struct muster_enhanced_recovery *e, uint32_t to)
{
    bool may = false;
    for (uint32_t i = 0; to != MUSTER_NAME_NONE && i < e->cfg->phases.phase_count; i++)
        may = may || ((phases_in_force(e) >> i & 1) != 0 &&
                      (i == to || muster_phase_may_follow(&e->cfg->phases, i, to)));
    return may;
}

void orders_enter_phase(struct muster_enhanced_recovery *e, struct muster_turn *t,
                        struct muster_bytes name)
{
    char text[MUSTER_NAME_MAX + 1];
    const uint32_t from = e->phase.current, to = muster_phase_find(&e->cfg->phases, name);
    const bool is_present = to == from && phases_in_force(e) == 1U << to && e->lacked_phases == 0;
    struct muster_text shown = muster_text_in(text, sizeof text);
    muster_text_add_bytes(&shown, name);
    if (!may_enter(e, to) || is_present)
        muster_put_note_text(t->out, MUSTER_NOTE_PHASE_REFUSED, text,
                             to == MUSTER_NAME_NONE ? MUSTER_PHASES_MAX : to, from);
    if (!may_enter(e, to))
        return;
    muster_orders_give(e->orders = t->authority->orders, MUSTER_ORDER_PHASE, text, t->now);
    apply_and_note(e, is_present ? MUSTER_ORDER_KINDS : MUSTER_ORDER_PHASE, t->out);
}

void orders_follow_action(struct muster_enhanced_recovery *e, struct muster_turn *t,
                          const char *action, uint64_t result)
{
    struct muster_orders *o = e->orders = t->authority->orders;
    const bool is_unknown = result >= MUSTER_RESULT_UNKNOWN;
    if ((result != MUSTER_RESULT_SUCCESS && !is_unknown) ||
        strcmp(action, ENTER) != 0 || find_phase(e, SAFE_MODE) == MUSTER_NAME_NONE)
        return;
    if (is_unknown && !o->of[MUSTER_ORDER_PHASE].values[0])
        muster_orders_give_besides(o, MUSTER_ORDER_PHASE, name_of(e, e->phase.current));
    if (is_unknown)
        muster_orders_give_besides(o, MUSTER_ORDER_PHASE, SAFE_MODE);
    else
        muster_orders_give(o, MUSTER_ORDER_PHASE, SAFE_MODE, t->now);
    apply_and_note(e, MUSTER_ORDER_PHASE, t->out);
}

void orders_set_dry_run(struct muster_enhanced_recovery *e, struct muster_turn *t,
                        struct muster_bytes text)
{
    char value[MUSTER_NAME_MAX + 1];
    struct muster_text shown = muster_text_in(value, sizeof value);
    muster_text_add_bytes(&shown, text);
    if (!muster_text_equal(text, "on") && !muster_text_equal(text, "off")) {
        muster_put_note_text(t->out, MUSTER_NOTE_DRY_RUN_REFUSED, value,
                             e->base.intents.restrictions.dry_run);
        return;
    }
    muster_orders_give(e->orders = t->authority->orders, MUSTER_ORDER_DRY_RUN, value, t->now);
    muster_orders_found(e->orders);
    e->dry_run_by_config = false;
    e->dry_run_ordered = true;
    apply_and_note(e, MUSTER_ORDER_DRY_RUN, t->out);
}

/* ---- the ledger ---- */

/* A ledger has room only for the phases of the config. */
void orders_to_ledger(const struct muster_enhanced_recovery *e, struct muster_text *t)
{
    if (!e->orders)
        return;
    const struct muster_standing_order *dry_run = &e->orders->of[MUSTER_ORDER_DRY_RUN];
    const uint32_t safe_mode = find_phase(e, SAFE_MODE);
    const bool is_entering =
        safe_mode != MUSTER_NAME_NONE && muster_intents_enters_safe_mode(&e->base.intents) != 0;
    const uint32_t phases = e->lacked_phases ? 0
                            : is_entering    ? phases_in_force(e) | UINT32_C(1) << safe_mode
                                             : e->phases;
    const uint64_t version = e->orders->of[MUSTER_ORDER_PHASE].version;
    struct muster_standing_order phase = {
        phases ? muster_time_max(version, MUSTER_ORDER_FIRST) : 0};
    struct muster_text names = muster_text_in(phase.values, sizeof phase.values);
    for (uint32_t i = 0; i < e->cfg->phases.phase_count; i++) {
        muster_text_add(&names, phases >> i & 1 ? " " : "");
        muster_text_add(&names, phases >> i & 1 ? name_of(e, i) : "");
    }
    if (phases == 0 && !dry_run->values[0])
        return;
    muster_orders_write_short(dry_run, &phase, t);
    muster_text_add(t, " ");
}

void orders_from_ledger(struct muster_enhanced_recovery *e, struct muster_turn *t,
                        struct muster_bytes text, muster_dur passed)
{
    struct muster_written_order inherited[MUSTER_ORDER_KINDS] = {{0}};
    const bool is_readable = muster_orders_read_short(&text, inherited);
    muster_intents_inherit(&e->base.intents, t, text, passed);
    if (!is_readable || t->authority->corrects)
        return;
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++)
        muster_orders_join(t->authority->orders, kind, inherited[kind].version,
                           inherited[kind].values);
    const uint32_t action = muster_action_find(e->base.cfg, muster_text_bytes(ENTER));
    const uint32_t main = orders_main_phase(&e->cfg->phases, inherited[MUSTER_ORDER_PHASE].values);
    if (action != MUSTER_ACTIONS_MAX && (e->base.intents.assumed.actions >> action & 1) &&
        main == find_phase(e, SAFE_MODE))
        orders_follow_action(e, t, ENTER, MUSTER_RESULT_UNKNOWN);
    orders_follow(e, t);
}

/* ---- for people ---- */

void orders_describe(const struct muster_enhanced_recovery *e, struct muster_text *t)
{
    muster_text_add(t, " phase=");
    muster_text_add(t, name_of(e, e->phase.current));
    for (uint32_t i = 0; i < e->cfg->phases.phase_count; i++) {
        if (i == e->phase.current || (e->phases >> i & 1) == 0)
            continue;
        muster_text_add(t, " besides=");
        muster_text_add(t, name_of(e, i));
    }
    muster_text_add(t, e->base.intents.restrictions.dry_run ? " dry_run=on" : " dry_run=off");
}
