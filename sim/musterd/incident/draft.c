/* SPDX-License-Identifier: Apache-2.0 */
/* The time axis of a scenario, and its text: see draft.h. */
#include "sim/musterd/incident/draft.h"

#include <inttypes.h>
#include <stdlib.h>

#define COLUMNS      100
#define QUIET_LEASES 40 /* after so many leases without an event a cluster has long settled */

/* ---- time ---- */

static int compare_moments(const void *a, const void *b)
{
    const muster_time *x = a, *y = b;
    return *x < *y ? -1 : *x > *y;
}

/* The time before a new action is not quiet: a timer may have been running. */
static muster_time quiet_from(const struct findings *f, struct span gap)
{
    for (size_t i = 0; i < f->runs.count && f->runs.at[i].at < gap.to; i++)
        if (f->runs.at[i].is_first)
            gap.from = muster_time_max(gap.from, f->runs.at[i].at);
    return gap.from;
}

void time_axis_make(struct time_axis *a, const struct findings *f)
{
    const struct muster_config *c = findings_config(f);
    const struct muster_recovery_config *r = &c->recovery;
    LIST_OF(muster_time) moments = {0};
    *a = (struct time_axis){.begin = f->begin};
    a->lead_in = f->from_start ? 0 : 2 * (c->lease_ttl + c->heartbeat_every);
    a->quiet_max = muster_time_max(muster_time_max(QUIET_LEASES * c->lease_ttl, 2 * c->vote_ttl),
                                   r->circuit_open_duration + 2 * r->poll_interval);
    *LIST_ADD(&moments) = f->begin;
    *LIST_ADD(&moments) = f->end;
    for (size_t i = 0; i < f->elections.count; i++)
        *LIST_ADD(&moments) = f->elections.at[i].at;
    for (size_t i = 0; i < f->timeline.count; i++) {
        *LIST_ADD(&moments) = f->timeline.at[i].at;
        *LIST_ADD(&moments) = muster_time_min(f->timeline.at[i].until, f->end);
    }
    qsort(moments.at, moments.count, sizeof *moments.at, compare_moments);
    for (size_t i = 1; i < moments.count; i++) {
        const muster_time from = quiet_from(f, (struct span){moments.at[i - 1], moments.at[i]});
        if (moments.at[i] - from > a->quiet_max)
            *LIST_ADD(&a->left_out) = (struct span){from + a->quiet_max, moments.at[i]};
    }
    free(moments.at);
}

muster_time time_axis_map(const struct time_axis *a, muster_time t)
{
    muster_time mapped = a->lead_in + muster_time_since(t, a->begin);
    for (size_t i = 0; i < a->left_out.count && a->left_out.at[i].from < t; i++)
        mapped -= muster_time_min(t, a->left_out.at[i].to) - a->left_out.at[i].from;
    return mapped;
}

muster_time draft_time(const struct sketch *k, const struct draft *d, muster_time t)
{
    muster_dur delay = 0;
    for (size_t i = 0; i < k->f->elections.count && k->f->elections.at[i].at < t; i++)
        delay = d->delay[i];
    return time_axis_map(&k->axis, t) + delay;
}

/* ---- text ---- */

void draft_write_comment(const char *text, int indent, FILE *out)
{
    const size_t room = (size_t)(COLUMNS - indent - 2);
    while (*text) {
        size_t size = strlen(text);
        if (size > room)
            for (size = room; size > 0 && text[size] != ' ';)
                size--;
        size = size > 0 ? size : strcspn(text, " ");
        fprintf(out, "%*s# %.*s\n", indent, "", (int)size, text);
        text += size + strspn(text + size, " ");
    }
}

/* Whole milliseconds, as "12.5s". */
static void write_time(const char *before, muster_time t, FILE *out)
{
    char room[40];
    struct muster_text text = muster_text_in(room, sizeof room);
    muster_text_add_duration(&text, t / MUSTER_MILLISECOND * MUSTER_MILLISECOND);
    fprintf(out, "%s%s", before, t < MUSTER_MILLISECOND ? "0s" : room);
}

struct writer {
    const struct sketch *k;
    const struct draft *d;
    bool with_comments;
    FILE *out;
    uint32_t entries, tie_breaks; /* written so far */
};

static void begin_entry(struct writer *w, const char *why, const char *key, muster_time at)
{
    if (w->entries == 0)
        fputs("\ntimeline:\n", w->out);
    if (w->with_comments)
        draft_write_comment(why, 2, w->out);
    write_time(key, at, w->out);
}

static void end_entry(struct writer *w)
{
    fprintf(w->out, "%s}\n", w->d->is_optional[w->entries++] ? ", optional: true" : "");
}

static void write_tie_breaks_before(struct writer *w, muster_time t)
{
    struct evidence *e = w->k->f->e;
    for (; w->tie_breaks < w->d->tie_breaks && w->d->tie_break[w->tie_breaks].at < t;
         w->tie_breaks++) {
        const struct tie_break *one = &w->d->tie_break[w->tie_breaks];
        begin_entry(w,
                    !w->with_comments ? ""
                                      : evidence_text(e,
                                                      "Not in the recordings. Chance made %s the "
                                                      "first candidate there; this keeps %s back.",
                                                      e->names[one->winner], e->names[one->rival]),
                    DRAFT_ENTRY, one->at);
        write_time(", for: ", one->length, w->out);
        fprintf(w->out, ", pause: %s", e->names[one->rival]);
        end_entry(w);
    }
}

static void write_finding(struct writer *w, size_t index)
{
    const struct finding *one = &w->k->f->timeline.at[index];
    const muster_time exact = one->is_setup ? 0 : draft_time(w->k, w->d, one->at);
    const muster_time at = exact - exact % MUSTER_MILLISECOND;
    write_tie_breaks_before(w, at);
    if (one->trigger) {
        begin_entry(w, one->why, DRAFT_TRIGGERED,
                    one->not_before > 0 ? draft_time(w->k, w->d, one->not_before) : 0);
        fprintf(w->out, ", %s", one->trigger);
    } else {
        begin_entry(w, one->why, DRAFT_ENTRY, at);
    }
    if (one->kind == FOUND_LASTING && one->until < w->d->horizon)
        write_time(", for: ",
                   muster_time_max(draft_time(w->k, w->d, one->until) - at, MUSTER_MILLISECOND),
                   w->out);
    if (one->every > 0) {
        const muster_time until = muster_time_min(one->until, w->k->f->end);
        write_time(", every: ", one->every, w->out);
        write_time(", until: ",
                   muster_time_max(at + MUSTER_MILLISECOND,
                                   muster_time_min(draft_time(w->k, w->d, until),
                                                   w->d->duration - MUSTER_MILLISECOND)),
                   w->out);
    }
    const char *mark = one->member != MUSTER_NOBODY ? strrchr(one->what, '@') : NULL;
    if (mark)
        fprintf(w->out, ", %.*s%s%s", (int)(mark - one->what), one->what,
                w->d->by_role[index] ? "leader" : w->k->f->e->names[one->member], mark + 1);
    else
        fprintf(w->out, ", %s", one->what);
    end_entry(w);
}

static void write_assumptions(const struct findings *f, FILE *out)
{
#define X(id, name, what) name,
    static const char *const names[] = {MUSTER_ASSUMPTIONS(X)};
#undef X
    uint32_t broken = 0;
    for (size_t i = 0; i < f->timeline.count; i++)
        broken |= f->timeline.at[i].breaks;
    const char *before = "assumptions: {";
    for (uint32_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (broken >> i & 1) {
            fprintf(out, "%s%s: false", before, names[i]);
            before = ", ";
        }
    }
    fputs(broken ? "}\n" : "", out);
}

static void write_world(const struct findings *f, FILE *out)
{
    if (f->latency_max > 0)
        fprintf(out, "network: {latency: %s..%s}\n", evidence_duration(f->e, f->latency_min),
                evidence_duration(f->e, f->latency_max));
    if (f->replicas > 0)
        fprintf(out, "store: {replicas: %u}\n", (unsigned)f->replicas);
    for (size_t i = 0; i < f->targets.count; i++)
        fprintf(out, "%s  %s: {runs: %s, %s, on_crash: %s}\n", i == 0 ? "targets:\n" : "",
                f->targets.at[i].action, f->targets.at[i].action, f->targets.at[i].behaviour,
                f->targets.at[i].dies ? "dies" : "continues");
    write_assumptions(f, out);
}

void draft_write(const struct sketch *k, const struct draft *d, bool with_comments, FILE *out)
{
    const struct findings *f = k->f;
    struct writer w = {.k = k, .d = d, .with_comments = with_comments, .out = out};
    fprintf(out, "seeds: %" PRIu64 "\n", d->seed);
    write_time("duration: ", d->duration, out);
    fprintf(out, "\n%s\n%s", d->is_lenient ? "lenient: true\n" : "", k->cluster);
    write_world(f, out);
    for (size_t i = 0; i < f->timeline.count && f->timeline.at[i].at < d->horizon; i++)
        write_finding(&w, i);
    write_tie_breaks_before(&w, MUSTER_NEVER);
}

void draft_write_leaders(const struct sketch *k, size_t count, FILE *out)
{
    fputs("\nexpect:\n  - {leaders: [", out);
    for (size_t i = 0; i < count; i++)
        fprintf(out, "%s%s", i > 0 ? ", " : "", k->f->e->names[k->f->elections.at[i].member]);
    fputs("]}\n", out);
}
