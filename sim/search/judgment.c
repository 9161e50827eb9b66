/* SPDX-License-Identifier: Apache-2.0 */
/* See judgment.h. */
#include "sim/search/judgment.h"

#include "sim/history/workload.h"
#include "sim/runner/run_judge.h"
#include "sim/document/mentioned_variables.h"
#include "sim/shrink/symptom.h"

#include <string.h>

static bool is_excusable(const struct muster_run_result *r)
{
    return muster_evidence_is_excusable(&r->evidence, r->code == MUSTER_REPORT_UNMET);
}

static bool has_finished(int32_t code, const struct muster_evidence *e)
{
    return code == MUSTER_REPORT_VIOLATED && muster_evidence_has_finished(e);
}

bool muster_judge_may_abstain(const struct muster_input_traits *input,
                              const struct muster_run_result *result)
{
    return input->is_generated && is_excusable(result) &&
           (input->is_stretched || input->has_burst || input->has_wipe);
}

/* Whether the failure is excusable (trace/reasons.h), and the control has it too. */
static bool fails_without_faults(const struct muster_input_traits *input,
                                 const struct muster_run_result *result)
{
    static struct muster_shrink_outcome o;
    const struct muster_scenario *s = input->scenario;
    char own[MUSTER_SYMPTOM_SIZE], usual[MUSTER_SYMPTOM_SIZE];
    if (!is_excusable(result))
        return false;
    memset(&o, 0, sizeof o);
    muster_judge_control(s, input->own_entries, s->seed_first, input->arena, &o);
    if (o.code == MUSTER_RUN_PASSED)
        return false;
    /* A run ends with the first program that finishes. Which of several that is may vary. */
    if (has_finished(result->code, &result->evidence) && has_finished(o.code, &o.evidence) &&
        o.failed_at <= result->failed_at + MUSTER_SECOND)
        return true;
    /* A check may end with the same line whatever it has found. */
    if (result->evidence.reason == MUSTER_REASON_COMMAND_FAILED &&
        !muster_identity_is_whole(result->identity) && result->evidence.count != o.evidence.count)
        return false;
    muster_symptom_write(s, MUSTER_FAILURE_OF(result), own);
    muster_symptom_write(s, MUSTER_FAILURE_OF(&o), usual);
    return strcmp(own, usual) == 0;
}

/* ---- the reasons for not judging ---- */

/* A flood in a run that is overdue may be a system that never recovers. */
static bool was_inconspicuous(const struct muster_input_traits *input,
                              const struct muster_run_result *r)
{
    (void)r;
    return !input->is_under_suspicion;
}

static bool is_search_input(const struct muster_input_traits *input,
                            const struct muster_run_result *r)
{
    (void)r;
    return input->is_generated && !input->is_baseline;
}

static bool has_unasked_wipe(const struct muster_input_traits *input,
                             const struct muster_run_result *r)
{
    (void)r;
    return input->is_generated && input->has_unasked_wipe;
}

static bool fails_by_length(const struct muster_input_traits *input,
                            const struct muster_run_result *r)
{
    return input->is_generated && input->is_stretched && !input->gave_up_early &&
           fails_without_faults(input, r);
}

/* The host's control run has sent the same writes one after another, and missed some too. A list
 * may have pages, but a read of one item does not. */
static bool fails_without_burst(const struct muster_input_traits *input,
                                const struct muster_run_result *r)
{
    (void)r;
    return input->is_generated && input->has_burst &&
           !service_mentions_variable(input->scenario->workload->read, "ID");
}

static bool is_unconfirmed(const struct muster_input_traits *input,
                           const struct muster_run_result *r)
{
    return is_search_input(input, r) && r->cause == MUSTER_CAUSE_LIMIT;
}

/* The first row that applies counts. Without `applies`, the reason suffices. */
const struct muster_unjudged_kind muster_unjudged_kinds[MUSTER_UNJUDGED_KINDS] = {
    [MUSTER_UNJUDGED_COST] = {"cost", MUSTER_REASON_TOO_BUSY, NULL, "excused",
                              "gets shorter outages, because a long run was stopped"},
    /* These two may be a bug, or else a legitimate retry loop or a flaw of the test. */
    [MUSTER_UNJUDGED_FLOOD] = {"flood", MUSTER_REASON_FLOOD, was_inconspicuous, "flood"},
    [MUSTER_UNJUDGED_UNPREPARED] = {"unprepared", MUSTER_REASON_UNPREPARED, is_search_input,
                                    "unprepared"},
    [MUSTER_UNJUDGED_SIGN] = {"unconfirmed", MUSTER_REASON_LASTING_DAMAGE, is_unconfirmed,
                              "unconfirmed"},
    [MUSTER_UNJUDGED_WIPE] = {"wipe", MUSTER_REASON_LOST_ITEMS, has_unasked_wipe, "excused",
                              "loses items when Redis is wiped, which counts only if `fuzz.often` "
                              "lists that fault"},
    [MUSTER_UNJUDGED_LENGTH] = {"length", MUSTER_REASON_NONE, fails_by_length, "excused",
                                "gets shorter outages, because a long run fails without faults"},
    [MUSTER_UNJUDGED_BURST] = {"burst", MUSTER_REASON_UNUSABLE_READ, fails_without_burst,
                               "excused",
                               "gets no more bursts of requests, because as many writes fail one "
                               "after another"},
};

void muster_judge_input(const struct muster_input_traits *input, struct muster_run_result *result)
{
    result->unjudged = MUSTER_JUDGED;
    if (result->code == MUSTER_REPORT_PASSED)
        return;
    for (enum muster_unjudged i = MUSTER_JUDGED + 1; i < MUSTER_UNJUDGED_KINDS; i++) {
        const struct muster_unjudged_kind *kind = &muster_unjudged_kinds[i];
        if ((kind->reason == MUSTER_REASON_NONE || kind->reason == result->evidence.reason) &&
            (!kind->applies || kind->applies(input, result))) {
            result->unjudged = i;
            return;
        }
    }
}
