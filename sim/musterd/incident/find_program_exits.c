/* SPDX-License-Identifier: Apache-2.0 */
/* Finds when the program of `while_leading` ended by itself, and how long it took to stop. A leader
 * whose program keeps failing hands over, and a shutdown waits for the program and `on_change`. */
#include "sim/musterd/incident/findings.h"

#define MOMENT (10 * MUSTER_MILLISECOND) /* shorter than the pause before a program starts again */

/* Short runs of one member's program, one after the other, with one exit code. */
struct short_runs {
    const struct sighting *first, *last; /* their exits; null: there are none */
    uint32_t count;
    muster_dur lasted;      /* together */
    muster_time not_before; /* the entry of the exit before them has ended */
};

/* next: when a run starts that is not one of these; MUSTER_NEVER: none does. */
static void end_short_runs(struct findings *f, struct short_runs *runs, muster_time next)
{
    struct evidence *e = f->e;
    if (!runs->first)
        return;
    const muster_dur slack = findings_config(f)->lease_ttl / 3;
    const struct span seen = {runs->first->since, runs->last->at};
    const char *length = evidence_duration(e, runs->lasted / runs->count);
    const unsigned code = runs->first->program.code;
    findings_add(
        f, FOUND_LASTING,
        (struct span){muster_time_max(muster_time_since(seen.from, slack), runs->not_before),
                      muster_time_min(next, seen.to + slack)},
        evidence_text(e, "program: %s, exits_after: %s, code: %u", e->names[runs->first->member],
                      length, code),
        evidence_text(e, "The program of %s exits with %u after about %s, in %u of its runs %s.",
                      e->names[runs->first->member], code, length, (unsigned)runs->count,
                      findings_span_text(f, seen)));
    *runs = (struct short_runs){.not_before = muster_time_min(next, seen.to + slack)};
}

static void add_late_exit(struct findings *f, const struct sighting *s)
{
    struct evidence *e = f->e;
    findings_add(f, FOUND_LASTING, (struct span){s->at, s->at + MOMENT},
                 evidence_text(e, "program: @, exits_after: 1ms, code: %u",
                               (unsigned)s->program.code),
                 evidence_text(e, "At %s the program of %s exits with %u, after %s.",
                               evidence_time(e, s->at, false), e->names[s->member],
                               (unsigned)s->program.code, evidence_duration(e, s->at - s->since)))
        ->member = s->member;
}

/* The simulator draws these times at random unless it is told, so a restart could take far longer
 * than it did. Adds an entry for the first sighting of a kind, and for each that differs. */
static void add_durations(struct findings *f, uint32_t member, enum sighting_kind kind,
                          const char *key, const char *subject)
{
    struct evidence *e = f->e;
    const muster_dur alike = findings_config(f)->poll_every / 4;
    const struct sighting *last = NULL;
    muster_dur stated = 0;
    for (size_t i = evidence_find(e, f->begin); i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->kind != kind || s->member != member || s->since >= f->end)
            continue;
        const muster_dur took = muster_time_max(s->at - s->since, MUSTER_MILLISECOND);
        if (!last || took > stated + alike || stated > took + alike) {
            const char *length = evidence_duration(e, took);
            findings_add_instant(f, last ? time_between(last->since, s->since) : f->begin,
                                 evidence_text(e, "program: %s, %s: %s", e->names[member], key,
                                               length),
                                 evidence_text(e, "%s of %s takes %s at %s.", subject,
                                               e->names[member], length,
                                               evidence_time(e, s->since, false)));
            stated = took;
        }
        last = s;
    }
}

void find_program_exits(struct findings *f)
{
    const struct evidence *e = f->e;
    const muster_dur lease = findings_config(f)->lease_ttl;
    struct short_runs open[MUSTER_MEMBERS_MAX] = {0};
    muster_time started[MUSTER_MEMBERS_MAX] = {0}; /* the last run of each member */
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        struct short_runs *runs = &open[s->member];
        if (s->kind == SEEN_PROGRAM_START)
            started[s->member] = s->at;
        if (s->kind != SEEN_PROGRAM_EXIT)
            continue;
        const bool is_short = s->at - s->since < lease;
        if (runs->first && (!is_short || s->program.code != runs->first->program.code ||
                            s->since > runs->last->at + 2 * lease))
            end_short_runs(f, runs, s->since);
        if (!is_short) {
            add_late_exit(f, s);
            runs->not_before = s->at + 2 * MOMENT;
            continue;
        }
        runs->first = runs->first ? runs->first : s;
        runs->last = s;
        runs->count++;
        runs->lasted += s->at - s->since;
    }
    for (uint32_t i = 0; i < e->members; i++) {
        add_durations(f, i, SEEN_PROGRAM_STOP, "stops_in", "Stopping the program");
        add_durations(f, i, SEEN_ON_CHANGE, "on_change_takes", "The on_change command");
        end_short_runs(f, &open[i],
                       open[i].last && started[i] > open[i].last->at ? started[i] : MUSTER_NEVER);
    }
}
