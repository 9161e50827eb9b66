/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the findings of `--known`: one excuses failures only while it still fails itself. */
#include "sim/campaign/fuzz_known.h"

#include "sim/runner/experiment.h"

#include <string.h>

#define SEEDS_MAX 200 /* of a known finding; the shrinker lists no more */

/* An edit may have moved its assertions, in which case the known finding follows them. A finding
 * without evidence takes that of its run. A fatal signal that was saved without an identity gets
 * one, so that it excuses no other crash. */
static bool shows_again(struct muster_known_finding *known, const struct muster_scenario *s,
                        const struct muster_run_result *result)
{
    struct muster_failure_key now;
    muster_failure_key_make(s, MUSTER_FAILURE_OF(result), &now);
    const bool is_fatal =
        now.cause == MUSTER_CAUSE_CRASH || muster_evidence_signal(&result->evidence);
    const bool may_follow =
        known->key.outline ? muster_failure_has_facts(&known->key, &now) : is_fatal;
    /* Up to 0.7.0, a run went on after a restart, so another property may have reported it. */
    const int signal = muster_evidence_signal(&result->evidence);
    const bool is_old_crash = known->key.is_old && !known->key.outline && signal &&
                              strstr(known->key.words, strsignal(signal));
    if (is_old_crash || (may_follow && muster_failure_resembles(&known->key, &now)) ||
        muster_failure_gains_place(&known->key, &now) ||
        (known->key.is_old && muster_failure_is(&known->key, &now)))
        known->key = now;
    return muster_failure_is(&known->key, &now);
}

static enum muster_jobs_end rerun(struct muster_fuzz *x, struct muster_known_finding *known)
{
    struct muster_memory m = {0};
    const struct muster_scenario *s = known->scenario;
    struct muster_scenario *updated = NULL;
    /* A file that includes its scenario has the current script already. */
    const struct muster_doc *root =
        muster_doc_get(s->root, "include") ? s->root : muster_fuzz_with_current_script(x, s, &m);
    if (root != s->root)
        s = updated = muster_scenario_of_text("plan.yaml", muster_doc_yaml(root, &m), x->registry,
                                              NULL);
    if (s && s->expect_failure) { /* that would turn the failure into a pass, without its message */
        struct muster_scenario *plain = muster_memory_take(&m, sizeof *plain);
        *plain = *s;
        plain->expect_failure = NULL;
        s = plain;
    }
    const struct muster_run_result earlier = {.cause = known->key.cause, .expected_failure = true};
    struct muster_run_result result = {0};
    bool fails = false;
    const uint64_t seeds = s ? muster_time_min(s->seed_last - s->seed_first + 1, SEEDS_MAX) : 0;
    enum muster_jobs_end end = MUSTER_JOBS_DONE;
    for (uint64_t i = 0; i < seeds && !known->still_fails && end == MUSTER_JOBS_DONE; i++) {
        end = muster_run_alone(s, s->seed_first + i, &earlier, x->say, muster_fuzz_show_progress, x,
                               &result);
        fails |= result.code != MUSTER_REPORT_PASSED;
        known->still_fails = shows_again(known, s, &result);
    }
    if (known->still_fails)
        known->key.cause = result.cause; /* its file does not tell a hang from other violations */
    if (!known->still_fails && end == MUSTER_JOBS_DONE)
        x->say("the known finding '%s' %s, so it is ignored", known->path,
               !s      ? "does not load with the current script"
               : fails ? "now fails in another way"
                       : "now passes");
    muster_memory_free(&m);
    muster_scenario_free(updated);
    return end;
}

enum muster_jobs_end muster_fuzz_rerun_known(struct muster_fuzz *x)
{
    enum muster_jobs_end end = MUSTER_JOBS_DONE;
    for (uint32_t i = 0; i < x->known_count && end == MUSTER_JOBS_DONE; i++)
        end = rerun(x, &x->known[i]);
    return end;
}

static void spare_disks(const void *, struct muster_scenario *s, struct muster_memory *m)
{
    struct muster_entry *timeline = muster_memory_take(m, (s->entry_count + 1) * sizeof *timeline);
    for (uint32_t i = 0; i < s->entry_count; i++) {
        timeline[i] = s->timeline[i];
        if (timeline[i].verb == MUSTER_DO_CRASH)
            timeline[i].crash.disk = MUSTER_DISK_CACHED;
    }
    s->timeline = timeline;
}

static bool fails_with_kills(struct muster_fuzz *x, uint32_t input, const struct muster_scenario *s,
                             const char *text, const struct muster_known_finding *known)
{
    struct muster_experiment e = {s, s->seed_first, MUSTER_FOR_CONTROL,
                                  .options.change = spare_disks, .snapshot = {text, x->registry}};
    struct muster_run_result result;
    struct muster_failure_key key;
    if (x->frames[x->frame_of[input]].scenario->entry_count == 0) /* none precedes the snapshot */
        e.snapshot.at = muster_fuzz_shared_until(x, input, &(muster_dur){0});
    if (muster_experiment_run(&e, &result) != MUSTER_JOBS_DONE || !muster_run_result_fails(&result))
        return false;
    muster_failure_key_make(s, MUSTER_FAILURE_OF(&result), &key);
    return muster_failure_is(&known->key, &key);
}

bool muster_fuzz_needs_power(struct muster_fuzz *x, uint32_t input,
                             const struct muster_known_finding *known,
                             const struct muster_run_result *result)
{
    static char room[MUSTER_PLAN_TEXT_MAX];
    if (!x->frames[x->frame_of[input]].real_programs)
        return false;
    const char *text = muster_fuzz_text_of(x, input, room);
    struct muster_scenario *s = muster_scenario_of_text("plan.yaml", text, x->registry, NULL);
    x->seen[input].needs_power = true;
    const bool is_in_doubt = s && !muster_fuzz_known_for(x, input, s, result);
    x->seen[input].needs_power = false;
    const bool needs_power = is_in_doubt && !fails_with_kills(x, input, s, text, known);
    muster_scenario_free(s);
    return needs_power;
}
