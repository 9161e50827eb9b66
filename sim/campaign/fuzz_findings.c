/* SPDX-License-Identifier: Apache-2.0 */
/* Sorts the failures of a campaign into known ones, findings and their variants.
 *
 * What counts as a variant depends on the shrunk finding. So failures pass through a queue, in the
 * order of their inputs, and the result does not depend on how long shrinking takes. */
#include "sim/campaign/fuzz.h"
#include "sim/scenario/stored/finding_key.h"

#include <assert.h>
#include <stdlib.h>

#define SAME_MAX  5  /* findings of one property that are reported … */
#define TRIED_MAX 12 /* … and findings that are shrunk for them: some shrink to the same */

#define EXTENDED_SHRINK_TIME (300 * MUSTER_SECOND) /* for all findings together */

struct failure {
    const char *scenario;
    uint64_t origin;
    const struct muster_scenario *input; /* may be null */
    struct muster_failure_key key;
    muster_fault_set faults;
    bool has_wipe; /* that may cause the symptom in a correct program, and must not hide a bug */
};

const struct muster_doc *muster_fuzz_own_entries(const struct muster_plan_frame *frame)
{
    return frame->adapts ? muster_doc_get(frame->scenario->root, "timeline") : NULL;
}

/* s: the input's scenario, which must outlive the result; null if it no longer loads. */
static struct failure describe(const struct muster_fuzz *x, uint32_t input,
                               const struct muster_scenario *s,
                               const struct muster_run_result *result)
{
    const struct muster_plan_frame *frame = &x->frames[x->frame_of[input]];
    struct failure f = {.scenario = frame->name, .input = s};
    f.origin = x->text[input] ? x->sources[input].origin
                              : muster_fuzz_frame_origin(x, x->frame_of[input]);
    if (s && x->text[input]) {
        const struct muster_finding stored = muster_finding_of(s->root);
        f.scenario = stored.scenario ? stored.scenario : s->name;
        for (uint32_t i = 0; i < x->frame_count; i++)
            if (muster_finding_comes_from(s, x->frames[i].name))
                f.scenario = x->frames[i].name;
    }
    muster_failure_key_make(s, MUSTER_FAILURE_OF(result), &f.key);
    f.key.needs_power = x->seen[input].needs_power;
    if (s)
        f.faults = muster_added_faults(s, x->text[input] ? NULL : muster_fuzz_own_entries(frame));
    f.faults &= x->seen[input].fired;
    f.has_wipe = frame->adapts && (f.faults & MUSTER_STORE_WIPES);
    return f;
}

struct muster_known_finding *muster_fuzz_find_known(const struct muster_fuzz *x,
                                                    const char *scenario, uint64_t origin,
                                                    const struct muster_failure_key *key,
                                                    const struct muster_scenario *s,
                                                    muster_fault_set added)
{
    for (uint32_t i = 0; i < x->known_count; i++) {
        struct muster_known_finding *known = &x->known[i];
        if (muster_known_excuses(known, key, s, added) &&
            muster_fuzz_known_is_of(known, scenario, origin))
            return known;
    }
    return NULL;
}

static struct muster_known_finding *find_known(const struct muster_fuzz *x, const struct failure *f)
{
    return muster_fuzz_find_known(x, f->scenario, f->origin, &f->key, f->input, f->faults);
}

static bool belongs_to(const struct muster_fuzz_finding *f, const struct failure *failure)
{
    return strcmp(f->symptom, failure->key.symptom) == 0 &&
           strcmp(f->scenario, failure->scenario) == 0 && f->origin == failure->origin &&
           f->had_wipe == failure->has_wipe &&
           (!f->known ||
            (!failure->key.needs_power && (f->faults == 0 || (f->faults & failure->faults))));
}

/* Returns x->finding_count if the failure is new. */
static uint32_t find_finding(const struct muster_fuzz *x, const struct failure *failure)
{
    uint32_t i = 0;
    while (i < x->finding_count && !belongs_to(&x->findings[i], failure))
        i++;
    return i < x->finding_count && x->findings[i].same ? x->findings[i].same - 1 : i;
}

static bool includes(muster_fault_set set, muster_fault_set part)
{
    return (part & ~set) == 0;
}

/* The variant that explains a failure with these faults. f->variant_count: a new one.
 * MUSTER_FUZZ_VARIANTS_MAX: the finding itself does, or has no space left. */
static uint32_t find_variant(const struct muster_fuzz_finding *f, muster_fault_set faults)
{
    uint32_t i = includes(faults, f->faults) ? MUSTER_FUZZ_VARIANTS_MAX : 0;
    while (i < f->variant_count && !includes(faults, f->variants[i].faults))
        i++;
    return i;
}

struct muster_known_finding *muster_fuzz_known_for(const struct muster_fuzz *x, uint32_t input,
                                                   const struct muster_scenario *s,
                                                   const struct muster_run_result *result)
{
    if (x->known_count == 0 || !muster_run_result_fails(result))
        return NULL;
    const struct failure failure = describe(x, input, s, result);
    return find_known(x, &failure);
}

bool muster_fuzz_is_new(const struct muster_fuzz *x, uint32_t input,
                        const struct muster_scenario *s, const struct muster_run_result *result)
{
    const struct failure failure = describe(x, input, s, result);
    return find_finding(x, &failure) == x->finding_count && !find_known(x, &failure);
}

bool muster_fuzz_is_duplicate(const struct muster_fuzz *x, uint32_t input,
                              const struct muster_scenario *s,
                              const struct muster_run_result *result)
{
    const struct failure failure = describe(x, input, s, result);
    const uint32_t i = find_finding(x, &failure);
    if (x->target)
        return !muster_failure_resembles(&x->target->key, &failure.key);
    if (i == x->finding_count)
        return find_known(x, &failure);
    for (const struct muster_fuzz_failure *earlier = x->queue; earlier; earlier = earlier->next)
        if (earlier->finding == i && includes(failure.faults, earlier->faults))
            return true;
    const uint32_t variant = find_variant(&x->findings[i], failure.faults);
    return variant < x->findings[i].variant_count || variant == MUSTER_FUZZ_VARIANTS_MAX;
}

static struct muster_fuzz_failure *enqueue(struct muster_fuzz *x, uint32_t input, uint32_t finding,
                                           muster_fault_set faults)
{
    struct muster_fuzz_failure **end = &x->queue;
    for (; *end; end = &(*end)->next) {
        if ((*end)->count > 0 && (*end)->finding == finding && (*end)->faults == faults) {
            (*end)->count++;
            return *end;
        }
    }
    struct muster_fuzz_failure *failure = *end = muster_memory_need(sizeof *failure);
    failure->next = NULL;
    failure->finding = finding;
    failure->frame = x->frame_of[input];
    failure->faults = faults;
    failure->count = finding < x->finding_count;
    failure->text = x->text[input];
    failure->cpu = x->seen[input].cpu;
    failure->source = x->sources[input];
    failure->result = x->results[input];
    muster_plan_copy(&failure->plan, &x->plans[input]);
    x->text[input] = NULL;
    /* Workers that know of it save the second run of a duplicate. */
    x->generation += x->queued++ > 0 && x->frames[failure->frame].real_programs;
    return failure;
}

static void add_finding(struct muster_fuzz *x, uint32_t input, const struct failure *failure)
{
    const struct muster_run_result *result = &x->results[input];
    if (x->finding_count == MUSTER_FUZZ_FINDINGS_MAX) {
        x->code = muster_more_severe(x->code, result->code);
        return;
    }
    if (x->finding_count == MUSTER_FUZZ_FINDINGS_MAX - 1)
        x->say("the limit of %d findings is reached; further failures are only counted",
               MUSTER_FUZZ_FINDINGS_MAX);
    struct muster_fuzz_finding *f = &x->findings[x->finding_count];
    *f = (struct muster_fuzz_finding){.count = 1,
                                      .origin = failure->origin,
                                      .code = result->code,
                                      .cause = result->cause,
                                      .faults = failure->faults,
                                      .had_wipe = failure->has_wipe,
                                      .needs_power = failure->key.needs_power,
                                      .frame = x->frame_of[input],
                                      .runs_needed = x->turns[x->frame_of[input]].runs,
                                      .seed = muster_plan_first_seed(&x->plans[input]),
                                      .pattern = x->plans[input].pattern};
    const struct muster_fuzz_failure *first = enqueue(x, input, x->finding_count, failure->faults);
    x->shrinking_cpu += first->cpu; /* confirming it counts towards the same share */
    x->shrinking_took += first->cpu;
    x->finding_count++;
    x->ways++;
    snprintf(f->scenario, sizeof f->scenario, "%s", failure->scenario);
    memcpy(f->symptom, failure->key.symptom, sizeof f->symptom);
    memcpy(f->message, result->text, sizeof f->message);
    memcpy(f->identity, result->identity, sizeof f->identity);
    f->evidence = result->evidence;
    memcpy(f->difference, result->difference, sizeof f->difference);
    memcpy(f->property, result->property, sizeof f->property);
    const int error = muster_fuzz_save_draft(x, first, f);
    x->code = muster_more_severe(x->code, error);
    if (error)
        muster_fuzz_keep_input(x, input, f);
    uint32_t alike = 0;
    for (const struct muster_fuzz_finding *other = x->findings; other < f; other++)
        alike += strcmp(other->property, f->property) == 0;
    if (x->announce && f->path[0] && alike < SAME_MAX)
        x->announce(x, f);
}

static void count_failure(struct muster_fuzz *x, uint32_t input, const struct failure *failure)
{
    const uint32_t i = find_finding(x, failure);
    struct muster_known_finding *known = find_known(x, failure);
    if (!known && i < x->finding_count)
        known = x->findings[i].known;
    if (known) {
        known->count++;
        return;
    }
    x->failed++;
    x->turns[x->frame_of[input]].failed++;
    if (i < x->finding_count)
        (void)enqueue(x, input, i,
                      x->seen[input].shortcuts & MUSTER_GIVES_UP_EARLY ? MUSTER_FAULT_SET_ALL
                                                                       : failure->faults);
    else
        add_finding(x, input, failure);
}

uint32_t muster_fuzz_add_failure(struct muster_fuzz *x, uint32_t input)
{
    static char room[MUSTER_PLAN_TEXT_MAX];
    struct muster_diagnostics unheard = {0};
    const struct muster_run_result *result = &x->results[input];
    const char *text = muster_fuzz_text_of(x, input, room);
    struct muster_scenario *s = muster_scenario_of_text("plan.yaml", text, x->registry, &unheard);
    const struct failure failure = describe(x, input, s, result);
    if (!x->target) {
        count_failure(x, input, &failure);
    } else if (!muster_failure_resembles(&x->target->key, &failure.key) &&
               result->code != MUSTER_REPORT_INTERNAL) {
        x->target->others++;
    } else if (result->code != MUSTER_REPORT_INTERNAL && !x->target->aims_at_files && s &&
               muster_aims_at_files(s)) {
        x->target->deeper++;
    } else if (x->failed++ == 0) {
        x->target->text = memcpy(muster_memory_need(strlen(text) + 1), text, strlen(text) + 1);
        x->target->result = *result;
    }
    muster_scenario_free(s);
    return muster_fuzz_symptom_hash(failure.key.symptom);
}

/* ---- leaving the queue ---- */

static void dequeue(struct muster_fuzz *x)
{
    struct muster_fuzz_failure *first = x->queue;
    x->queue = first->next;
    x->queued--;
    free(first->text);
    free(first);
}

/* True if one more finding of a property should be shrunk and written. */
static bool is_wanted(const struct muster_fuzz *x, const char *property)
{
    uint32_t written = 0, tried = 0;
    for (uint32_t i = 0; i < x->settled; i++) {
        if (strcmp(x->findings[i].property, property) != 0)
            continue;
        written += x->findings[i].path[0] != 0;
        tried += x->findings[i].tried && !x->findings[i].known;
    }
    return written < SAME_MAX && tried < TRIED_MAX;
}

/* A shared time limit starts with the first finding. */
static bool claim_shrink_time(struct muster_fuzz *x)
{
    if (!muster_fuzz_is_extended(x) || !x->request.shrinks || x->request.shrink_time > 0)
        return true;
    if (x->shrinks_until == 0)
        x->shrinks_until = muster_runner_now() + EXTENDED_SHRINK_TIME;
    return muster_runner_now() < x->shrinks_until;
}

static void excuse(struct muster_fuzz *x, const struct muster_fuzz_finding *f, uint64_t count)
{
    f->known->count += count;
    x->failed -= count;
    x->turns[f->frame].failed -= count;
}

static void add_to_finding(struct muster_fuzz *x, struct muster_fuzz_finding *f)
{
    const struct muster_fuzz_failure *failure = x->queue;
    const uint32_t i = find_variant(f, failure->faults);
    f->count += failure->count;
    if (i == MUSTER_FUZZ_VARIANTS_MAX)
        return;
    if (i == f->variant_count) {
        f->variants[f->variant_count++] = (struct muster_fuzz_variant){.faults = failure->faults};
        x->code = muster_more_severe(x->code, muster_fuzz_save_variant(x, &f->variants[i]));
        x->generation++;
    }
    f->variants[i].count += failure->count;
}

void muster_fuzz_finish_finding(struct muster_fuzz *x)
{
    assert(x->queue && x->queue->finding == x->settled);
    struct muster_fuzz_finding *f = &x->findings[x->settled++];
    if (x->is_shrinking && x->shrinker->is_done) {
        *f = x->shrinker->finding;
        x->code = muster_more_severe(x->code, x->shrinker->error);
    }
    muster_fuzz_settle_input(x, f);
    x->is_shrinking = false;
    x->generation++;
    x->ways -= f->known || f->same;
    if (f->known)
        excuse(x, f, f->count);
    else
        x->code = muster_more_severe(x->code, f->code);
    if (f->same)
        x->findings[f->same - 1].count += f->count;
    dequeue(x);
}

bool muster_fuzz_settle_findings(struct muster_fuzz *x)
{
    assert(!x->is_shrinking);
    while (x->queue) {
        struct muster_fuzz_finding *f = &x->findings[x->queue->finding];
        if (x->queue->finding == x->settled) {
            f->tried = is_wanted(x, f->property) && claim_shrink_time(x);
            if (f->tried)
                return true;
            x->code = muster_more_severe(x->code, muster_fuzz_set_aside(x, f));
            muster_fuzz_finish_finding(x);
            continue;
        }
        if (f->known)
            excuse(x, f, x->queue->count);
        else
            add_to_finding(x, f->same ? &x->findings[f->same - 1] : f);
        dequeue(x);
    }
    return false;
}
