/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the scenario of an incident, and says in its heading how well it fits: see incident.h. */
#include "sim/musterd/incident/incident.h"

#include "sim/musterd/incident/cluster_section.h"
#include "sim/musterd/incident/reproduce.h"

#include <inttypes.h>
#include <stdlib.h>

#define RUN_LENGTH_MAX (86400 * MUSTER_SECOND)

struct muster_incident {
    const struct muster_registry *registry;
    struct evidence e;
    struct findings f;
    struct sketch sketch;
    struct reproduction r;
};

struct muster_incident *muster_incident_new(const struct muster_registry *registry)
{
    struct muster_incident *x = muster_memory_need(sizeof *x);
    memset(x, 0, sizeof *x);
    x->registry = registry;
    return x;
}

void muster_incident_free(struct muster_incident *x)
{
    free(x->sketch.axis.left_out.at);
    free(x->sketch.goal.steps.at);
    findings_free(&x->f);
    evidence_free(&x->e);
    free(x);
}

bool muster_incident_add(struct muster_incident *x, const struct muster_trace *t,
                         struct muster_diagnostics *d)
{
    return evidence_add(&x->e, t, x->registry, d);
}

/* ---- how well it fits ---- */

static const char *list_leaders(struct muster_incident *x, bool simulated)
{
    const size_t count = simulated ? x->r.outcome.elections : x->f.elections.count;
    const char *text = "";
    for (size_t i = 0; i < count; i++) {
        const uint16_t member =
            simulated ? x->r.outcome.election[i].member : x->f.elections.at[i].member;
        text = evidence_text(&x->e, "%s%s%s", text, i > 0 ? ", " : "", x->e.names[member]);
    }
    return text;
}

static const char *or_nobody(const char *names)
{
    return *names ? names : "nobody";
}

/* ", with drain for n2, 1 accepted command"; empty if the incident has no recovery. */
static const char *list_recovery(struct muster_incident *x)
{
    const struct recovery_goal *g = &x->sketch.goal;
    const char *text = "";
    for (size_t i = 0; i < g->steps.count; i++)
        text = evidence_text(&x->e, "%s, %s%s", text, i == 0 ? "with " : "",
                             recovery_goal_text(&x->e, &g->steps.at[i]));
    return text;
}

static const char *write_verdict(struct muster_incident *x)
{
    const struct reproduction *r = &x->r;
    const char *recorded = or_nobody(list_leaders(x, false));
    if (!r->has_elections)
        return evidence_text(&x->e,
                             "Not reproduced: the recordings elect %s, the simulator at best %s; "
                             "they part at election %u. Either a fault left no trace, or the "
                             "members did what the simulator's do not.",
                             recorded, or_nobody(list_leaders(x, true)), (unsigned)r->matched + 1);
    if (!r->is_complete)
        return evidence_text(&x->e,
                             "Not reproduced: the simulator elects %s, as the recordings do, but "
                             "its recovery lacks %s. Either a cause left no trace or lies before "
                             "the incident, or the policy or its config differs.",
                             recorded, recovery_goal_text(&x->e, r->recovery.first));
    if (r->seeds_complete > 0)
        return evidence_text(&x->e,
                             "Reproduced: the simulator elects %s%s, as the recordings do (%u of "
                             "the first %u seeds do).",
                             recorded, list_recovery(x), (unsigned)r->seeds_complete,
                             (unsigned)r->seeds_tried);
    return evidence_text(&x->e,
                         "Reproduced: the simulator elects %s%s, as the recordings do. None of %u "
                         "seeds does so by itself: %u short pauses are added to break ties, and "
                         "entries wait for elections that are late.",
                         recorded, list_recovery(x), (unsigned)r->seeds_tried,
                         (unsigned)r->draft.tie_breaks);
}

/* On the scenario's axis, where long quiet times are shortened. */
static muster_dur recorded_leaderless(const struct muster_incident *x)
{
    muster_dur longest = 0;
    for (size_t i = 0; i < x->f.leaderless.count; i++) {
        const struct span s = x->f.leaderless.at[i];
        longest = muster_time_max(longest, time_axis_map(&x->sketch.axis, s.to) -
                                               time_axis_map(&x->sketch.axis, s.from));
    }
    return longest;
}

/* The lengths that the longest time without a leader may have, if it is the recorded one. */
static struct span leaderless_range(const struct muster_incident *x)
{
    const muster_dur chance = findings_election_spread(&x->f);
    return (struct span){muster_time_since(recorded_leaderless(x), chance),
                         recorded_leaderless(x) + chance};
}

static bool has_same_leaderless(const struct muster_incident *x)
{
    const struct span range = leaderless_range(x);
    const muster_dur simulated = x->r.outcome.leaderless_longest;
    return x->r.is_complete && x->r.outcome.passed && x->f.knows_leaderless &&
           simulated >= range.from + (range.from > 0 ? MUSTER_MILLISECOND : 0) &&
           simulated + MUSTER_MILLISECOND <= range.to;
}

/* "3 success, 1 failed" */
static const char *list_results(struct evidence *e, const uint32_t count[MUSTER_RESULT_COUNT])
{
    const char *text = "";
    for (uint32_t i = 0; i < MUSTER_RESULT_COUNT; i++)
        if (count[i] > 0)
            text = evidence_text(e, "%s%s%u %s", text, *text ? ", " : "", (unsigned)count[i],
                                 muster_result_text(i));
    return *text ? text : "none";
}

static void remark_on_fit(struct muster_incident *x)
{
    struct evidence *e = &x->e;
    const struct trial_outcome *o = &x->r.outcome;
    const struct time_axis *axis = &x->sketch.axis;
    if (!o->passed)
        evidence_remark(e, evidence_text(e, "The run violates %s at %s, and ends there: %s.",
                                         o->property, evidence_duration(e, o->ended), o->text));
    if (x->f.knows_leaderless && x->f.leaderless.count > 0)
        evidence_remark(e, evidence_text(e,
                                         "The longest time without a leader is %s in the "
                                         "recordings, %s in the simulator.",
                                         evidence_duration(e, recorded_leaderless(x)),
                                         evidence_duration(e, o->leaderless_longest)));
    if (memcmp(x->f.results, o->results, sizeof o->results) != 0)
        evidence_remark(e,
                        evidence_text(e,
                                      "Attempts of actions differ: %s in the recordings; %s in "
                                      "the simulator.",
                                      list_results(e, x->f.results), list_results(e, o->results)));
    if (axis->lead_in > 0)
        evidence_remark(
            e, evidence_text(e,
                             "The cluster is running when the incident begins. The "
                             "scenario gives it %s to elect its first leader; it lacks "
                             "the cooldowns from before, and orders that are not recorded.",
                             evidence_duration(e, axis->lead_in)));
    if (axis->left_out.count > 0)
        evidence_remark(e, evidence_text(e, "Times in which nothing changes are shortened to %s.",
                                         evidence_duration(e, axis->quiet_max)));
}

/* ---- the file ---- */

static void write_elections(struct muster_incident *x, FILE *out)
{
    struct evidence *e = &x->e;
    const int width = (int)strlen(evidence_time(e, e->begin, false));
    if (x->f.elections.count > 0)
        fprintf(out, "#\n#   %-*s  %-10s  %-10s  %s\n", width, "recorded", "here", "simulated",
                "leader");
    for (uint32_t i = 0; i < x->f.elections.count; i++) {
        const struct election *one = &x->f.elections.at[i];
        const muster_time here = draft_time(&x->sketch, &x->r.draft, one->at);
        fprintf(out, "#   %-*s  %-10s  %-10s  %s%s\n", width,
                one->earlier ? "before" : evidence_time(e, one->at, false),
                one->earlier ? "" : evidence_duration(e, here),
                i < x->r.matched ? evidence_duration(e, x->r.outcome.election[i].at) : "no",
                e->names[one->member], one->is_hearsay ? ", as others read in Redis" : "");
    }
}

static void write_heading(struct muster_incident *x, FILE *out)
{
    struct evidence *e = &x->e;
    draft_write_comment(evidence_text(e,
                                      "An incident of cluster '%s', from %s to %s UTC by the clock "
                                      "of %s. Above each entry stands what the recordings show.",
                                      findings_config(&x->f)->cluster,
                                      evidence_time(e, x->f.begin, true),
                                      evidence_time(e, x->f.end, false), e->names[e->clock_member]),
                        0, out);
    fputs("#\n", out);
    draft_write_comment(write_verdict(x), 0, out);
    write_elections(x, out);
    fputs(e->remarks.count > 0 ? "#\n" : "", out);
    for (size_t i = 0; i < e->remarks.count; i++)
        draft_write_comment(e->remarks.at[i], 0, out);
}

static void write_file(struct muster_incident *x, FILE *out)
{
    struct evidence *e = &x->e;
    write_heading(x, out);
    fprintf(out,
            "version: 2\ndescription: what happened to cluster %s on %.10s\ntags: [incident]\n",
            findings_config(&x->f)->cluster, evidence_time(e, x->f.begin, true));
    draft_write(&x->sketch, &x->r.draft, true, out);
    draft_write_leaders(&x->sketch, x->f.elections.count, out);
    recovery_goal_write(&x->sketch.goal, e, out);
    if (has_same_leaderless(x) && x->f.leaderless.count > 0)
        fprintf(out, "  - {leaderless: {longest: %s..%s}}\n",
                evidence_duration(e, leaderless_range(x).from),
                evidence_duration(e, leaderless_range(x).to));
}

static const char *write_text(struct muster_incident *x)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    if (!out)
        muster_memory_short();
    write_file(x, out);
    if (fclose(out) != 0)
        muster_memory_short();
    const char *kept = muster_memory_copy(&x->e.memory, text, size);
    free(text);
    return kept;
}

static const char *write_summary(struct muster_incident *x)
{
    const char *text = write_verdict(x);
    for (size_t i = 0; i < x->e.remarks.count; i++)
        text = evidence_text(&x->e, "%s\n%s", text, x->e.remarks.at[i]);
    return text;
}

/* ---- the steps ---- */

static muster_time time_of(const struct evidence *e, struct muster_incident_limit limit,
                           muster_time otherwise)
{
    if (limit.kind == MUSTER_INCIDENT_BEFORE_END)
        return muster_time_since(e->end, limit.value);
    return limit.kind == MUSTER_INCIDENT_AT ? limit.value : otherwise;
}

/* Returns null, or why no scenario can be made. */
static const char *find_incident(struct muster_incident *x, struct muster_incident_limit since,
                                 struct muster_incident_limit until)
{
    struct evidence *e = &x->e;
    if (e->lives.count == 0)
        return "the recordings have no record of a member";
    evidence_align(e);
    const muster_time begin = muster_time_max(time_of(e, since, 0), e->begin);
    const muster_time end = muster_time_min(time_of(e, until, MUSTER_NEVER), e->end);
    const char *covered =
        evidence_text(e, "the recordings are from %s to %s UTC", evidence_time(e, e->begin, true),
                      evidence_time(e, e->end, true));
    if (begin < end)
        findings_make(&x->f, e, begin, end);
    if (x->f.begin >= x->f.end)
        return evidence_text(e, "nothing is recorded in that time; %s", covered);
    time_axis_make(&x->sketch.axis, &x->f);
    if (x->f.timeline.count > DRAFT_FINDINGS_MAX || x->f.elections.count > DRAFT_ELECTIONS_MAX ||
        time_axis_map(&x->sketch.axis, x->f.end) > RUN_LENGTH_MAX)
        return evidence_text(e,
                             "%zu faults and %zu elections in %s are too much for one scenario; "
                             "choose a part with '--since' and '--until' (%s)",
                             x->f.timeline.count, x->f.elections.count,
                             evidence_duration(e, x->f.end - x->f.begin), covered);
    return NULL;
}

struct muster_incident_result muster_incident_write(struct muster_incident *x,
                                                    struct muster_incident_limit since,
                                                    struct muster_incident_limit until,
                                                    struct muster_incident_config config)
{
    const char *why = find_incident(x, since, until);
    if (!why) {
        x->sketch.f = &x->f;
        recovery_goal_make(&x->sketch.goal, &x->f, x->sketch.axis.left_out.at,
                           x->sketch.axis.left_out.count);
        const struct cluster_section cluster =
            cluster_section_write(&x->f, x->registry, config.path, config.in_scenario);
        x->sketch.cluster = cluster.recorded;
        why = cluster.error ? cluster.error : reproduce(&x->sketch, x->registry, &x->r);
        x->sketch.cluster = cluster.in_file;
    }
    if (why)
        return (struct muster_incident_result){.summary = why};
    remark_on_fit(x);
    const char *text = write_text(x);
    return (struct muster_incident_result){text, write_summary(x), x->r.is_complete};
}
