/* SPDX-License-Identifier: Apache-2.0 */
/* Judges the survey of sim/judge/recovery/request_wait.h. Requests may also fail by design, as when stock
 * runs out, so damage violates `recovery` only if a control run without the faults has none. */
#include "sim/control.h"
#include "sim/history/workload.h"
#include "sim/world/observe/goals.h"
#include "sim/judge/hidden_failures.h"
#include "sim/judge/inquiry.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/world_inside.h"

#include <inttypes.h>
#include <stdio.h>

#define MINUTE       (60 * MUSTER_SECOND)
#define STORM_LENGTH MINUTE /* of the full load before its sample, or twice `duration` */
#define IMPATIENCE   6      /* divides that */
#define STRAYS_MAX   4      /* failures that a rate limit may by chance put into a light sample */

/* Violations where the control has failures too. Under a full load, they come in blocks. */
static const struct request_gap SMALL = {90, 4}, LARGE = {70, 4};

static void observe_survey(const struct muster_world *w, void *ret)
{
    const struct request_survey *survey = w->recovery->request_wait.survey;
    if (survey)
        memcpy(ret, survey, sizeof *survey);
}

static bool has_damage(const struct request_survey *survey, enum request_damage least,
                       enum request_damage most)
{
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++)
        if (survey->sample[i].damage >= least && survey->sample[i].damage <= most)
            return true;
    return false;
}

/* Ask for these samples of a survey. Leaves out the results, so that equal requests share a cache
 * entry. */
static const struct muster_question *order(const struct muster_inquiry *run, struct muster_question q,
                                           const struct request_survey *survey,
                                           enum request_damage least, enum request_damage most)
{
    struct request_survey *wanted = muster_memory_take(run->memory, sizeof *wanted);
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        const struct request_sample *s = &survey->sample[i];
        if (s->damage < least || s->damage > most)
            continue;
        struct request_sample *to = &wanted->sample[i];
        to->damage = s->damage;
        to->node = s->node;
        to->size = s->size;
        memcpy(to->function, s->function, sizeof to->function);
    }
    wanted->from = survey->from;
    q.data = wanted;
    q.size = sizeof *wanted;
    return muster_ask(run->questions, run->memory, &q);
}

/* Null if the other run has not got as far. */
static const struct request_survey *result_of(const struct muster_question *q)
{
    const struct request_survey *survey = q->data;
    return q->answer == MUSTER_ANSWERED && survey->is_complete ? survey : NULL;
}

/* ---- messages ---- */

static bool reads(const struct request_sample *s)
{
    return strcmp(s->function, "read") == 0;
}

static const char *name_of(const struct muster_inquiry *run, const struct request_survey *survey, uint32_t i)
{
    const size_t size = REQUEST_NAME_SIZE + 32;
    char *name = muster_memory_take(run->memory, size);
    if (i < REQUEST_COMMANDS)
        (void)snprintf(name, size, "workload command %u", i + 1);
    else if (run->scenario->workload->write)
        (void)snprintf(name, size, reads(&survey->sample[i]) ? "`read`" : "`write`");
    else
        (void)snprintf(name, size, "the '%s' operation", survey->sample[i].function);
    return name;
}

static bool is_on_one_node(const struct request_sample *s, uint32_t source)
{
    return s->damage == DAMAGE_TOTAL && s->node != MUSTER_ANY && source >= REQUEST_COMMANDS;
}

static void violate(const struct muster_inquiry *run, const struct request_survey *survey, uint32_t i,
                    const char *detail, const char *claim)
{
    const struct request_sample *s = &survey->sample[i];
    const bool names_itself = i < REQUEST_COMMANDS || run->scenario->workload->write;
    const char *error = s->error[0] || i >= REQUEST_COMMANDS
                            ? s->error
                            : run->scenario->workload->commands[i].entry.text;
    struct recovery_wait *x = run->world->recovery;
    char text[RECOVERY_TEXT_SIZE];
    if (world_looks_past(run->world, muster_recovery_property.name, i))
        return;
    if (x->is_degraded && x->request_wait.second_violation == 0)
        x->request_wait.second_violation = i;
    (void)snprintf(text, sizeof text, "waited %" PRIu64 " s after the last fault, and %s: %s%s%s",
                   survey->waited / MUSTER_SECOND, claim,
                   names_itself ? "" : name_of(run, survey, i),
                   names_itself ? "" : error[0] ? " fails: " : " fails", error);
    const struct muster_evidence *e =
        EVIDENCE(REQUESTS_FAIL, .detail = detail, .subject = s->function, .quote = error,
                 .node = is_on_one_node(s, i) ? run->scenario->names[s->node] : NULL);
    recovery_wait_defer(run->world, &muster_recovery_property, e, text);
    x->is_degraded = true;
    recovery_wait_note_busy(run->world);
}

static void report_outage(const struct muster_inquiry *run, const struct request_survey *survey, uint32_t i)
{
    const struct request_sample *s = &survey->sample[i];
    const bool is_one_node = is_on_one_node(s, i);
    char claim[128 + MUSTER_NODE_NAME_MAX];
    (void)snprintf(claim, sizeof claim, "%s%s%s",
                   i >= REQUEST_COMMANDS && run->scenario->workload->write && !reads(s)
                       ? "reads work, but no write succeeds"
                   : i >= REQUEST_COMMANDS
                       ? "an operation that succeeds without faults no longer does"
                   : s->error[0] ? "a workload command that succeeds without faults no longer does"
                                 : "a workload command that succeeds without faults no longer ends",
                   is_one_node ? " on " : "", is_one_node ? run->scenario->names[s->node] : "");
    violate(run, survey, i, "outage", claim);
}

/* How many more requests have failed than at the usual rate, in thousandths. */
static int64_t extra_failures(struct request_rate rate, struct request_rate usual)
{
    if (usual.requests == 0)
        return 0;
    return (int64_t)(1000 * rate.requests * usual.answers / usual.requests) -
           (int64_t)(1000 * rate.answers);
}

/* A server that refuses every nth request may hit one client for long, and spare the others. */
static bool have_failures_moved(const struct request_sample *s, const struct request_sample *usual)
{
    return -2 * extra_failures(s->elsewhere, usual->elsewhere) >
           extra_failures(s->rate, usual->rate);
}

/* A gap is certain if the control has no failure, and otherwise a matter of statistics. */
static void judge_gap(const struct muster_inquiry *run, const struct request_survey *survey, uint32_t i,
                      const struct request_sample *control)
{
    const struct request_sample *s = &survey->sample[i];
    const struct request_rate usual = control->rate;
    const bool is_storm = s->damage == DAMAGE_UNDER_LOAD;
    char claim[192];
    if (have_failures_moved(s, control))
        return;
    if ((!is_storm && usual.answers == usual.requests) ||
        requests_fall_short(s->rate, usual, is_storm ? LARGE : SMALL)) {
        (void)snprintf(claim, sizeof claim,
                       "the service %s: %" PRIu64 "%% of the requests succeed, against %" PRIu64
                       "%% without faults",
                       is_storm ? "recovers only when the load stops" : "stays degraded",
                       100 * s->rate.answers / s->rate.requests,
                       100 * usual.answers / usual.requests);
        violate(run, survey, i, is_storm ? "under_load" : "degraded", claim);
    }
}

/* A run that cannot finish excuses nothing. rerun: what it would have shown. */
static void report_unjudged(const struct muster_inquiry *run, const struct request_survey *survey, uint32_t i,
                            const char *rerun, const struct muster_question *q)
{
    char claim[320];
    (void)snprintf(claim, sizeof claim,
                   "requests were failing, and the run %s fails too (%.120s); to allow it, write "
                   "%s",
                   rerun, q->problem[0] ? q->problem : "it does not recover",
                   i < REQUEST_COMMANDS ? "`may_fail: true` in the command" : "`recovery: false`");
    violate(run, survey, i, "no_control", claim);
}

/* Of the notes of many runs, only that with the longest time is left. */
static void note_slowness(const struct muster_inquiry *run, const char *name, muster_dur slowness)
{
    const uint64_t minutes = slowness / MINUTE;
    for (uint64_t n = 1; n <= minutes; n++)
        muster_remark(run->world, n < minutes, "%s recovers slowly: it still failed %" PRIu64
                      " min after the last fault", name, n);
}

static void note_slow_read(const struct muster_inquiry *run)
{
    const muster_time calm = requests_last_fault_end(run->world);
    const struct request_query q = {REQUESTS_OF(REQUEST_OTHER), .from = calm};
    const struct request_tally t = requests_tally(run->world, q);
    if (run->scenario->workload->write && recovery_wait_has_had_fault(run->world) && t.streak > 0)
        note_slowness(run, "the final read", muster_time_since(t.last_failed, calm));
}

/* ---- comparisons ---- */

static void waive(const struct muster_inquiry *run, uint32_t source)
{
    struct recovery_wait *x = run->world->recovery;
    x->waivers |= WAIVER_SPENT_COMMAND;
    if (source < REQUEST_COMMANDS)
        x->majority.command[source].fails_without_faults = true;
}

/* Only a Lua model knows which of its failures are refusals, such as those of a held lock. */
static bool may_be_refused(const struct muster_inquiry *run, uint32_t source)
{
    return source >= REQUEST_COMMANDS && run->scenario->workload->model.kind == MUSTER_MODEL_LUA;
}

static bool fails_often(const struct request_sample *s)
{
    return s->damage != DAMAGE_NONE && s->rate.requests - s->rate.answers > STRAYS_MAX;
}

/* At a rate limit, a sample shows mostly when the limit's period began. Compare such sources under
 * a light load. Returns false while a question is open, as those below that return a bool do. */
static bool judge_below_limit(const struct muster_inquiry *run, const struct request_survey *survey,
                              const struct request_survey *control)
{
    struct request_survey limited = *survey;
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        const struct request_sample *s = &survey->sample[i], *usual = &control->sample[i];
        if (!usual->is_limited || s->rate.answers + usual->rate.answers == 0 ||
            may_be_refused(run, i))
            limited.sample[i].damage = DAMAGE_NONE;
    }
    if (!has_damage(&limited, DAMAGE_PARTIAL, DAMAGE_PARTIAL))
        return true;
    struct muster_question ask = {MUSTER_ASK_LIGHT_LOAD, *run->scenario};
    ask.scenario.final_count = ask.scenario.expect_count = 0;
    const struct muster_question *q = order(run, ask, &limited, DAMAGE_PARTIAL, DAMAGE_PARTIAL);
    const struct request_survey *light = q ? result_of(q) : NULL;
    bool has_failures = false;
    for (uint32_t i = 0; light && i < REQUEST_SOURCES; i++)
        has_failures |= fails_often(&light->sample[i]);
    if (has_failures) {
        ask = (struct muster_question){MUSTER_ASK_LIGHT_CONTROL,
                                       muster_without_faults(run->scenario, run->memory)};
        q = order(run, ask, &limited, DAMAGE_PARTIAL, DAMAGE_PARTIAL);
    }
    if (!q)
        return false;
    const struct request_survey *usual = result_of(q);
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        if (limited.sample[i].damage != DAMAGE_PARTIAL || q->answer == MUSTER_SKIPPED)
            continue;
        if (!usual) {
            report_unjudged(run, survey, i, "with a lighter load", q);
        } else if (fails_often(&light->sample[i]) && !usual->sample[i].has_stopped) {
            limited.sample[i] = light->sample[i];
            judge_gap(run, &limited, i, &usual->sample[i]);
        }
    }
    return true;
}

static void compare(const struct muster_inquiry *run, const struct request_survey *survey, uint32_t i,
                    const struct request_sample *control)
{
    const uint32_t late = run->world->recovery->late_command;
    if (control->has_stopped || (may_be_refused(run, i) && control->has_relapsed)) {
        waive(run, i);
        if (late > 0 && control->has_stopped)
            muster_remark(run->world, false, "the control run for %s keeps `exec` entries such as "
                                             "%s",
                          i < REQUEST_COMMANDS ? "a workload command" : name_of(run, survey, i),
                          run->scenario->timeline[late - 1].text);
    } else if (survey->sample[i].damage == DAMAGE_TOTAL) {
        report_outage(run, survey, i);
    } else if (control->is_limited) {
        if (!run->world->recovery->is_degraded)
            muster_remark(run->world, false,
                          "the share of requests that succeed is judged only roughly, because %s "
                          "also fails for long periods without faults; at a rate limit, slow down "
                          "the load",
                          name_of(run, survey, i));
    } else {
        judge_gap(run, survey, i, control);
    }
}

static bool judge_damage(const struct muster_inquiry *run, enum muster_topic topic,
                         const struct request_survey *survey)
{
    /* A run that has given up early only looks for a failure that is established. */
    const bool is_presumed =
        run->world->recovery->gave_up_early && !has_damage(survey, DAMAGE_PARTIAL, DAMAGE_PARTIAL);
    const struct muster_question skipped = {.answer = MUSTER_SKIPPED}, *q = &skipped;
    if (!is_presumed) {
        const struct muster_question ask = {topic,
                                            muster_without_faults(run->scenario, run->memory)};
        q = order(run, ask, survey, DAMAGE_PARTIAL, DAMAGE_TOTAL);
    }
    if (!q)
        return false;
    const struct request_survey *control = result_of(q);
    if (control && !judge_below_limit(run, survey, control))
        return false;
    if (!control && q->answer != MUSTER_SKIPPED)
        muster_remark(run->world, false, "the workload could not be checked without faults, "
                                         "because that run fails: %s",
                      q->problem[0] ? q->problem : "it does not recover");
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        if (control && survey->sample[i].damage >= DAMAGE_PARTIAL)
            compare(run, survey, i, &control->sample[i]);
        else if (survey->sample[i].damage == DAMAGE_TOTAL)
            report_outage(run, survey, i);
        else if (survey->sample[i].damage == DAMAGE_PARTIAL && q->answer != MUSTER_SKIPPED)
            report_unjudged(run, survey, i, "without faults", q);
    }
    return true;
}

static const struct muster_question *ask_full_load(const struct muster_inquiry *run, enum muster_topic topic,
                                                   struct muster_scenario s,
                                                   struct request_survey *survey)
{
    struct muster_workload *load = muster_memory_take(run->memory, sizeof *load);
    *load = *s.workload;
    const muster_dur length =
        muster_time_max(STORM_LENGTH, 2 * muster_stretch_undo(load->stretch, s.duration)) /
        (s.is_impatient ? IMPATIENCE : 1);
    survey->from = run->world->recovery->request_wait.began + length;
    load->until = survey->from + 2 * STORM_LENGTH;
    s.workload = load;
    s.expect_count = 0;
    return order(run, (struct muster_question){topic, s}, survey, DAMAGE_UNDER_LOAD,
                 DAMAGE_UNDER_LOAD);
}

/* Take the survey of a run without final checks, which may repair or stop the system. */
static bool repeat_survey(const struct muster_inquiry *run, enum muster_topic topic,
                          const struct request_survey **survey)
{
    struct muster_scenario s = *run->scenario;
    s.final_count = 0;
    s.recovery = MUSTER_RECOVERY_REQUIRED;
    const struct muster_question ask = {topic, s, .size = sizeof **survey,
                                        .observe = observe_survey};
    const struct muster_question *q = muster_ask(run->questions, run->memory, &ask);
    const struct request_survey *result = q ? q->data : NULL;
    if (q && (q->answer == MUSTER_ANSWERED || result->is_complete))
        *survey = result;
    run->world->recovery->gave_up_early |= s.is_impatient; /* that run may have */
    return q;
}

static bool has_large_gap(const struct request_survey *loaded, const struct request_survey *usual)
{
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++)
        if (loaded->sample[i].damage != DAMAGE_NONE &&
            requests_fall_short(loaded->sample[i].rate, usual->sample[i].rate, LARGE))
            return true;
    return false;
}

/* A pause heals a retry storm, so only a repetition with an unbroken load shows one. */
static bool judge_storm(const struct muster_inquiry *run, const struct request_survey **paused)
{
    struct request_survey survey = **paused;
    const struct muster_question *q =
        ask_full_load(run, MUSTER_ASK_FULL_LOAD, *run->scenario, &survey);
    const struct request_survey *loaded = q ? result_of(q) : NULL;
    if (loaded && has_damage(loaded, DAMAGE_UNDER_LOAD, DAMAGE_UNDER_LOAD))
        q = ask_full_load(run, MUSTER_ASK_FULL_LOAD_CONTROL,
                          muster_without_faults(run->scenario, run->memory), &survey);
    if (!q)
        return false;
    const struct request_survey *usual = result_of(q);
    for (uint32_t i = 0; !usual && q->answer != MUSTER_SKIPPED && i < REQUEST_SOURCES; i++)
        if (survey.sample[i].damage == DAMAGE_UNDER_LOAD)
            report_unjudged(run, &survey, i, "with a longer load", q);
    /* A short round may have missed damage that does not depend on the load, and may end. */
    if (usual && has_large_gap(loaded, usual) &&
        (!repeat_survey(run, MUSTER_ASK_LONGER_ROUNDS, paused) ||
         (has_damage(*paused, DAMAGE_PARTIAL, DAMAGE_TOTAL) &&
          !judge_damage(run, MUSTER_ASK_ROUNDS_CONTROL, *paused))))
        return false;
    for (uint32_t i = 0; usual && i < REQUEST_SOURCES; i++)
        if (loaded->sample[i].damage != DAMAGE_NONE &&
            (*paused)->sample[i].damage == DAMAGE_UNDER_LOAD)
            judge_gap(run, loaded, i, &usual->sample[i]);
    run->world->recovery->gave_up_early |=
        run->scenario->is_impatient && run->world->recovery->is_degraded;
    return true;
}

/* The wait that counts has no final checks. */
static bool remove_finals(const struct muster_inquiry *run, const struct request_survey **survey)
{
    const bool is_healed = !has_damage(*survey, DAMAGE_PARTIAL, DAMAGE_TOTAL);
    return run->scenario->final_count == 0 || (is_healed && !(*survey)->needed_retries) ||
           repeat_survey(run, MUSTER_ASK_WITHOUT_FINALS, survey);
}

static void note_waivers(const struct muster_inquiry *run)
{
    struct muster_world *w = run->world;
    const struct muster_workload *load = run->scenario->workload;
    for (uint32_t i = 0; i < load->command_count; i++) {
        const struct request_query q = {REQUESTS_OF(i), .from = requests_last_fault_end(w)};
        if (request_wait_fails_without_faults(w, i))
            waive(run, i);
        else if (recovery_wait_has_had_fault(run->world) && requests_tally(w, q).answers == 0)
            w->recovery->waivers |= load->commands[i].may_fail ? WAIVER_OPTIONAL_COMMAND
                                    : recovery_wait_excuse(w)       ? WAIVER_EXCUSED_COMMAND
                                                               : 0;
    }
}

void request_damage_judge(const struct muster_inquiry *run)
{
    struct muster_world *w = run->world;
    const struct recovery_wait *x = w->recovery;
    if (!run->scenario->workload || !x || w->failed || w->now < w->end ||
        run->scenario->recovery == MUSTER_RECOVERY_WAIVED)
        return;
    note_waivers(run);
    note_slow_read(run);
    const struct request_survey *survey = x->request_wait.survey;
    if (!survey || !survey->is_complete || !remove_finals(run, &survey))
        return;
    if (has_damage(survey, DAMAGE_PARTIAL, DAMAGE_TOTAL) &&
        !judge_damage(run, MUSTER_ASK_REQUESTS_CONTROL, survey))
        return;
    const bool has_failure = x->deferred.property || x->majority.failure[0] || run->has_lost_items;
    if (!has_failure && has_damage(survey, DAMAGE_UNDER_LOAD, DAMAGE_UNDER_LOAD) &&
        muster_has_faults(run->scenario) && !judge_storm(run, &survey))
        return;
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++)
        if (survey->sample[i].slowness > 0)
            note_slowness(run, name_of(run, survey, i), survey->sample[i].slowness);
}
