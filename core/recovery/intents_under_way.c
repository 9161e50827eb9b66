/* SPDX-License-Identifier: Apache-2.0 */
/* Which intents are under way, and what the rules are told of them. */
#include "core/recovery/action_names.h"
#include "core/recovery/intents_inside.h"

/* ---- questions ---- */

/* How many run, are prepared or wait. */
static uint32_t count_running(const struct muster_intents *intents)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        n += intents->run[i].state != MUSTER_RUN_NONE &&
             intents->run[i].state != MUSTER_RUN_VERIFYING;
    return n;
}

static bool has_free_place(const struct muster_intents *intents)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (intents->run[i].state == MUSTER_RUN_NONE)
            return true;
    return false;
}

bool muster_intents_drained(const struct muster_intents *intents)
{
    return count_running(intents) == 0 && intents->inbox.awaited_until == 0;
}

uint64_t muster_intents_runs(const struct muster_intents *intents, uint32_t action,
                             uint32_t subject)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++) {
        const struct muster_history_record *r = &intents->run[i].record;
        if (intents->run[i].state != MUSTER_RUN_NONE && r->action == action &&
            r->subject == subject)
            return r->intent;
    }
    return 0;
}

struct muster_recent_runs muster_intents_recent(const struct muster_intents *intents,
                                                muster_time now)
{
    struct muster_recent_runs recent = intents->recent;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (is_cluster(intents, &intents->run[i]))
            add_recent_run(&recent, now, &intents->run[i].record, MUSTER_RESULT_UNKNOWN);
    return recent;
}

bool muster_intents_idle(const struct muster_intents *intents)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (is_cluster(intents, &intents->run[i]) && intents->run[i].state == MUSTER_RUN_RUNNING)
            return false;
    return intents->inbox.awaited_until == 0;
}

uint64_t muster_intents_enters_safe_mode(const struct muster_intents *intents)
{
    uint32_t action = muster_action_find(intents->cfg, muster_text_bytes("enter_safe_mode"));
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++) {
        const struct muster_run *run = &intents->run[i];
        if (is_cluster(intents, run) && run->record.action == action &&
            run->state != MUSTER_RUN_VERIFYING)
            return run->record.epoch;
    }
    return 0;
}

/* ---- the rules ---- */

static void find_other_subjects(const struct muster_intents *intents, struct muster_rule_facts *f)
{
    for (const struct muster_run *run = intents->run; run < intents->run + MUSTER_RUNS_MAX; run++) {
        const struct muster_history_record *r = &run->record;
        if (run->state == MUSTER_RUN_NONE || r->action != f->action || r->subject == f->subject)
            continue;
        if (run->state == MUSTER_RUN_VERIFYING)
            f->succeeded_for_another = muster_time_max(f->succeeded_for_another, run->counted);
        else
            f->runs_for_another = true;
    }
}

static struct muster_why_not ask(const struct muster_intents *intents, const struct muster_turn *t,
                                 enum muster_moment moment, uint32_t action, uint32_t subject,
                                 uint64_t epoch)
{
    struct muster_rule_facts facts = {
        .moment = moment,
        .now = t->now,
        .cfg = intents->cfg,
        .authority = t->authority,
        .restrictions = &intents->restrictions,
        .action = action,
        .subject = subject,
        .is_for_another = subject != intents->place->index,
        .epoch = epoch,
        .cooldowns = &intents->cooldowns,
        .recent = &intents->recent,
        .breaker = intents->options.breaks ? &intents->breaker[action] : NULL,
        .limits = intents->options.limited ? &intents->limits : NULL,
        .blast = intents->options.bounded ? &intents->blast : NULL,
        .has_room =
            count_running(intents) < intents->options.concurrent_max && has_free_place(intents),
        .is_under_way = muster_intents_runs(intents, action, subject) != 0,
        .ledger_waits = t->authority->leads && intents->unstored_epoch == t->authority->epoch &&
                        t->authority->held < intents->unstored,
    };
    find_other_subjects(intents, &facts);
    return muster_rules_ask(&facts);
}

struct muster_why_not muster_intents_ask(const struct muster_intents *intents,
                                         const struct muster_turn *t, uint32_t action,
                                         uint32_t subject)
{
    return ask(intents, t, MUSTER_MOMENT_START, action, subject, t->authority->epoch);
}

const char *muster_intents_remedy(const struct muster_intents *intents, const struct muster_turn *t,
                                  uint32_t action, uint64_t result)
{
    if (result == MUSTER_RESULT_SKIPPED_COOLDOWN && (intents->assumed.actions >> action & 1))
        return "the end of the cooldown: a former leader prepared it and may have run it";
    if (result == MUSTER_RESULT_SKIPPED_BLAST_RADIUS && !intents->blast.seen)
        return "heartbeats of more members: this one has not heard enough to count the healthy";
    if (result == MUSTER_RESULT_SKIPPED_DISABLED && intents->cfg->enabled &&
        intents->cfg->action[action].enabled)
        return intents->cfg->action[action].runs_on == MUSTER_RUNS_ON_SELF
                   ? "`runs_on: leader` or `runs_on: subject` for this action"
                   : "the same `runs_on` here and at the subject";
    return muster_rules_remedy(t->authority, &intents->restrictions, result);
}

struct muster_why_not intents_ask_rules(const struct muster_intents *intents,
                                        const struct muster_turn *t,
                                        const struct muster_trigger *trigger)
{
    return muster_intents_ask(intents, t, trigger->action, trigger->subject);
}

bool intents_may_go_on(const struct muster_intents *intents, const struct muster_turn *t,
                       const struct muster_run *run, enum muster_moment moment)
{
    const struct muster_history_record *r = &run->record;
    return ask(intents, t, moment, r->action, r->subject, r->epoch).result == MUSTER_RESULT_SUCCESS;
}
