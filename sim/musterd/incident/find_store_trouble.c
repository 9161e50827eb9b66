/* SPDX-License-Identifier: Apache-2.0 */
/* Finds why requests to Redis failed. If they fail for every member that is awake, the fault is
 * Redis's; if another member gets answers meanwhile, it is the link's. */
#include "sim/musterd/incident/findings.h"

#include <stdlib.h>

/* Requests that fail without an answer between them: of one life, or of all. */
struct trouble {
    struct span when;
    muster_time last; /* the last failure */
    struct muster_member_set members;
    uint32_t failed[ANSWER_KINDS];
    bool is_explained;
};

struct troubles {
    struct findings *f;
    LIST_OF(struct trouble) of_one, of_all;
};

static bool is_failure(const struct sighting *s)
{
    return s->answer.how != ANSWER_OK && s->answer.how != ANSWER_ERROR;
}

static bool has_begun(const struct trouble *t)
{
    return muster_member_set_count(t->members) > 0;
}

/* True if a witness is not among the members. */
static bool is_one_spared(struct muster_member_set witnesses, struct muster_member_set members)
{
    return muster_member_set_count(muster_member_set_without(witnesses, members)) > 0;
}

static void add_failure(struct trouble *t, const struct sighting *s)
{
    const muster_time began = s->answer.how == ANSWER_TIMEOUT ? s->since : s->at;
    t->when.from = has_begun(t) ? muster_time_min(t->when.from, began) : began;
    t->last = s->at;
    muster_member_set_add(&t->members, s->member);
    t->failed[s->answer.how]++;
}

/* Take a trouble that has ended. answered: when the next answer came; MUSTER_NEVER: none did. */
static struct trouble close_trouble(struct trouble *open, muster_time answered)
{
    struct trouble t = *open;
    t.when.to = answered == MUSTER_NEVER ? answered : time_between(t.last, answered);
    *open = (struct trouble){0};
    return t;
}

static void close_common_trouble(struct troubles *x, struct trouble *open, muster_time answered)
{
    const struct trouble t = close_trouble(open, answered);
    if (has_begun(&t) && !is_one_spared(findings_witnesses(x->f, t.last), t.members))
        *LIST_ADD(&x->of_all) = t;
}

static void collect_troubles(struct troubles *x)
{
    struct evidence *e = x->f->e;
    struct trouble *open = muster_memory_take(&e->memory, e->lives.count * sizeof *open);
    struct trouble common = {0};
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->kind == SEEN_ANSWER && is_failure(s)) {
            add_failure(&open[s->life], s);
            add_failure(&common, s);
        } else if (s->kind == SEEN_ANSWER) {
            if (has_begun(&open[s->life]))
                *LIST_ADD(&x->of_one) = close_trouble(&open[s->life], s->at);
            close_common_trouble(x, &common, s->at);
        }
    }
    close_common_trouble(x, &common, MUSTER_NEVER);
    for (size_t i = 0; i < e->lives.count; i++) {
        const muster_time end = e->lives.at[i].end;
        if (has_begun(&open[i]))
            *LIST_ADD(&x->of_one) = close_trouble(&open[i], end >= x->f->end ? MUSTER_NEVER : end);
    }
}

static int compare_troubles(const void *a, const void *b)
{
    const struct trouble *x = a, *y = b;
    if (x->when.from != y->when.from)
        return x->when.from < y->when.from ? -1 : 1;
    return (int)muster_member_set_at(x->members, 0) - (int)muster_member_set_at(y->members, 0);
}

/* "3 time out, 12 find no connection" */
static const char *count_failures(struct evidence *e, const struct trouble *t)
{
    static const char *const words[ANSWER_KINDS] = {[ANSWER_REPLICA] = "answered READONLY",
                                                    [ANSWER_REFUSED] = "without a connection",
                                                    [ANSWER_BROKEN] = "with the connection lost",
                                                    [ANSWER_TIMEOUT] = "timed out"};
    const char *text = "";
    for (uint32_t i = 0; i < ANSWER_KINDS; i++)
        if (t->failed[i] > 0)
            text = evidence_text(e, "%s%s%u %s", text, *text ? ", " : "", (unsigned)t->failed[i],
                                 words[i]);
    return text;
}

static const char *describe(struct findings *f, const struct trouble *t)
{
    return evidence_text(f->e, "Every request of %s to Redis fails %s (%s)",
                         findings_names(f, t->members), findings_span_text(f, t->when),
                         count_failures(f->e, t));
}

/* Connections broke, and the next ones worked. */
static bool is_reset(const struct findings *f, const struct trouble *t)
{
    return t->failed[ANSWER_TIMEOUT] == 0 &&
           t->last - t->when.from < findings_config(f)->request_timeout / 10;
}

/* Mark the troubles of single members that a fault of Redis accounts for. A member notices late
 * that Redis is back: it pauses between its connections. */
static void explain_within(struct troubles *x, struct span fault)
{
    const muster_dur slack = findings_silence_limit(x->f);
    for (size_t i = 0; i < x->of_one.count; i++) {
        struct trouble *t = &x->of_one.at[i];
        const struct span near = {muster_time_since(fault.from, slack / 4),
                                  muster_time_add(fault.to, slack / 4)};
        t->is_explained |= spans_overlap(t->when, near) && t->when.from + slack / 2 >= fault.from &&
                           t->when.to <= muster_time_add(fault.to, slack);
    }
}

/* ---- faults of Redis ---- */

/* Members meet a demoted master at their next write each, and leave it. */
static void add_demotion(struct troubles *x, size_t first)
{
    struct findings *f = x->f;
    struct trouble all = x->of_one.at[first];
    for (size_t i = first + 1; i < x->of_one.count; i++) {
        struct trouble *t = &x->of_one.at[i];
        if (t->failed[ANSWER_REPLICA] == 0 ||
            t->when.from > muster_time_add(all.when.to, findings_config(f)->heartbeat_every))
            continue;
        t->is_explained = true;
        all.members = muster_member_set_union(all.members, t->members);
        if (t->failed[ANSWER_REFUSED] > 0)
            all.when.to = muster_time_max(all.when.to, t->when.to);
        all.failed[ANSWER_REFUSED] += t->failed[ANSWER_REFUSED];
    }
    x->of_one.at[first].is_explained = true;
    f->replicas = f->replicas > 0 ? f->replicas : 1;
    if (all.failed[ANSWER_REFUSED] > 0)
        findings_add(f, FOUND_LASTING, all.when, "store: stale_address",
                     evidence_text(f->e, "New connections find no master %s.",
                                   findings_span_text(f, all.when)));
    findings_add_instant(f, all.when.from, "store: demote",
                         evidence_text(f->e,
                                       "From %s Redis answers READONLY to %s: a failover has made "
                                       "it a replica.",
                                       evidence_time(f->e, all.when.from, false),
                                       findings_names(f, all.members)))
        ->side_effect = SIDE_OUTAGE;
    explain_within(x, all.when);
    for (size_t i = 0; i < x->of_all.count; i++)
        x->of_all.at[i].is_explained |= spans_overlap(x->of_all.at[i].when, all.when);
}

/* True if one member alone tells of a trouble, while others run whose recordings are missing. */
static bool has_one_witness(const struct findings *f, const struct trouble *t)
{
    bool others = false;
    for (uint32_t i = 0; i < f->e->members; i++)
        others |= !muster_member_set_has(t->members, i) && !findings_is_away(f, i, t->last);
    return others && muster_member_set_count(t->members) <= 1;
}

static void add_outage(struct troubles *x, const struct trouble *t)
{
    struct findings *f = x->f;
    const bool hangs =
        t->failed[ANSWER_TIMEOUT] > 0 && 8 * t->failed[ANSWER_TIMEOUT] >= t->failed[ANSWER_REFUSED];
    if (is_reset(f, t) || (hangs && has_one_witness(f, t)))
        return; /* left to the troubles of single members */
    const char *why = evidence_text(
        f->e, "%s: %s", describe(f, t),
        hangs ? "Redis hangs, or nobody reaches it."
              : "Redis is down. It restarts or a replica takes over; members cannot tell which.");
    findings_add(f, FOUND_LASTING, t->when, hangs ? "partition: [[all], [store]]" : "store: crash",
                 why)
        ->side_effect = SIDE_OUTAGE;
    explain_within(x, t->when);
}

/* Redis resets its connections if that happens to all members at about one time. */
static void add_reset(struct troubles *x, size_t first)
{
    struct findings *f = x->f;
    const muster_time at = x->of_one.at[first].when.from;
    struct muster_member_set members = {{0}};
    for (size_t i = first; i < x->of_one.count; i++) {
        struct trouble *t = &x->of_one.at[i];
        if (t->is_explained || !is_reset(f, t) ||
            t->when.from > at + findings_config(f)->poll_every)
            continue;
        t->is_explained = true;
        members = muster_member_set_union(members, t->members);
    }
    if (findings_with(f, SIDE_SPLIT, MUSTER_NOBODY,
                      (struct span){at, at + findings_config(f)->poll_every}))
        return;
    const bool of_all =
        muster_member_set_count(members) > 1 && !is_one_spared(findings_witnesses(f, at), members);
    const char *names = findings_names(f, members);
    findings_add_instant(f, at, of_all ? "store: reset" : evidence_text(f->e, "reset: [%s]", names),
                         evidence_text(f->e,
                                       "At %s the connections of %s to Redis end; the next ones "
                                       "work.",
                                       evidence_time(f->e, at, false), names))
        ->side_effect = of_all ? SIDE_OUTAGE : SIDE_NONE;
}

/* ---- faults of links ---- */

static void add_cut(struct findings *f, const struct trouble *t)
{
    const bool is_sure = is_one_spared(findings_witnesses(f, t->last), t->members);
    findings_add(f, FOUND_LASTING, t->when, "partition: [[@], [store]]",
                 evidence_text(f->e, "%s%s", describe(f, t),
                               is_sure ? ", while others get answers."
                                       : ". No other recording tells whether Redis itself hung."))
        ->member = (uint16_t)muster_member_set_at(t->members, 0);
}

/* ---- errors ---- */

struct errors {
    const char *word; /* null: there are none */
    struct span when;
    struct muster_member_set members;
};

/* The error of the fake Redis that members treat as they treat this one; null: it has none. */
static const char *error_to_answer(const char *word)
{
    static const char *const same[][2] = {
        {"LOADING", "LOADING"},
        {"MASTERDOWN", "MASTERDOWN"},
        {"MISCONF", "MISCONF"},
        {"OOM", "OOM"},
        {"BUSY", "BUSY"},
        {"NOREPLICAS", "NOREPLICAS"},
        {"NOAUTH", "NOAUTH"},
        {"NOPERM", "NOPERM"},
        {"UNKILLABLE", "UNKILLABLE"},
        {"MOVED", "MOVED"},
        {"ASK", "ASK"},
        {"WRONGPASS", "NOAUTH"},
        {"CLUSTERDOWN", "LOADING"},
        {"TRYAGAIN", "LOADING"},
    };
    for (size_t i = 0; i < sizeof same / sizeof *same; i++)
        if (strcmp(word, same[i][0]) == 0)
            return same[i][1];
    return NULL;
}

static void add_errors(struct findings *f, const struct errors *run)
{
    struct evidence *e = f->e;
    const struct muster_config *c = findings_config(f);
    const char *answer = error_to_answer(run->word), *names = findings_names(f, run->members);
    const struct span when = {run->when.from, run->when.to + c->poll_every / 4};
    const char *why =
        evidence_text(e, "Redis answers %s to %s %s.",
                      answer ? run->word : evidence_quote(e, muster_text_bytes(run->word)), names,
                      findings_span_text(f, run->when));
    const struct muster_member_set witnesses =
        muster_member_set_common(findings_witnesses(f, run->when.from),
                                 findings_witnesses(f, run->when.to));
    const bool spares_others = run->when.to - run->when.from > findings_silence_limit(f) &&
                               is_one_spared(witnesses, run->members);
    if (!answer && spans_overlap(when, (struct span){f->begin, f->end}))
        evidence_remark(e, evidence_text(e, "%s The fake Redis has no such error.", why));
    else if (answer && spares_others)
        findings_add(f, FOUND_LASTING, when, evidence_text(e, "partition: [[%s], [store]]", names),
                     evidence_text(e, "%s It serves the others, so this is played as a cut.", why));
    else if (answer)
        findings_add(f, FOUND_LASTING, when, evidence_text(e, "store: answer, error: %s", answer),
                     why);
}

static void find_errors(struct findings *f)
{
    const struct evidence *e = f->e;
    struct errors run = {0};
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->kind != SEEN_ANSWER || s->answer.how != ANSWER_ERROR)
            continue;
        if (run.word && (strcmp(run.word, s->answer.error) != 0 ||
                         s->at > run.when.to + findings_silence_limit(f))) {
            add_errors(f, &run);
            run.word = NULL;
        }
        if (!run.word)
            run = (struct errors){.word = s->answer.error, .when.from = s->since};
        run.when.to = s->at;
        muster_member_set_add(&run.members, s->member);
    }
    if (run.word)
        add_errors(f, &run);
}

void find_store_trouble(struct findings *f)
{
    struct troubles x = {.f = f};
    collect_troubles(&x);
    if (x.of_one.count > 0)
        qsort(x.of_one.at, x.of_one.count, sizeof *x.of_one.at, compare_troubles);
    for (size_t i = 0; i < x.of_one.count; i++)
        if (!x.of_one.at[i].is_explained && x.of_one.at[i].failed[ANSWER_REPLICA] > 0)
            add_demotion(&x, i);
    for (size_t i = 0; i < x.of_all.count; i++)
        if (!x.of_all.at[i].is_explained)
            add_outage(&x, &x.of_all.at[i]);
    for (size_t i = 0; i < x.of_one.count; i++) {
        const struct trouble *t = &x.of_one.at[i];
        if (!t->is_explained && is_reset(f, t))
            add_reset(&x, i);
        else if (!t->is_explained)
            add_cut(f, t);
    }
    find_errors(f);
    free(x.of_one.at);
    free(x.of_all.at);
}
