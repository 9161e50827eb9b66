/* SPDX-License-Identifier: Apache-2.0 */
/* See native_sustained_load.h. */
#include "sim/hosts/native/native_sustained_load.h"

#include "sim/control.h"
#include "sim/world/calm.h"
#include "sim/world/goals.h"
#include "sim/world/overtime.h"
#include "sim/world/world_inside.h"

#include <inttypes.h>

#define SOURCES        (LOAD_WRITES + 1)
/* Failures may come in blocks, so successes in a row must outnumber them, by so many: */
#define TRUSTED_STREAK 10 /* at the end of the load, to leave no doubt */
#define HEALTHY_STREAK 20 /* to end a measurement, which has many chances for them */
#define BRIEF_TIME     (10 * MUSTER_SECOND)
#define BRIEF_SAMPLE   40 /* requests */
#define FULL_SAMPLE    80
#define PROBE_PAUSE    (5 * MUSTER_SECOND) /* between single requests, once the load has stopped */
#define PROBE_STREAK   10
#define POLL           (100 * MUSTER_MILLISECOND)

struct tally {
    uint64_t requests, successes;
};

/* A success rate of at most `percent` of the usual one, and so many standard errors below it. */
struct gap {
    uint64_t percent, errors;
};
static const struct gap DOUBT = {90, 1}, HINT = {90, 2}, SMALL = {90, 3}, LARGE = {70, 4};

/* The requests of one source in the run as written. */
struct trend {
    struct tally before; /* the first fault */
    struct tally after;  /* from `resumed` on */
    muster_time resumed; /* the start of the first success after the latest fault */
    uint32_t streak;
    bool has_failed_last;
};

/* Those in a repetition. */
struct sample {
    bool is_wanted; /* cleared once the source has recovered */
    struct tally tally;
    uint32_t streak, failures; /* since the last fault */
    muster_time next_probe;
    uint32_t probe_streak;
    bool has_relapsed; /* a probe has failed after one that succeeded */
    char failure[400]; /* the latest in the tally */
};

/* The order for a repetition, and its result. */
struct load_measurement {
    muster_time calm;
    muster_time from, until; /* requests that start in between are counted */
    uint32_t size;           /* `until` is put off until each sample has so many requests */
    muster_time limit;       /* but not beyond this */
    muster_dur probe_time;   /* for single requests after that; 0: there are none */
    bool is_control;
    muster_time stopped; /* the load; 0: not yet */
    struct sample sample[SOURCES];
};

struct native_load {
    struct trend trend[SOURCES];
    struct load_measurement *measurement; /* null: this is the run as written */
};

static void add(struct tally *t, bool has_succeeded)
{
    t->requests++;
    t->successes += has_succeeded;
}

static uint64_t permille(struct tally t)
{
    assert(t.requests > 0 && t.successes <= t.requests);
    return 1000 * t.successes / t.requests;
}

/* A two-proportion z-test, squared so that it needs only integers. */
static bool falls_short(struct tally t, struct tally usual, struct gap gap)
{
    if (t.requests == 0 || usual.successes == 0 ||
        100 * permille(t) > gap.percent * permille(usual))
        return false;
    const struct tally both = {t.requests + usual.requests, t.successes + usual.successes};
    const uint64_t difference = permille(usual) - permille(t);
    const uint64_t spread = permille(both) * (1000 - permille(both));
    const uint64_t variance = spread / t.requests + spread / usual.requests;
    return difference * difference > gap.errors * gap.errors * variance;
}

/* ---- during a run ---- */

void native_load_open(struct native_run *run)
{
    const struct muster_workload *load = run->scenario->workload;
    const struct muster_question *q = run->world->question;
    if (!load || (load->command_count == 0 && !load->write))
        return;
    run->load = muster_memory_take(&run->memory, sizeof *run->load);
    if (q && q->topic >= MUSTER_ASK_BRIEF_LOAD && q->topic <= MUSTER_ASK_LONG_CONTROL)
        run->load->measurement = q->data;
    run->world->overtime->sustains_load = run->load->measurement != NULL;
}

static void follow_trend(const struct native_run *run, struct trend *t, muster_time started,
                         bool has_succeeded)
{
    const muster_time calm = world_undisturbed_since(run->world);
    if (has_succeeded && native_now() > run->scenario->workload->until)
        return; /* a success under an ebbing load shows nothing */
    t->has_failed_last = !has_succeeded;
    t->streak = has_succeeded ? t->streak + 1 : 0;
    if (!run->saw_fault) {
        add(&t->before, has_succeeded);
        return;
    }
    if (has_succeeded && t->resumed < calm && started >= calm) {
        t->resumed = started;
        t->after = (struct tally){0};
    }
    if (started >= t->resumed)
        add(&t->after, has_succeeded);
}

static void measure_request(const struct load_measurement *m, struct sample *s, muster_time started,
                            const char *problem)
{
    if (m->stopped && started >= m->stopped) {
        s->has_relapsed |= problem && s->probe_streak > 0;
        s->probe_streak += !problem && !s->has_relapsed;
    }
    if (m->stopped || started < m->calm)
        return;
    s->streak = problem ? 0 : s->streak + 1;
    s->failures += problem != NULL;
    if (s->streak >= HEALTHY_STREAK + s->failures && !m->is_control)
        s->is_wanted = false;
    if (started < m->from)
        return;
    add(&s->tally, !problem);
    if (problem)
        (void)snprintf(s->failure, sizeof s->failure, "%s", problem);
}

void native_load_ended(struct native_run *run, uint32_t source, muster_time started,
                       const char *problem)
{
    struct load_measurement *m = run->load->measurement;
    assert(source < SOURCES);
    if (m)
        measure_request(m, &m->sample[source], started, problem);
    else
        follow_trend(run, &run->load->trend[source], started, !problem);
}

bool native_load_admits(const struct native_run *run, uint32_t source)
{
    const struct load_measurement *m = run->load->measurement;
    assert(source < SOURCES);
    return !m || !m->stopped || native_now() >= m->sample[source].next_probe;
}

void native_load_started(struct native_run *run, uint32_t source)
{
    assert(native_load_admits(run, source));
    if (run->load->measurement)
        run->load->measurement->sample[source].next_probe = native_now() + PROBE_PAUSE;
}

static bool needs_more(const struct load_measurement *m, const struct sample *s)
{
    const muster_time now = native_now();
    if (!s->is_wanted)
        return false;
    if (m->stopped)
        return now < m->stopped + m->probe_time && s->probe_streak < PROBE_STREAK &&
               !s->has_relapsed;
    const bool may_have_healed = s->streak >= HEALTHY_STREAK;
    return now < m->until || (now < m->limit && (s->tally.requests < m->size || may_have_healed));
}

/* Failures may be much faster than successes, so a streak that lasts to the limit is enough. */
static void stop_load(struct load_measurement *m)
{
    m->stopped = native_now();
    for (uint32_t i = 0; i < SOURCES && !m->is_control; i++)
        m->sample[i].is_wanted &= m->sample[i].streak < HEALTHY_STREAK;
}

void native_load_tick(struct native_run *run)
{
    struct load_measurement *m = run->load->measurement;
    if (!m)
        return;
    /* An earlier timer would make the repetition differ from the run. */
    native_wake_at(run, muster_time_max(run->scenario->duration, native_now() + POLL));
    for (uint32_t i = 0; i < SOURCES; i++)
        if (needs_more(m, &m->sample[i]))
            return;
    if (m->stopped)
        run->world->failed = true; /* this ends a variant, which has no verdict */
    else
        stop_load(m);
}

/* ---- repetitions ---- */

/* Ask for the order *m, and replace it by the result. Returns whether a wanted sample is left. */
static bool measure(struct native_run *run, enum muster_topic topic, struct load_measurement *m)
{
    struct muster_question ask = {topic, *run->scenario, m, sizeof *m};
    struct muster_workload *load = muster_memory_take(&run->memory, sizeof *load);
    if (m->is_control)
        ask.scenario = muster_without_faults(run->scenario, &run->memory);
    *load = *run->scenario->workload;
    load->until = m->limit + m->probe_time;
    ask.scenario.workload = load;
    ask.scenario.expect_count = 0;
    const struct muster_question *q = native_ask(run, &ask);
    if (!q || q->answer == MUSTER_SKIPPED)
        return false;
    *m = *(const struct load_measurement *)q->data;
    if (!m->stopped) {
        muster_remark(run->world, false,
                      "recovery under load was not judged, because the run fails when its load "
                      "goes on; raise `duration` to see why");
        return false;
    }
    for (uint32_t i = 0; i < SOURCES; i++)
        if (m->sample[i].is_wanted)
            return true;
    return false;
}

struct comparison {
    struct load_measurement faulty, control;
};

/* The first source with such a gap, or SOURCES. */
static uint32_t find_gap(const struct comparison *c, struct gap gap)
{
    for (uint32_t i = 0; i < SOURCES; i++)
        if (c->faulty.sample[i].is_wanted &&
            falls_short(c->faulty.sample[i].tally, c->control.sample[i].tally, gap))
            return i;
    return SOURCES;
}

/* Fill in *c. Returns false if that shows no gap. */
static bool compare(struct native_run *run, enum muster_topic topic,
                    const struct load_measurement *order, struct comparison *c)
{
    c->faulty = *order;
    if (!measure(run, topic, &c->faulty))
        return false;
    c->control = *order;
    c->control.is_control = true;
    c->control.probe_time = 0;
    c->control.until = c->control.limit = c->faulty.stopped;
    return measure(run, topic + 1, &c->control) && find_gap(c, HINT) < SOURCES;
}

/* ---- the verdict ---- */

static bool is_doubtful(const struct native_run *run, uint32_t source)
{
    const struct muster_workload *load = run->scenario->workload;
    const struct trend *t = &run->load->trend[source];
    if (t->streak >= TRUSTED_STREAK + t->after.requests - t->after.successes ||
        (source < load->command_count && load->commands[source].may_fail))
        return false;
    if (t->resumed < world_undisturbed_since(run->world))
        return t->has_failed_last;
    if (t->before.successes == t->before.requests || t->before.successes == 0)
        return t->after.successes < t->after.requests;
    return falls_short(t->after, t->before, DOUBT);
}

/* With a node or a link that stays changed, the run without faults is no standard. */
static bool is_system_restored(const struct muster_world *w)
{
    for (uint32_t p = 0; p < w->process_count; p++)
        if (overtime_spares(w, p) || w->process[p].removed)
            return false;
    for (uint32_t i = 0; i < w->endpoints * w->endpoints; i++)
        if (w->traffic[i].layers)
            return false;
    return !overtime_excuse(w);
}

static bool applies(struct native_run *run)
{
    const struct muster_world *w = run->world;
    const struct muster_scenario *s = run->scenario;
    const struct overtime *x = w->overtime;
    if (w->failed || x->stage != OVERTIME_PASSED || x->deferred.property || x->is_trial ||
        x->majority.failure[0] || run->items.missing > 0)
        return false;
    if (s->workload->until < s->duration && s->workload->until <= world_undisturbed_since(w))
        return false; /* the load has ended before the faults */
    return run->saw_fault && muster_has_faults(s);
}

static void violate(struct muster_world *w, const char *text)
{
    overtime_defer(w, &muster_recovery_property, text);
    w->overtime->is_degraded = true;
}

static void report_gap(const struct native_run *run, const struct comparison *c, uint32_t source)
{
    const struct sample *s = &c->faulty.sample[source];
    char text[OVERTIME_TEXT_SIZE];
    (void)snprintf(text, sizeof text,
                   "%s: with the load kept up for %" PRIu64 " s after the last fault, %" PRIu64
                   "%% of the requests succeed, against %" PRIu64 "%% without faults: %s",
                   s->probe_streak >= PROBE_STREAK ? "the service recovers only when the load stops"
                                                   : "the service stays degraded",
                   (c->faulty.stopped - c->faulty.calm) / MUSTER_SECOND, permille(s->tally) / 10,
                   permille(c->control.sample[source].tally) / 10, s->failure);
    violate(run->world, text);
}

/* It has no figures, so that the notes of many runs are one. */
static void note(struct muster_world *w, uint32_t source)
{
    char name[32] = "`write`";
    if (source != LOAD_WRITES)
        (void)snprintf(name, sizeof name, "workload command %u", source + 1);
    muster_remark(w, false, "long after the last fault, %s still succeeds less often than without "
                            "faults; the gap is too small to violate `recovery`", name);
}

void native_load_judge(struct native_run *run)
{
    struct muster_world *w = run->world;
    const struct muster_scenario *s = run->scenario;
    if (!run->load)
        return;
    /* Requests succeed again by now, so no back-off is left to wait for. */
    const muster_dur patience = overtime_patience(s) - s->workload->stretch.by;
    const muster_time calm = world_undisturbed_since(w);
    const muster_time start = muster_time_max(calm, s->duration);
    struct comparison c;
    struct load_measurement order = {.calm = calm,
                                     .from = start,
                                     .until = start + BRIEF_TIME,
                                     .size = BRIEF_SAMPLE,
                                     .limit = start + 2 * patience,
                                     .probe_time = s->is_impatient ? 2 * patience : 0};
    bool has_doubt = false;
    for (uint32_t i = 0; i < SOURCES; i++) {
        order.sample[i].is_wanted = is_doubtful(run, i);
        has_doubt |= order.sample[i].is_wanted;
    }
    if (!has_doubt || !applies(run))
        return;
    if (!is_system_restored(w)) {
        muster_remark(w, false, "requests still failed at the end, but recovery under load is not "
                                "judged while a node stays down or a link stays changed");
        return;
    }
    if (!compare(run, MUSTER_ASK_BRIEF_LOAD, &order, &c))
        return;
    if (s->is_impatient && find_gap(&c, LARGE) < SOURCES) {
        w->overtime->gave_up_early = true;
    } else {
        order.from = start + patience / 2;
        order.until = start + patience;
        order.size = FULL_SAMPLE;
        order.probe_time = 2 * patience;
        if (!compare(run, MUSTER_ASK_LONG_LOAD, &order, &c))
            return;
    }
    if (find_gap(&c, LARGE) < SOURCES)
        report_gap(run, &c, find_gap(&c, LARGE));
    else if (find_gap(&c, SMALL) < SOURCES)
        note(w, find_gap(&c, SMALL));
}
