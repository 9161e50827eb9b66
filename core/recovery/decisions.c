/* SPDX-License-Identifier: Apache-2.0 */
/* Decisions on triggers: start the action, or record the rule that stops it. */
#include "core/notes.h"
#include "core/recovery/intents_inside.h"

/* The text of ACTION_SKIPPED: "safe_mode for n2 (3 failed components): cleared by the end of the
 * cooldown". */
static void note_skipped(const struct muster_intents *intents, const struct muster_turn *t,
                         const struct muster_trigger *trigger,
                         const struct muster_history_record *record)
{
    char room[INTENT_NOTE_MAX + MUSTER_NODE_NAME_MAX];
    bool known = trigger->action < intents->cfg->action_count;
    struct muster_text text = muster_text_in(room, sizeof room);
    muster_text_add(&text, known ? intents->cfg->action[trigger->action].name : "unknown action");
    muster_text_add(&text, " for ");
    muster_text_add(&text, intents->place->names[record->subject]);
    muster_text_add(&text, " (");
    muster_history_reason(&text, record);
    muster_text_add(&text, "): cleared by ");
    muster_text_add(&text, trigger->remedy ? trigger->remedy
                                           : muster_intents_remedy(intents, t, trigger->action,
                                                                   record->result));
    muster_put_note_text(t->out, MUSTER_NOTE_ACTION_SKIPPED, room, record->result, trigger->action,
                         record->ended, trigger->subject);
}

static void record_skipped(struct muster_intents *intents, struct muster_turn *t,
                           const struct muster_trigger *trigger, const struct muster_why_not *why)
{
    struct muster_history_record record;
    intents_record(&record, trigger, t->now);
    record.result = (uint8_t)why->result;
    record.ended = why->until;
    note_skipped(intents, t, trigger, &record);
    muster_history_add(&intents->history, &record);
    if (trigger->action < intents->cfg->action_count)
        intents->latest[trigger->action] = *why;
}

/* Count what stopped a trigger, and record it unless that was already recorded as `block`. */
static void skip(struct muster_intents *intents, struct muster_turn *t,
                 const struct muster_trigger *trigger, const struct muster_why_not *why,
                 struct muster_why_not *block)
{
    intents->counts[why->result]++;
    if ((block->result == why->result && block->until == why->until) || t->notes_left == 0)
        return;
    t->notes_left--;
    *block = *why;
    record_skipped(intents, t, trigger, why);
}

enum muster_result muster_intents_consider(struct muster_intents *intents, struct muster_turn *t,
                                           const struct muster_trigger *trigger,
                                           struct muster_why_not *block)
{
    if (!trigger->is_true) { /* asked first: a fault that goes while its action runs is over, too */
        muster_why_not_clear(block);
        return MUSTER_RESULT_SUCCESS;
    }
    if (muster_intents_runs(intents, trigger->action, trigger->subject) != 0)
        return MUSTER_RESULT_SUCCESS;
    struct muster_why_not why = intents_ask_rules(intents, t, trigger);
    if (why.result == MUSTER_RESULT_SUCCESS) {
        muster_why_not_clear(block);
        intents_start(intents, t, trigger);
    } else {
        skip(intents, t, trigger, &why, block);
    }
    return (enum muster_result)why.result;
}

enum muster_result muster_intents_consider_manual(struct muster_intents *intents,
                                                  struct muster_turn *t,
                                                  const struct muster_trigger *trigger)
{
    struct muster_why_not why = {0, MUSTER_RESULT_CONDITION_NOT_MET, trigger->subject};
    if (trigger->action < intents->cfg->action_count && !trigger->remedy)
        why = intents_ask_rules(intents, t, trigger);
    if (why.result == MUSTER_RESULT_SUCCESS) {
        intents_start(intents, t, trigger);
    } else {
        intents->counts[why.result]++;
        record_skipped(intents, t, trigger, &why);
    }
    return (enum muster_result)why.result;
}

void muster_intents_refuse(struct muster_intents *intents, struct muster_turn *t,
                           const struct muster_trigger *trigger, enum muster_result result,
                           struct muster_why_not *block)
{
    skip(intents, t, trigger, &(struct muster_why_not){0, result, trigger->subject}, block);
}
