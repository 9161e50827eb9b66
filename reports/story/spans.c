/* SPDX-License-Identifier: Apache-2.0 */
/* The lanes of a story, and what is drawn on them once the whole run is known. */
#include "core/flat.h"
#include "reports/printable.h"
#include "reports/story/teller.h"
#include "sim/match/call_stack.h"

#include <string.h>

#define FRAMES_SHOWN 3
#define PLACE_SHOWN  120

#define GAP_SHOWN   (500 * MUSTER_MILLISECOND) /* a shorter time without a leader is no span */
#define BEHIND_END  (15 * MUSTER_SECOND) /* a lease is shown so far behind the end of the run */
#define UNKNOWN_END (5 * MUSTER_SECOND)  /* the same of a leader that has no lease */

void *grow(struct muster_memory *m, void **array, size_t *count, size_t size)
{
    if ((*count & (*count - 1)) == 0) { /* 0 or a power of two: full */
        void *larger = muster_memory_take(m, (*count ? 2 * *count : 1) * size);
        if (*count)
            memcpy(larger, *array, *count * size);
        *array = larger;
    }
    return (char *)*array + (*count)++ * size;
}

struct muster_span *add_span(struct teller *t, enum muster_span_kind kind, uint32_t lane,
                             muster_time from, muster_time to, size_t record, const char *words)
{
    struct muster_span *s =
        grow(t->memory, (void **)&t->story->span, &t->story->span_count, sizeof *t->story->span);
    *s = (struct muster_span){kind, lane, from, to, record, words, ""};
    return s;
}

/* Say in which code a fault has hit, if its record knows. */
static const char *with_place(struct teller *t, const struct fault *f)
{
    const struct muster_record *r;
    for (size_t i = f->record + 1; (r = muster_trace_at(t->trace, i)) && r->time == f->from &&
                                   r->kind != MUSTER_EVENT_FIRED; i++) {
        if (!r->stack || r->cause != f->record + 1)
            continue;
        char frames[PLACE_SHOWN + 1];
        struct muster_text text = muster_text_in(frames, sizeof frames);
        const size_t size = muster_stack_length(r->stack, FRAMES_SHOWN, PLACE_SHOWN);
        muster_printable_add(&text, (struct muster_bytes){(const uint8_t *)r->stack, size}, '?');
        return tell(t, "%s in %s", f->words, frames);
    }
    return f->words;
}

static void add_faults(struct teller *t)
{
    for (size_t i = 0; i < t->fault_count; i++) {
        struct fault *f = &t->fault[i];
        f->words = fault_words(t, f);
        add_span(t, MUSTER_SPAN_FAULT, MUSTER_LANE_FAULTS, f->from,
                 f->is_active ? t->story->ended : f->to, f->record, f->words);
        f->words = with_place(t, f);
    }
}

/* True if the member stands still at that time, and so does nothing as a leader. */
static bool is_paused(const struct teller *t, uint32_t process, muster_time at, muster_time *until)
{
    for (size_t i = 0; i < t->story->span_count; i++) {
        const struct muster_span *x = &t->story->span[i];
        if (x->kind == MUSTER_SPAN_PAUSED && x->lane == MUSTER_LANE_OF_MEMBER(process) &&
            x->from <= at && x->to > at) {
            *until = x->to;
            return true;
        }
    }
    return false;
}

/* Mark the time in which two members lead at once, on the lanes of both. A paused one counts only
 * where its lease is what the run failed for. */
static void mark_both(struct teller *t, const struct leadership *a, const struct leadership *b)
{
    muster_time from = a->from > b->from ? a->from : b->from;
    muster_time to = a->to < b->to ? a->to : b->to;
    while (to <= t->story->ended && from < to &&
           (is_paused(t, a->process, from, &from) || is_paused(t, b->process, from, &from)))
        continue;
    if (a->process == b->process || from >= to)
        return;
    add_span(t, MUSTER_SPAN_ALSO_LEADS, MUSTER_LANE_OF_MEMBER(a->process), from, to, b->record,
             "still leads");
    add_span(t, MUSTER_SPAN_ALSO_LEADS, MUSTER_LANE_OF_MEMBER(b->process), from, to, b->record,
             "leads, too");
}

muster_time worked_until(const struct teller *t, const struct leadership *x)
{
    muster_time until = x->to;
    for (size_t i = 0; i < t->story->span_count; i++) {
        const struct muster_span *span = &t->story->span[i];
        if (span->kind == MUSTER_SPAN_PAUSED && span->lane == MUSTER_LANE_OF_MEMBER(x->process) &&
            span->from >= x->from && span->from < x->to && span->to >= x->to)
            until = muster_time_min(until, span->from);
    }
    return until;
}

/* The leaderships are in the order in which they began. */
static void add_leaders(struct teller *t)
{
    struct muster_story *s = t->story;
    const bool violated = strcmp(t->trace->verdict, "violated") == 0 ||
                          strcmp(t->trace->verdict, "expected_failure") == 0;
    muster_time led = MUSTER_NEVER; /* somebody led until then */
    for (size_t i = 0; i < t->lead_count; i++) {
        struct leadership *x = &t->lead[i];
        bool open = x->to == MUSTER_NEVER && x->ends > s->ended;
        if (x->to == MUSTER_NEVER) {
            muster_dur behind = x->ends == MUSTER_NEVER ? UNKNOWN_END : BEHIND_END;
            x->to = muster_time_min(x->ends, s->ended + (open && violated ? behind : 0));
        }
        struct muster_span *span =
            add_span(t, MUSTER_SPAN_LEADS, MUSTER_LANE_OF_MEMBER(x->process), x->from,
                     muster_time_min(x->to, s->ended), x->record, "leads");
        if (x->length > 0)
            span->more = tell(t, "lease of %s", tell_length(t, x->length));
        if (x->to > s->ended)
            add_span(t, MUSTER_SPAN_WOULD_LEAD, MUSTER_LANE_OF_MEMBER(x->process), s->ended, x->to,
                     x->record, "would lead on");
        s->shown = x->to > s->shown ? x->to : s->shown;
        for (size_t k = 0; k < i; k++)
            if (t->lead[k].to > x->from)
                mark_both(t, &t->lead[k], x);
        if (led != MUSTER_NEVER && x->from > led + GAP_SHOWN)
            add_span(t, MUSTER_SPAN_NOBODY_LEADS, UINT32_MAX, led, x->from, x->record,
                     "nobody leads");
        const muster_time worked = worked_until(t, x);
        led = led == MUSTER_NEVER || worked > led ? worked : led;
    }
    if (led != MUSTER_NEVER && s->ended > led + GAP_SHOWN)
        add_span(t, MUSTER_SPAN_NOBODY_LEADS, UINT32_MAX, led, s->ended, t->trace->count - 1,
                 "nobody leads");
}

/* The leadership that a leader record was acquired for; null if it was never confirmed. */
static const struct leadership *lead_of(const struct teller *t, const struct muster_span *span)
{
    const uint32_t holder = muster_trace_at(t->trace, span->record)->process;
    for (const struct leadership *x = t->lead; x && x < t->lead + t->lead_count; x++)
        if (x->process == holder && x->record > span->record && x->from <= span->to)
            return x;
    return NULL;
}

static bool renews_record(const struct teller *t, const struct muster_record *r, uint32_t holder)
{
    if (r->kind != MUSTER_EVENT_EXECUTED || r->process != holder || r->cause == 0)
        return false;
    const struct muster_bytes command = muster_trace_at(t->trace, r->cause - 1)->data;
    return muster_text_equal(muster_flat_first(command), "EVALSHA") &&
           memmem(command.at, command.size, ":leader", strlen(":leader"));
}

/* The store says nothing when the leader record expires. That is when the lease ends, unless the
 * holder has renewed the record since then without a majority. */
static void expire_leader_record(const struct teller *t, struct muster_span *span)
{
    const struct leadership *x = lead_of(t, span);
    const muster_dur length = x ? x->length : t->lead_count > 0 ? t->lead[0].length : 0;
    muster_time ends = x ? x->ends : span->from + length;
    if (length == 0 || ends >= span->to)
        return;
    for (size_t i = x ? x->last_renewal : NONE;
         i < t->trace->count && time_of_record(t, i) < muster_time_min(ends, x->to); i++) {
        const struct muster_record r = *muster_trace_at(t->trace, i);
        if (renews_record(t, &r, x->process))
            ends = muster_time_max(ends, r.time + length);
    }
    span->to = muster_time_min(ends, span->to);
}

static bool is_same_refusal(const struct refusal *a, const struct refusal *b)
{
    return a->process == b->process && a->action == b->action && a->subject == b->subject &&
           a->result == b->result && a->until == b->until;
}

static void add_actions(struct teller *t)
{
    struct muster_story *s = t->story;
    const uint32_t lane = s->lane_count - 1;
    for (size_t i = 0; i < t->job_count; i++) {
        const struct job *x = &t->job[i];
        const bool ended = x->to != MUSTER_NEVER;
        enum muster_span_kind kind = !x->ran ? MUSTER_SPAN_ACTION_NEVER_RAN
                                     : !ended || x->result == MUSTER_RESULT_SUCCESS
                                         ? MUSTER_SPAN_ACTION
                                         : MUSTER_SPAN_ACTION_FAILED;
        struct muster_span *span =
            add_span(t, kind, lane, x->from, ended ? x->to : s->ended, x->record,
                     tell(t, "%s for %s", action_name(t, x->action), member_name(t, x->subject)));
        span->more = !x->ran ? "never ran" : ended ? result_words(x->result) : "running";
    }
    for (size_t i = 0; i < t->refusal_count; i++) {
        const struct refusal *x = &t->refusal[i];
        if (i > 0 && is_same_refusal(&t->refusal[i - 1], x))
            continue; /* it was said again */
        muster_time at = time_of_record(t, x->record);
        struct muster_span *span =
            add_span(t, MUSTER_SPAN_ACTION_BLOCKED, lane, at,
                     x->until > at ? muster_time_min(x->until, s->ended) : at, x->record,
                     tell(t, "%s not run", action_name(t, x->action)));
        span->more = result_words(x->result);
    }
}

static void name_lanes(struct teller *t)
{
    struct muster_story *s = t->story;
    const struct muster_trace *trace = t->trace;
    s->lane = muster_memory_take(t->memory, (trace->name_count + 3) * sizeof *s->lane);
    s->lane[s->lane_count++] = (struct muster_lane){MUSTER_LANE_FAULTS_KIND, "Faults"};
    s->lane[s->lane_count++] = (struct muster_lane){MUSTER_LANE_STORE_KIND, "Store"};
    for (uint32_t i = 0; i < trace->name_count; i++)
        s->lane[s->lane_count++] = (struct muster_lane){MUSTER_LANE_MEMBER_KIND, trace->names[i]};
    if (t->job_count + t->refusal_count > 0)
        s->lane[s->lane_count++] = (struct muster_lane){MUSTER_LANE_ACTIONS_KIND, "Actions"};
}

void add_spans(struct teller *t)
{
    name_lanes(t);
    add_faults(t);
    add_leaders(t);
    for (size_t i = 0; i < t->story->span_count; i++)
        if (t->story->span[i].kind == MUSTER_SPAN_STORE_KNOWS)
            expire_leader_record(t, &t->story->span[i]);
    if (t->job_count + t->refusal_count > 0)
        add_actions(t);
}
