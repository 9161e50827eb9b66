/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the story of a trace out of its parts. */
#include "reports/story/teller.h"
#include "config/yaml/color_codes.h"
#include "config/yaml/inert_text.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

muster_time time_of_record(const struct teller *t, size_t record)
{
    return muster_trace_at(t->trace, record)->time;
}

const char *tell(struct teller *t, const char *format, ...)
{
    char room[1024];
    va_list ap;
    va_start(ap, format);
    vsnprintf(room, sizeof room, format, ap);
    va_end(ap);
    (void)muster_colors_remove(room, strlen(room));
    muster_inert_comment(room);
    return muster_memory_copy(t->memory, room, strlen(room));
}

const char *tell_length(struct teller *t, muster_dur length)
{
    const double seconds = (double)length / (double)MUSTER_SECOND;
    if (length >= 120 * MUSTER_SECOND)
        return tell(t, "%.0f min", seconds / 60);
    if (length >= MUSTER_SECOND)
        return tell(t, length % MUSTER_SECOND == 0 ? "%.0f s" : "%.1f s", seconds);
    if (length >= MUSTER_MILLISECOND)
        return tell(t, "%.0f ms", seconds * 1e3);
    return tell(t, "%.0f us", seconds * 1e6);
}

const char *tell_time(struct teller *t, muster_time at)
{
    return tell(t, "%.1f s", (double)(at - t->story->began) / (double)MUSTER_SECOND);
}

const char *member_name(const struct teller *t, uint64_t member)
{
    return member < t->trace->name_count ? t->trace->names[member] : "?";
}

const char *end_name(const struct teller *t, uint64_t end)
{
    if (end < t->words.endpoint_count)
        return t->words.endpoints[end];
    return end < t->trace->members ? member_name(t, end) : "the store";
}

const char *action_name(const struct teller *t, uint64_t action)
{
    return action < t->words.action_count ? t->words.actions[action] : "an action";
}

static int compare_spans(const void *a, const void *b)
{
    const struct muster_span *x = a, *y = b;
    if (x->lane != y->lane)
        return x->lane < y->lane ? -1 : 1;
    if (x->from != y->from)
        return x->from < y->from ? -1 : 1;
    if (x->kind != y->kind)
        return x->kind < y->kind ? -1 : 1;
    return x->record < y->record ? -1 : x->record > y->record;
}

struct muster_story *muster_story_tell(const struct muster_trace *trace)
{
    struct muster_story *s = calloc(1, sizeof *s);
    struct teller *t = calloc(1, sizeof *t);
    if (!s || !t)
        muster_memory_short();
    *t = (struct teller){.story = s, .trace = trace, .memory = &s->memory};
    t->words = muster_trace_words(trace);
    s->trace = trace;
    s->teller = t;
    s->why = s->title = "";
    if (trace->count > 0) {
        const bool recorded = strcmp(trace->verdict, "recorded") == 0 ||
                              (trace->scenario && muster_trace_is_recording(trace));
        s->began = recorded ? time_of_record(t, 0) : 0; /* a scenario has its own times */
        s->ended = time_of_record(t, trace->count - 1);
    }
    s->ended = muster_time_max(s->ended, trace->failed_at);
    s->shown = s->ended;
    follow_records(t);
    find_operations(t);
    find_phases(t);
    add_spans(t);
    explain_run(t);
    if (s->span_count > 0)
        qsort(s->span, s->span_count, sizeof *s->span, compare_spans);
    return s;
}

muster_time muster_step_time(const struct muster_story *s, const struct muster_step *step)
{
    return step->unrecorded_at ? step->unrecorded_at : time_of_record(s->teller, step->record);
}

void muster_story_free(struct muster_story *s)
{
    if (!s)
        return;
    for (struct document *d = s->teller->documents; d; d = d->next)
        muster_document_free(&d->parsed);
    muster_sources_free(&s->teller->texts);
    free(s->teller);
    muster_memory_free(&s->memory);
    free(s);
}
