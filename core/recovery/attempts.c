/* SPDX-License-Identifier: Apache-2.0 */
/* The attempts of an intent: each passes the circuit breaker, the next follows at once or after a
 * wait. */
#include "core/flat.h"
#include "core/recovery/intents_inside.h"

#include <assert.h>

/* The flat array of an ACTION: two names, a reason, parameters, metadata. */
#define ACTION_DATA_MAX (320 + MUSTER_NODE_NAME_MAX + MUSTER_PARAMS_MAX + MUSTER_METADATA_MAX)

/* The ACTION of the run's newest attempt. */
static void put_action(const struct muster_intents *intents, const struct muster_turn *t,
                       const struct muster_run *run)
{
    const struct muster_history_record *r = &run->record;
    const struct muster_action_config *cfg = &intents->cfg->action[r->action];
    char reason[INTENT_NOTE_MAX];
    struct muster_text text = muster_text_in(reason, sizeof reason);
    muster_history_reason(&text, r);
    uint8_t room[ACTION_DATA_MAX];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, run->metadata[0] ? 5 : run->params[0] ? 4 : 3);
    muster_flat_text(&w, MUSTER_FLAT_BULK, cfg->name);
    muster_flat_text(&w, MUSTER_FLAT_BULK, intents->place->names[r->subject]);
    muster_flat_text(&w, MUSTER_FLAT_BULK, reason);
    if (run->params[0] || run->metadata[0])
        muster_flat_text(&w, MUSTER_FLAT_BULK, run->params);
    if (run->metadata[0])
        muster_flat_text(&w, MUSTER_FLAT_BULK, run->metadata);
    assert(!w.full);
    struct muster_effect *e = muster_effects_add(t->out, MUSTER_OUT_ACTION);
    e->tag = r->intent;
    e->action.epoch = r->epoch;
    e->action.attempt = r->attempts;
    /* A local action needs no lease. But one that starts late would answer a fault of the past. */
    e->action.not_after =
        is_cluster(intents, run) ? t->authority->not_after : muster_time_add(t->now, run->timeout);
    e->action.timeout = run->timeout;
    muster_effects_data(t->out, e, room, w.used);
}

void attempt_start(struct muster_intents *intents, const struct muster_turn *t,
                   struct muster_run *run)
{
    run->state = MUSTER_RUN_RUNNING;
    run->due = MUSTER_NEVER;
    if (intents->options.breaks) {
        struct muster_breaker_answer answer =
            muster_breaker_ask(&intents->breaker[run->record.action], t->now);
        assert(answer.go); /* check_circuit has said so */
        run->ticket = answer.ticket;
        run->probe = answer.probe;
    }
    put_action(intents, t, run);
}

void attempt_ended(struct muster_intents *intents, const struct muster_turn *t,
                   struct muster_run *run, uint64_t result)
{
    bool well = result == MUSTER_RESULT_SUCCESS || result == MUSTER_RESULT_FENCED;
    if (!intents->options.breaks)
        return;
    /* A cancelled attempt tells nothing of the target. But the breaker waits for the end of its
     * probe, and a probe without a result has not ended well. */
    if (result != MUSTER_RESULT_CANCELLED || run->probe)
        (void)muster_breaker_end(&intents->breaker[run->record.action], t->now, run->ticket, well);
}

/* Only what surely did not succeed is tried again. */
bool attempt_may_follow(const struct muster_intents *intents, const struct muster_turn *t,
                        const struct muster_run *run, uint64_t result)
{
    bool failed = result == MUSTER_RESULT_FAILED || result == MUSTER_RESULT_TIMED_OUT;
    bool is_last = run->record.attempts > intents->cfg->action[run->record.action].max_retries;
    return failed && !is_last && !run->cancelled &&
           intents_may_go_on(intents, t, run, MUSTER_MOMENT_RETRY);
}

void attempt_follow(struct muster_intents *intents, const struct muster_turn *t,
                    struct muster_run *run, uint64_t result)
{
    muster_dur wait = 0;
    run->record.result = (uint8_t)result; /* of the intent, if no attempt follows after all */
    if (intents->options.backs_off) {
        bool more = muster_retry_wait(&run->retry, run->record.attempts + 1, &wait);
        assert(more); /* its max_attempts is 1 + max_retries */
        (void)more;
    }
    if (wait > 0) {
        run->state = MUSTER_RUN_WAITING;
        run->due = muster_time_add(t->now, wait);
        return;
    }
    run->record.attempts++;
    attempt_start(intents, t, run);
}
