/* SPDX-License-Identifier: Apache-2.0 */
/* The rule for the survey of recovery/request_wait.h. Requests may also fail by design, as when
 * stock runs out, so damage violates `recovery` only if a run without the faults has none.
 *
 * If the control run has failures too, the success rates are compared (the gaps in thresholds.h).
 * At a rate limit they are compared under a light load, which misses a limit that has merely become
 * lower. */
#include "sim/control.h"
#include "sim/judge/allowed.h"
#include "sim/judge/hidden_failures.h"
#include "sim/judge/rows.h"
#include "sim/judge/thresholds.h"

#include <inttypes.h>
#include <stdio.h>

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
static const struct muster_question *order(const struct judge_case *c, struct muster_question q,
                                           const struct request_survey *survey,
                                           enum request_damage least, enum request_damage most)
{
    struct request_survey *wanted = muster_memory_take(c->memory, sizeof *wanted);
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        const struct request_sample *s = &survey->sample[i];
        if (s->damage < least || s->damage > most)
            continue;
        struct request_sample *to = &wanted->sample[i];
        to->damage = s->damage;
        to->node = s->node;
        to->size = s->size;
        to->is_late = s->is_late;
        memcpy(to->function, s->function, sizeof to->function);
    }
    wanted->from = survey->from;
    wanted->has_condition = survey->has_condition;
    q.data = wanted;
    q.size = sizeof *wanted;
    return judge_ask(c, &q);
}

/* Null if the other run has not got as far. */
static const struct request_survey *result_of(const struct muster_question *q)
{
    const struct request_survey *survey = q->data;
    return q->answer == MUSTER_ANSWERED && survey->is_complete ? survey : NULL;
}

/* ---- messages ---- */

#define REMARK(c, ...) judge_note(c, MUSTER_GOAL_NOTE, false, JUDGE_TEXT(c, __VA_ARGS__))

static bool has_failed(const struct judge_case *c)
{
    return c->result->decision == JUDGE_FAIL;
}

static bool reads(const struct request_sample *s)
{
    return strcmp(s->function, "read") == 0;
}

static const char *name_of(const struct judge_case *c, const struct request_survey *survey,
                           uint32_t i)
{
    const size_t size = REQUEST_NAME_SIZE + 32;
    char *name = muster_memory_take(c->memory, size);
    if (i < REQUEST_COMMANDS)
        (void)snprintf(name, size, "workload command %u", i + 1);
    else if (c->facts->scenario->workload->write)
        (void)snprintf(name, size, reads(&survey->sample[i]) ? "`read`" : "`write`");
    else
        (void)snprintf(name, size, "the '%s' operation", survey->sample[i].function);
    return name;
}

static bool is_on_one_node(const struct request_sample *s, uint32_t source)
{
    return s->damage == DAMAGE_TOTAL && s->node != MUSTER_ANY && source >= REQUEST_COMMANDS;
}

static void violate(const struct judge_case *c, const struct request_survey *survey, uint32_t i,
                    const char *detail, const char *claim)
{
    const struct request_sample *s = &survey->sample[i];
    const bool names_itself = i < REQUEST_COMMANDS || c->facts->scenario->workload->write;
    const char *error = s->error[0] || i >= REQUEST_COMMANDS
                            ? s->error
                            : c->facts->scenario->workload->commands[i].entry.text;
    const char *name = i < REQUEST_COMMANDS ? name_of(c, survey, i)
                                            : JUDGE_TEXT(c, "operation %s", s->function);
    const char *node = is_on_one_node(s, i) ? c->facts->scenario->names[s->node] : NULL;
    const struct muster_evidence allowed =
        allow_command_evidence(ALLOW_REQUESTS_FAIL, name, error, node);
    if (judge_looks_past(c->facts->scenario, muster_recovery_property.name, i) ||
        allow_covers(c->facts->scenario, &allowed))
        return;
    if (has_failed(c) && c->result->second_violation == 0)
        c->result->second_violation = i;
    const char *text =
        JUDGE_TEXT(c, "waited %" PRIu64 " s after the last fault, and %s: %s%s%s%s",
                   survey->waited / MUSTER_SECOND, claim,
                   names_itself ? "" : name_of(c, survey, i),
                   names_itself ? "" : error[0] ? " fails: " : " fails", error,
                   allow_advice(c->facts->scenario, &allowed).text);
    const struct muster_evidence *e =
        EVIDENCE(REQUESTS_FAIL, .detail = detail, .subject = s->function, .quote = error,
                 .node = node);
    judge_fail(c, MUSTER_CAUSE_UNMET, muster_recovery_property.name, e, text);
}

static void report_outage(const struct judge_case *c, const struct request_survey *survey,
                          uint32_t i)
{
    const struct request_sample *s = &survey->sample[i];
    const bool is_one_node = is_on_one_node(s, i);
    char claim[128 + MUSTER_NODE_NAME_MAX];
    (void)snprintf(claim, sizeof claim, "%s%s%s",
                   i >= REQUEST_COMMANDS && c->facts->scenario->workload->write && !reads(s)
                       ? "reads work, but no write succeeds"
                   : i >= REQUEST_COMMANDS
                       ? "an operation that succeeds without faults no longer does"
                   : s->error[0] ? "a workload command that succeeds without faults no longer does"
                                 : "a workload command that succeeds without faults no longer ends",
                   is_one_node ? " on " : "",
                   is_one_node ? c->facts->scenario->names[s->node] : "");
    violate(c, survey, i, "outage", claim);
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
static void judge_gap(const struct judge_case *c, const struct request_survey *survey, uint32_t i,
                      const struct request_sample *control)
{
    const struct request_sample *s = &survey->sample[i];
    const struct request_rate usual = control->rate;
    const bool is_storm = s->damage == DAMAGE_UNDER_LOAD;
    char claim[192];
    if (have_failures_moved(s, control))
        return;
    if ((!is_storm && usual.answers == usual.requests) ||
        requests_fall_short(s->rate, usual, is_storm ? LARGE_GAP : SMALL_GAP)) {
        (void)snprintf(claim, sizeof claim,
                       "the service %s: %" PRIu64 "%% of the requests succeed, against %" PRIu64
                       "%% without faults",
                       is_storm ? "recovers only when the load stops" : "stays degraded",
                       100 * s->rate.answers / s->rate.requests,
                       100 * usual.answers / usual.requests);
        violate(c, survey, i, is_storm ? "under_load" : "degraded", claim);
    }
}

/* A run that cannot finish excuses nothing. rerun: what it would have shown. */
static void report_unjudged(const struct judge_case *c, const struct request_survey *survey,
                            uint32_t i, const char *rerun, const struct muster_question *q)
{
    char claim[320];
    (void)snprintf(claim, sizeof claim,
                   "requests were failing, and the run %s fails too (%.120s%s)", rerun,
                   q->problem[0] ? q->problem : "it does not recover",
                   strlen(q->problem) > 120 ? "…" : "");
    violate(c, survey, i, "no_control", claim);
}

/* Of the notes of many runs, only that with the longest time is left. */
static void note_slowness(const struct judge_case *c, const char *name, muster_dur slowness)
{
    const uint64_t minutes = slowness / MINUTE;
    for (uint64_t n = 1; n <= minutes; n++)
        judge_note(c, MUSTER_GOAL_NOTE, n < minutes,
                   JUDGE_TEXT(c, "%s recovers slowly: it still failed %" PRIu64
                                 " min after the last fault", name, n));
}

static void note_slow_read(const struct judge_case *c)
{
    const muster_time calm = c->facts->faults.requests_from;
    const struct request_query q = {REQUESTS_OF(REQUEST_OTHER), .from = calm};
    const struct request_tally t = request_table_tally(c->facts->requests, q);
    if (c->facts->scenario->workload->write && c->facts->faults.has_had_any && t.streak > 0)
        note_slowness(c, "the final read", muster_time_since(t.last_failed, calm));
}

/* ---- comparisons ---- */

static void waive(const struct judge_case *c, uint32_t source)
{
    c->result->waivers |= WAIVER_SPENT_COMMAND;
    if (source < REQUEST_COMMANDS)
        c->result->spent_commands |= UINT32_C(1) << source;
}

/* Only a Lua model knows which of its failures are refusals, such as those of a held lock. */
static bool may_be_refused(const struct judge_case *c, uint32_t source)
{
    return source >= REQUEST_COMMANDS &&
           c->facts->scenario->workload->model.kind == MUSTER_MODEL_LUA;
}

static bool fails_often(const struct request_sample *s)
{
    return s->damage != DAMAGE_NONE && s->rate.requests - s->rate.answers > STRAYS_MAX;
}

/* At a rate limit, a sample shows mostly when the limit's period began. Compare such sources under
 * a light load. Returns false while a question is open, as those below that return a bool do. */
static bool judge_below_limit(const struct judge_case *c, const struct request_survey *survey,
                              const struct request_survey *control)
{
    struct request_survey limited = *survey;
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        const struct request_sample *s = &survey->sample[i], *usual = &control->sample[i];
        if (!usual->is_limited || s->rate.answers + usual->rate.answers == 0 ||
            may_be_refused(c, i))
            limited.sample[i].damage = DAMAGE_NONE;
    }
    if (!has_damage(&limited, DAMAGE_PARTIAL, DAMAGE_PARTIAL))
        return true;
    struct muster_question ask = {MUSTER_ASK_LIGHT_LOAD, *c->facts->scenario};
    ask.scenario.final_count = ask.scenario.expect_count = 0;
    const struct muster_question *q = order(c, ask, &limited, DAMAGE_PARTIAL, DAMAGE_PARTIAL);
    const struct request_survey *light = q ? result_of(q) : NULL;
    bool has_failures = false;
    for (uint32_t i = 0; light && i < REQUEST_SOURCES; i++)
        has_failures |= fails_often(&light->sample[i]);
    if (has_failures) {
        ask = (struct muster_question){MUSTER_ASK_LIGHT_CONTROL,
                                       muster_without_faults(c->facts->scenario, c->memory)};
        q = order(c, ask, &limited, DAMAGE_PARTIAL, DAMAGE_PARTIAL);
    }
    if (!q)
        return false;
    const struct request_survey *usual = result_of(q);
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        if (limited.sample[i].damage != DAMAGE_PARTIAL || q->answer == MUSTER_SKIPPED)
            continue;
        if (!usual) {
            report_unjudged(c, survey, i, "with a lighter load", q);
        } else if (fails_often(&light->sample[i]) && !usual->sample[i].has_stopped) {
            limited.sample[i] = light->sample[i];
            judge_gap(c, &limited, i, &usual->sample[i]);
        }
    }
    return true;
}

static void compare(const struct judge_case *c, const struct request_survey *survey, uint32_t i,
                    const struct request_sample *control)
{
    const uint32_t late = c->facts->wait->late_command;
    if (control->has_stopped || (may_be_refused(c, i) && control->has_relapsed)) {
        waive(c, i);
        if (late > 0 && control->has_stopped)
            REMARK(c, "the control run for %s keeps `exec` entries such as %s",
                   i < REQUEST_COMMANDS ? "a workload command" : name_of(c, survey, i),
                   c->facts->scenario->timeline[late - 1].text);
    } else if (survey->sample[i].damage == DAMAGE_TOTAL) {
        report_outage(c, survey, i);
    } else if (control->is_limited) {
        if (!has_failed(c))
            judge_abstain(c, JUDGE_TEXT(c, "the share of requests that succeed was not judged, "
                                           "because %s also fails for long periods without faults; "
                                           "at a rate limit, slow down the load",
                                        name_of(c, survey, i)));
    } else {
        judge_gap(c, survey, i, control);
    }
}

static bool judge_damage(const struct judge_case *c, enum muster_topic topic,
                         const struct request_survey *survey)
{
    /* A run that has given up early only looks for a failure that is established. */
    const bool is_presumed =
        (c->facts->shortcuts_taken | c->result->shortcuts) & MUSTER_GIVES_UP_EARLY &&
        !has_damage(survey, DAMAGE_PARTIAL, DAMAGE_PARTIAL);
    const struct muster_question skipped = {.answer = MUSTER_SKIPPED}, *q = &skipped;
    if (!is_presumed) {
        const struct muster_question ask = {topic,
                                            muster_without_faults(c->facts->scenario, c->memory)};
        q = order(c, ask, survey, DAMAGE_PARTIAL, DAMAGE_TOTAL);
    }
    if (!q)
        return false;
    const struct request_survey *control = result_of(q);
    if (control && !judge_below_limit(c, survey, control))
        return false;
    if (!control && q->answer != MUSTER_SKIPPED)
        REMARK(c, "the workload could not be checked without faults, because that run fails: %s",
               q->problem[0] ? q->problem : "it does not recover");
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        if (control && survey->sample[i].damage >= DAMAGE_PARTIAL)
            compare(c, survey, i, &control->sample[i]);
        else if (survey->sample[i].damage == DAMAGE_TOTAL)
            report_outage(c, survey, i);
        else if (survey->sample[i].damage == DAMAGE_PARTIAL && q->answer != MUSTER_SKIPPED)
            report_unjudged(c, survey, i, "without faults", q);
    }
    return true;
}

static const struct muster_question *ask_full_load(const struct judge_case *c,
                                                   enum muster_topic topic,
                                                   struct muster_scenario s,
                                                   struct request_survey *survey)
{
    struct muster_workload *load = muster_memory_take(c->memory, sizeof *load);
    *load = *s.workload;
    const bool is_short = c->facts->shortcuts & MUSTER_SHORT_WAITS;
    const muster_dur length =
        muster_time_max(STORM_LENGTH, 2 * muster_stretch_undo(load->stretch, s.duration)) /
        (is_short ? STORM_SHORT_DIVISOR : 1);
    const bool is_late = topic == MUSTER_ASK_LATE_LOAD || topic == MUSTER_ASK_LATE_LOAD_CONTROL;
    survey->from = c->facts->wait->request_wait.began +
                   (is_late ? recovery_wait_limit(c->facts->scenario) : length);
    load->until = survey->from + 2 * STORM_LENGTH;
    s.workload = load;
    s.expect_count = 0;
    return order(c, (struct muster_question){topic, s}, survey, DAMAGE_UNDER_LOAD,
                 DAMAGE_UNDER_LOAD);
}

/* Take the survey of a run without final checks, which may repair or stop the system. */
static bool repeat_survey(const struct judge_case *c, enum muster_topic topic,
                          const struct request_survey **survey)
{
    struct muster_scenario s = *c->facts->scenario;
    s.final_count = 0;
    s.recovery = MUSTER_RECOVERY_REQUIRED;
    const struct muster_question ask = {topic, s, .size = sizeof **survey};
    const struct muster_question *q = judge_ask(c, &ask);
    const struct request_survey *result = q ? q->data : NULL;
    if (q && (q->answer == MUSTER_ANSWERED || result->is_complete))
        *survey = result;
    c->result->shortcuts |= c->facts->shortcuts & MUSTER_SHORT_WAITS; /* that run may have */
    return q;
}

/* The surveys of a run under the unbroken load and of its control, each null if there is none. */
struct full_load {
    const struct muster_question *last; /* null while it is open */
    const struct request_survey *loaded, *usual;
};

static struct full_load run_full_load(const struct judge_case *c, enum muster_topic topic,
                                      enum muster_topic control, struct request_survey *survey)
{
    struct full_load x = {ask_full_load(c, topic, *c->facts->scenario, survey)};
    x.loaded = x.last ? result_of(x.last) : NULL;
    if (x.loaded && has_damage(x.loaded, DAMAGE_UNDER_LOAD, DAMAGE_UNDER_LOAD))
        x.last = ask_full_load(c, control, muster_without_faults(c->facts->scenario, c->memory),
                               survey);
    x.usual = x.last ? result_of(x.last) : NULL;
    return x;
}

static bool falls_short(struct full_load x, uint32_t i)
{
    return x.usual && x.loaded->sample[i].damage != DAMAGE_NONE &&
           requests_fall_short(x.loaded->sample[i].rate, x.usual->sample[i].rate, LARGE_GAP);
}

static bool has_large_gap(struct full_load x)
{
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++)
        if (falls_short(x, i))
            return true;
    return false;
}

/* A source that has healed late may wait for a timer, so it gets all the time to recover. Such runs
 * are costly, and would show nothing at a rate limit. */
static bool needs_more_time(const struct judge_case *c, const struct request_survey *survey,
                            struct full_load x)
{
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++)
        if (survey->sample[i].is_late && falls_short(x, i) && !x.usual->sample[i].is_limited)
            return !(c->facts->shortcuts & MUSTER_SHORT_WAITS);
    return false;
}

/* A pause heals a retry storm, so only a repetition with an unbroken load shows one. */
static bool judge_storm(const struct judge_case *c, const struct request_survey **paused)
{
    struct request_survey survey = **paused;
    struct full_load x =
        run_full_load(c, MUSTER_ASK_FULL_LOAD, MUSTER_ASK_FULL_LOAD_CONTROL, &survey);
    if (needs_more_time(c, &survey, x))
        x = run_full_load(c, MUSTER_ASK_LATE_LOAD, MUSTER_ASK_LATE_LOAD_CONTROL, &survey);
    const struct muster_question *q = x.last;
    const struct request_survey *loaded = x.loaded, *usual = x.usual;
    if (!q)
        return false;
    for (uint32_t i = 0; !usual && q->answer != MUSTER_SKIPPED && i < REQUEST_SOURCES; i++)
        if (survey.sample[i].damage == DAMAGE_UNDER_LOAD)
            report_unjudged(c, &survey, i, "with a longer load", q);
    /* A short round may have missed damage that does not depend on the load, and may end. */
    if (has_large_gap(x) &&
        (!repeat_survey(c, MUSTER_ASK_LONGER_ROUNDS, paused) ||
         (has_damage(*paused, DAMAGE_PARTIAL, DAMAGE_TOTAL) &&
          !judge_damage(c, MUSTER_ASK_ROUNDS_CONTROL, *paused))))
        return false;
    for (uint32_t i = 0; usual && i < REQUEST_SOURCES; i++) {
        if (loaded->sample[i].damage == DAMAGE_NONE ||
            (*paused)->sample[i].damage != DAMAGE_UNDER_LOAD)
            continue;
        /* A late sample may fall into one of the outages that the control has, too. */
        if (survey.sample[i].is_late && usual->sample[i].is_limited && falls_short(x, i))
            judge_abstain(c, JUDGE_TEXT(c, "recovery under the full load was not judged, because "
                                           "%s also fails for long periods without faults",
                                        name_of(c, &survey, i)));
        else
            judge_gap(c, loaded, i, &usual->sample[i]);
    }
    if (has_failed(c))
        c->result->shortcuts |= c->facts->shortcuts & MUSTER_SHORT_WAITS;
    return true;
}

/* The wait that counts has no final checks. */
static bool remove_finals(const struct judge_case *c, const struct request_survey **survey)
{
    const bool is_healed = !has_damage(*survey, DAMAGE_PARTIAL, DAMAGE_TOTAL);
    return c->facts->scenario->final_count == 0 || (is_healed && !(*survey)->needed_retries) ||
           repeat_survey(c, MUSTER_ASK_WITHOUT_FINALS, survey);
}

static void note_waivers(const struct judge_case *c)
{
    const struct judge_facts *f = c->facts;
    const struct muster_workload *load = f->scenario->workload;
    for (uint32_t i = 0; i < load->command_count; i++) {
        const struct request_query q = {REQUESTS_OF(i), .from = f->faults.requests_from};
        if (f->spent_commands >> i & 1)
            waive(c, i);
        else if (f->faults.has_had_any && request_table_tally(f->requests, q).answers == 0)
            c->result->waivers |= load->commands[i].may_fail ? WAIVER_OPTIONAL_COMMAND
                                  : f->faults.excuse_system  ? WAIVER_EXCUSED_COMMAND
                                                             : 0;
    }
}

void rule_requests(const struct judge_case *c)
{
    const struct judge_facts *f = c->facts;
    if (!f->scenario->workload || f->is_stopped || !f->is_complete ||
        f->scenario->recovery == MUSTER_RECOVERY_WAIVED)
        return;
    note_waivers(c);
    note_slow_read(c);
    const struct request_survey *survey = f->wait->request_wait.survey;
    if (!survey || !survey->is_complete || !remove_finals(c, &survey))
        return;
    if (has_damage(survey, DAMAGE_PARTIAL, DAMAGE_TOTAL) &&
        !judge_damage(c, MUSTER_ASK_REQUESTS_CONTROL, survey))
        return;
    const bool has_failure = has_failed(c) || f->has_open_failure || f->wait->majority.failure[0] ||
                             f->programs->items.missing > 0;
    if (!has_failure && has_damage(survey, DAMAGE_UNDER_LOAD, DAMAGE_UNDER_LOAD) &&
        muster_has_faults(f->scenario) && !judge_storm(c, &survey))
        return;
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++)
        if (survey->sample[i].slowness > 0)
            note_slowness(c, name_of(c, survey, i), survey->sample[i].slowness);
}
