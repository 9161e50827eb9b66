/* SPDX-License-Identifier: Apache-2.0 */
/* Work within a member: see node_work.h. */
#include "core/node/node_work.h"

#include "core/node/node_jobs.h"
#include "core/node/node_rest.h"

static enum muster_work_ledger ledger_of(const struct muster_node *n, uint64_t epoch)
{
    if (!has_ledger(n) || !node_intents(n))
        return MUSTER_WORK_LEDGER_NONE;
    return n->inherited == epoch ? MUSTER_WORK_LEDGER_READY : MUSTER_WORK_LEDGER_AWAITED;
}

bool node_may_be_in_dry_run(const struct muster_node *n, const struct muster_standing *s)
{
    const struct muster_intents *intents = node_intents(n);
    if (!intents)
        return false;
    const struct muster_restrictions *r = &intents->restrictions;
    return r->dry_run || r->unread || (r->none_given && s->unfit && !s->forming);
}

static struct muster_work_turn work_turn_of(struct muster_node *n, struct muster_effects *out)
{
    const struct muster_standing *s = standing(n);
    struct muster_work_turn t = {
        .now = n->now,
        .standing = s,
        /* Assign no work before the targets know the epoch. */
        .leads = s->leads && muster_seal_is_over(&n->seal, s->epoch),
        .member = n->kind->member,
        .coordinator = n->coordinator,
        .out = out,
        .dry_run = node_may_be_in_dry_run(n, s)};
    if (t.leads)
        t.ledger = ledger_of(n, s->epoch);
    if (t.ledger == MUSTER_WORK_LEDGER_READY)
        t.periods = &node_intents(n)->periods;
    return t;
}

/* Until the orders are read, a dry run is only possible, and no reason to give. */
static void submit(struct muster_node *n, struct muster_work_turn *t, struct muster_bytes text)
{
    if (t->dry_run && node_intents(n)->restrictions.unread)
        t->dry_run = node_intents(n)->restrictions.dry_run;
    muster_work_submit(n->work, t, text);
}

void node_work_take(struct muster_node *n, const struct muster_input *in,
                    struct muster_effects *out)
{
    struct muster_work_turn t = work_turn_of(n, out);
    if (in->kind == MUSTER_IN_COMMAND)
        submit(n, &t, in->data);
    else if (in->kind == MUSTER_IN_ACTION)
        muster_work_ended(n->work, &t, in);
    else if (in->kind == MUSTER_IN_DISK)
        muster_work_disk(n->work, &t, in);
    else
        muster_work_reply(n->work, &t, in);
    if (t.periods && t.periods->news) {
        (void)wake(n);
        node_intents(n)->news = true;
    }
}

void node_work_advance(struct muster_node *n, struct muster_effects *out)
{
    struct muster_work_turn t = work_turn_of(n, out);
    muster_work_advance(n->work, &t);
    if (t.periods)
        muster_job_names_advance(&n->job_names, &n->cfg, t.periods, n->now, t.standing->epoch,
                                 t.standing->ledger_stored, out);
}

/* ---- cron jobs ---- */

const struct muster_claimed_periods *muster_node_periods(const struct muster_node *n,
                                                         muster_time now)
{
    const struct muster_standing s = n->kind->standing(n->coordinator, now);
    const bool is_ready = s.leads && ledger_of(n, s.epoch) == MUSTER_WORK_LEDGER_READY;
    return is_ready ? &node_intents(n)->periods : NULL;
}

void node_work_forget(struct muster_node *n, struct muster_bytes key, struct muster_effects *out)
{
    char room[sizeof "ffffffffffffffff"];
    struct muster_text text = muster_text_in(room, sizeof room);
    uint64_t job;
    if (!muster_node_periods(n, n->now) || muster_text_parse_hex(key, &job) != 0)
        return;
    (void)wake(n);
    const uint32_t entries = muster_periods_remove(&node_intents(n)->periods, job);
    node_intents(n)->news |= entries > 0;
    muster_text_add_bytes(&text, key);
    muster_put_note_text(out, MUSTER_NOTE_JOB_FORGOTTEN, room, entries);
}
