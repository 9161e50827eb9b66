/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the finders, and keeps what lies within the incident: see findings.h. */
#include "sim/musterd/incident/findings.h"

#include <stdlib.h>

struct finding *findings_add(struct findings *f, enum finding_kind kind, struct span when,
                             const char *what, const char *why)
{
    struct finding *one = LIST_ADD(&f->timeline);
    *one = (struct finding){.kind = kind,
                            .at = when.from,
                            .until = muster_time_max(when.from, when.to),
                            .what = what,
                            .why = why,
                            .member = MUSTER_NOBODY,
                            .number = f->timeline.count};
    return one;
}

struct finding *findings_add_instant(struct findings *f, muster_time at, const char *what,
                                     const char *why)
{
    return findings_add(f, FOUND_INSTANT, (struct span){at, at}, what, why);
}

const struct finding *findings_with(const struct findings *f, enum side_effect effect,
                                    uint32_t member, struct span within)
{
    const struct finding *first = NULL;
    for (size_t i = 0; i < f->timeline.count; i++) {
        const struct finding *one = &f->timeline.at[i];
        if (one->side_effect == effect && one->member == member &&
            spans_overlap(within, (struct span){one->at, one->until}) &&
            (!first || one->at < first->at))
            first = one;
    }
    return first;
}

bool findings_is_away(const struct findings *f, uint32_t member, muster_time t)
{
    return findings_with(f, SIDE_AWAY, member, (struct span){t, t}) != NULL;
}

struct muster_member_set findings_witnesses(const struct findings *f, muster_time t)
{
    struct muster_member_set members = {{0}};
    for (uint32_t i = 0; i < f->e->members; i++)
        if (evidence_life_at(f->e, i, t) && !findings_is_away(f, i, t))
            muster_member_set_add(&members, i);
    return members;
}

const char *findings_names(struct findings *f, struct muster_member_set members)
{
    const char *text = "";
    for (uint32_t i = 0; i < f->e->members; i++)
        if (muster_member_set_has(members, i))
            text = evidence_text(f->e, "%s%s%s", text, *text ? ", " : "", f->e->names[i]);
    return text;
}

const char *findings_span_text(struct findings *f, struct span s)
{
    const char *from = evidence_time(f->e, s.from, false);
    if (s.to == MUSTER_NEVER)
        return evidence_text(f->e, "from %s on", from);
    return evidence_text(f->e, "from %s to %s", from, evidence_time(f->e, s.to, false));
}

static int compare_findings(const void *a, const void *b)
{
    const struct finding *x = a, *y = b;
    if (x->is_setup != y->is_setup)
        return x->is_setup ? -1 : 1;
    if (x->at != y->at)
        return x->at < y->at ? -1 : 1;
    return x->number < y->number ? -1 : x->number > y->number;
}

/* Drop what is over when the incident begins or comes after its end, and cut the rest to fit. */
static void clip_timeline(struct findings *f)
{
    size_t kept = 0;
    for (size_t i = 0; i < f->timeline.count; i++) {
        struct finding one = f->timeline.at[i];
        if (one.at >= f->end || (one.at < f->begin && one.until <= f->begin))
            continue;
        one.at = muster_time_max(one.at, f->begin);
        one.until = one.until >= f->end ? MUSTER_NEVER : one.until;
        f->timeline.at[kept++] = one;
    }
    f->timeline.count = kept;
    if (kept > 0)
        qsort(f->timeline.at, kept, sizeof *f->timeline.at, compare_findings);
}

/* The config of the first life that lasts into the incident. */
static uint32_t first_config(const struct evidence *e, muster_time begin)
{
    for (size_t i = 0; i < e->lives.count; i++)
        if (e->lives.at[i].end >= begin)
            return e->lives.at[i].config;
    return 0;
}

void findings_make(struct findings *f, struct evidence *e, muster_time begin, muster_time end)
{
    *f = (struct findings){.e = e, .begin = begin, .end = end, .config = first_config(e, begin)};
    find_elections(f);
    find_process_faults(f);
    find_split_store(f);
    find_store_trouble(f);
    find_slow_links(f);
    find_lost_keys(f);
    find_disk_trouble(f);
    find_unrecorded_step_downs(f);
    find_health(f);
    find_orders(f);
    find_anomalies(f);
    find_runs(f);
    find_action_results(f);
    find_program_exits(f);
    find_leaderless_times(f);
    clip_timeline(f);
}

void findings_free(struct findings *f)
{
    free(f->other_configs.at);
    free(f->targets.at);
    free(f->timeline.at);
    free(f->elections.at);
    free(f->runs.at);
    free(f->leaderless.at);
}
