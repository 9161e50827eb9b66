/* SPDX-License-Identifier: Apache-2.0 */
/* The enhanced orchestrator and its standing orders: see apply_orders.h. */
#include "core/anomalies/apply_orders.h"

#include "core/anomalies/cluster_phase.h"
#include "core/notes.h"

/* ---- applying orders ---- */

/* The phase, and those whose restrictions also apply; a bit each. */
static uint32_t phases_in_force(const struct muster_enhanced_recovery *e)
{
    return e->orders.phases | UINT32_C(1) << e->phase.current;
}

/* Apply the orders: set the phase, and tell the rules of recovery what is forbidden. */
static void apply(struct muster_enhanced_recovery *e)
{
    uint32_t from = e->phase.current, forbidden = 0;
    e->phase.current = e->orders.phases != 0 ? e->orders.phase : from;
    uint32_t phases = phases_in_force(e);
    bool dry_run = e->dry_run_by_config || e->orders.dry_run;
    for (uint32_t i = 0; i < e->cfg->phases.phase_count; i++)
        if (phases >> i & 1)
            forbidden |= e->cfg->restricted[i] | (uint32_t)e->cfg->phases.phase[i].forbidden;
    if (e->phase.current != from || forbidden != e->base.intents.restrictions.forbidden ||
        dry_run != e->base.intents.restrictions.dry_run)
        e->changes++;
    e->base.intents.restrictions.forbidden = forbidden;
    e->base.intents.restrictions.dry_run = dry_run;
    e->base.intents.restrictions.none_given = !muster_orders_are_given(&e->orders);
}

void orders_init(struct muster_enhanced_recovery *e)
{
    muster_orders_init(&e->orders_file);
    e->dry_run_by_config = e->cfg->dry_run;
    e->base.intents.restrictions.unread = true;
    apply(e);
}

void orders_adapt(struct muster_enhanced_recovery *e, bool dry_run_before)
{
    if (e->cfg->dry_run != dry_run_before)
        e->dry_run_by_config = e->cfg->dry_run;
    apply(e);
}

/* " besides=LAUNCH …" */
static void add_besides(const struct muster_enhanced_recovery *e, struct muster_text *t)
{
    uint32_t besides = phases_in_force(e) & ~(UINT32_C(1) << e->phase.current);
    for (uint32_t i = 0; i < e->cfg->phases.phase_count; i++) {
        if ((besides >> i & 1) == 0)
            continue;
        muster_text_add(t, " besides=");
        muster_text_add(t, e->cfg->phases.phase[i].name);
    }
}

static void note_phase(const struct muster_enhanced_recovery *e, uint32_t from,
                       struct muster_effects *out)
{
    char room[MUSTER_PHASES_MAX * (MUSTER_NAME_MAX + 10)];
    struct muster_text text = muster_text_in(room, sizeof room);
    muster_text_add(&text, e->cfg->phases.phase[e->phase.current].name);
    add_besides(e, &text);
    muster_put_note_text(out, MUSTER_NOTE_PHASE, room, e->phase.current, from);
}

/* A note with the orders, and a third integer that belongs to the note. */
static void note_orders(const struct muster_enhanced_recovery *e, enum muster_note which,
                        uint64_t more, struct muster_effects *out)
{
    const struct muster_orders *o = &e->orders;
    bool given = o->phases != 0;
    muster_put_note_text(out, which, given ? e->cfg->phases.phase[o->phase].name : NULL, o->dry_run,
                         given ? o->phase : MUSTER_PHASES_MAX, more);
}

/* The orders have changed: write them to the disk and to the ledger. */
static void store(struct muster_enhanced_recovery *e)
{
    muster_orders_changed(&e->orders_file);
    e->orders_unsent = e->base.intents.news = true;
    e->orders_version = 0;
}

/* ---- an operator's orders ---- */

static uint64_t epoch_of(const struct muster_turn *t)
{
    return t->authority->leads ? t->authority->epoch : 0;
}

/* Whether the phase `to` may follow the present one. If several are in force, it may follow any of
 * them, or be one of them. */
static bool may_enter(const struct muster_enhanced_recovery *e, uint32_t to)
{
    uint32_t phases = phases_in_force(e);
    bool one = (phases & (phases - 1)) == 0, may = false;
    if (to == MUSTER_NAME_NONE || (one && to == e->phase.current))
        return false;
    for (uint32_t i = 0; i < e->cfg->phases.phase_count; i++)
        may = may || ((phases >> i & 1) != 0 &&
                      (i == to || muster_phase_may_follow(&e->cfg->phases, i, to)));
    return may;
}

/* Order a phase. besides: the phases whose restrictions also apply; a bit each. */
static void order_phase(struct muster_enhanced_recovery *e, uint32_t to, uint32_t besides,
                        struct muster_effects *out)
{
    const uint32_t from = e->phase.current;
    if (e->unknown_version >= e->orders.phase_version) { /* this order replaces that phase */
        muster_orders_confirm_phase(&e->orders);
        e->orders.phase_version = e->unknown_version;
    }
    muster_orders_set_phase(&e->orders, to);
    e->orders.phases |= besides;
    e->phase_ordered = true;
    apply(e);
    store(e);
    note_phase(e, from, out);
}

void orders_enter_phase(struct muster_enhanced_recovery *e, struct muster_bytes name,
                        struct muster_effects *out)
{
    char text[MUSTER_NAME_MAX + 1];
    uint32_t from = e->phase.current, to = muster_phase_find(&e->cfg->phases, name);
    if (may_enter(e, to)) {
        order_phase(e, to, 0, out);
        return;
    }
    struct muster_text shown = muster_text_in(text, sizeof text);
    muster_text_add_bytes(&shown, name);
    muster_put_note_text(out, MUSTER_NOTE_PHASE_REFUSED, text,
                         to == MUSTER_NAME_NONE ? MUSTER_PHASES_MAX : to, from);
}

void muster_phase_follow_action(struct muster_enhanced_recovery *e, const char *action,
                                uint64_t result, struct muster_effects *out)
{
    const bool is_unknown = result >= MUSTER_RESULT_UNKNOWN;
    if ((result != MUSTER_RESULT_SUCCESS && !is_unknown) || strcmp(action, "enter_safe_mode") != 0)
        return;
    const uint32_t to = orders_safe_mode_phase(e);
    if (to != MUSTER_NAME_NONE && to != e->phase.current)
        order_phase(e, to, is_unknown ? phases_in_force(e) : 0, out);
}

void orders_set_dry_run(struct muster_enhanced_recovery *e, struct muster_turn *t,
                        struct muster_bytes text)
{
    char room[MUSTER_NAME_MAX + 1];
    struct muster_text shown;
    bool on = muster_text_equal(text, "on");
    if (on || muster_text_equal(text, "off")) {
        uint64_t epoch = epoch_of(t);
        if (epoch == 0 && !on && e->orders.dry_run_given && !e->orders.dry_run)
            epoch = e->orders.dry_run_epoch; /* an end that is repeated keeps its epoch */
        muster_orders_set_dry_run(&e->orders, on, epoch);
        e->dry_run_by_config = false;
        e->dry_run_ordered = true;
        apply(e);
        store(e);
        muster_put_note(t->out, MUSTER_NOTE_DRY_RUN, on);
        return;
    }
    shown = muster_text_in(room, sizeof room);
    muster_text_add_bytes(&shown, text);
    muster_put_note_text(t->out, MUSTER_NOTE_DRY_RUN_REFUSED, room,
                         e->base.intents.restrictions.dry_run);
}

/* ---- orders from the disk or the last leader ---- */

/* Join the own orders with inherited ones, and note what that changes. */
static void join(struct muster_enhanced_recovery *e, const struct muster_orders *inherited,
                 struct muster_effects *out)
{
    uint32_t from = e->phase.current, before = phases_in_force(e);
    bool dry_run = e->base.intents.restrictions.dry_run;
    muster_orders_join(&e->orders, inherited, &e->cfg->phases);
    apply(e);
    if (e->base.intents.restrictions.dry_run != dry_run)
        muster_put_note(out, MUSTER_NOTE_DRY_RUN, !dry_run);
    if (phases_in_force(e) != before || e->phase.current != from)
        note_phase(e, from, out);
}

/* The disk may answer late, when there are inherited orders already. Those of this life are newer
 * than the disk's; those of the last leader join the disk's as they always do. */
static void join_late(struct muster_enhanced_recovery *e, struct muster_orders *found)
{
    struct muster_orders *o = &e->orders;
    found->dry_run_given = found->dry_run_given && !e->dry_run_ordered;
    if (e->phase_ordered && found->phase_version >= o->phase_version) {
        o->phase_pending = true;
        o->phase_base = found->phase_pending ? found->phase_base : found->phase_version;
        o->phase_version = muster_orders_version_after(found->phase_version);
        store(e);
    }
    found->phases = e->phase_ordered ? 0 : found->phases;
    muster_orders_join(found, o, &e->cfg->phases);
}

/* Let actions start once the disk and the cluster have been heard. */
static void begin_if_read(struct muster_enhanced_recovery *e, muster_time now)
{
    if (!orders_are_read(e))
        return;
    e->base.intents.restrictions.unread = false;
    e->base.next_poll = muster_time_max(e->base.next_poll, now); /* the first cycle is due */
}

void orders_disk_ended(struct muster_enhanced_recovery *e, const struct muster_input *in,
                       struct muster_effects *out)
{
    struct muster_orders found;
    enum muster_orders_event event =
        muster_orders_disk(&e->orders_file, &e->cfg->phases, in, &found, out);
    if (event == MUSTER_ORDERS_NOTHING)
        return;
    if (event == MUSTER_ORDERS_KEPT) {
        note_orders(e, MUSTER_NOTE_ORDERS_KEPT, 0, out);
        return;
    }
    if (event == MUSTER_ORDERS_READ)
        join_late(e, &found);
    join(e, &found, out);
    begin_if_read(e, in->now);
    e->orders_unsent = muster_orders_are_given(&e->orders);
    e->base.intents.news = e->base.intents.news || e->orders_unsent;
    if (event == MUSTER_ORDERS_LOST)
        note_orders(e, MUSTER_NOTE_ORDERS_LOST, 0, out);
}

void orders_from_ledger(struct muster_enhanced_recovery *e, struct muster_turn *t,
                        struct muster_bytes *text)
{
    struct muster_orders before = e->orders, inherited;
    if (!muster_orders_read(&inherited, &e->cfg->phases, text))
        note_orders(e, MUSTER_NOTE_ORDERS_LOST, 0, t->out);
    join(e, &inherited, t->out);
    if (!muster_orders_are_equal(&before, &e->orders))
        store(e);
}

/* ---- the phase of the other members ---- */

void muster_phase_heard(struct muster_enhanced_recovery *e, const struct muster_orders *newest,
                        struct muster_effects *out)
{
    const struct muster_orders before = e->orders;
    join(e, newest, out);
    if (!muster_orders_are_equal(&before, &e->orders))
        store(e);
}

void muster_phase_not_understood(struct muster_enhanced_recovery *e, uint64_t version,
                                 struct muster_effects *out)
{
    if (version < e->orders.phase_version || version <= e->unknown_version)
        return;
    e->unknown_version = version;
    note_orders(e, MUSTER_NOTE_ORDERS_LOST, 0, out);
    muster_phase_heard(e, &(struct muster_orders){.dry_run_given = true, .dry_run = true}, out);
}

void muster_phase_confirm(struct muster_enhanced_recovery *e)
{
    if (!e->orders.phase_pending)
        return;
    muster_orders_confirm_phase(&e->orders);
    muster_orders_changed(&e->orders_file);
}

void muster_phase_end_wait(struct muster_enhanced_recovery *e, muster_time now)
{
    if (!e->awaits_phase)
        return;
    e->awaits_phase = false;
    begin_if_read(e, now);
}

/* ---- orders for the next leader ---- */

void orders_to_ledger(const struct muster_enhanced_recovery *e, struct muster_text *t)
{
    struct muster_orders o = e->orders;
    uint32_t safe_mode = orders_safe_mode_phase(e);
    uint64_t epoch = muster_intents_enters_safe_mode(&e->base.intents);
    if (epoch != 0 && safe_mode != MUSTER_NAME_NONE && phases_in_force(e) != 1U << safe_mode) {
        muster_orders_set_phase(&o, safe_mode);
        o.phases |= phases_in_force(e);
    }
    muster_orders_write(&o, &e->cfg->phases, t);
    muster_text_add(t, muster_orders_are_given(&o) ? " " : "");
}

void orders_sent(struct muster_enhanced_recovery *e, uint64_t version)
{
    e->orders_version = e->orders_unsent ? version : e->orders_version;
    e->orders_unsent = false;
}

void orders_lost_leadership(struct muster_enhanced_recovery *e)
{
    e->orders_unsent = muster_orders_are_given(&e->orders);
    e->base.intents.news = e->base.intents.news || e->orders_unsent;
    e->orders_version = 0;
}

void orders_advance(struct muster_enhanced_recovery *e, struct muster_turn *t)
{
    const struct muster_authority *a = t->authority;
    if (a->leads && e->orders.dry_run && e->orders.dry_run_epoch == 0) {
        e->orders.dry_run_epoch = a->epoch; /* so that a later leader's operator can end it */
        store(e);
    }
    if (a->leads && !e->shares_phase)
        muster_phase_confirm(e); /* it has joined the ledger, and has no other source */
    muster_orders_advance(&e->orders_file, t->now, &e->orders, &e->cfg->phases, t->out);
    if (e->orders_version == 0 || !a->leads || a->held < e->orders_version)
        return;
    e->orders_version = 0;
    note_orders(e, MUSTER_NOTE_ORDERS_HELD, a->epoch, t->out);
}

/* ---- for people ---- */

void orders_describe(const struct muster_enhanced_recovery *e, struct muster_text *t)
{
    muster_text_add(t, " phase=");
    muster_text_add(t, e->cfg->phases.phase[e->phase.current].name);
    add_besides(e, t);
    muster_text_add(t, e->base.intents.restrictions.dry_run ? " dry_run=on" : " dry_run=off");
}
