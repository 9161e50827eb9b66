/* SPDX-License-Identifier: Apache-2.0 */
/* The evidence's memory, its texts, and questions to it: see evidence.h. */
#include "sim/musterd/incident/evidence.h"

#include "config/yaml/document_write.h"
#include "core/base/text.h"

#include <stdarg.h>
#include <stdlib.h>
#include <time.h>

#define DAY (86400 * MUSTER_SECOND)

void *incident_grow(void *at, size_t count, size_t *room, size_t size)
{
    if (count == *room) {
        *room = *room > 0 ? 2 * *room : 16;
        at = realloc(at, *room * size);
        if (!at)
            muster_memory_short();
    }
    memset((char *)at + count * size, 0, size);
    return at;
}

void evidence_free(struct evidence *e)
{
    for (size_t i = 0; i < e->lives.count; i++)
        free(e->lives.at[i].seen.at);
    free(e->lives.at);
    free(e->configs.at);
    free((void *)e->remarks.at);
    free(e->seen.at);
    muster_memory_free(&e->memory);
}

/* ---- texts ---- */

const char *evidence_text(struct evidence *e, const char *format, ...)
{
    char *text;
    va_list arguments;
    va_start(arguments, format);
    const int size = vasprintf(&text, format, arguments);
    va_end(arguments);
    if (size < 0)
        muster_memory_short();
    const char *kept = muster_memory_copy(&e->memory, text, (size_t)size);
    free(text);
    return kept;
}

void evidence_remark(struct evidence *e, const char *text)
{
    for (size_t i = 0; i < e->remarks.count; i++)
        if (strcmp(e->remarks.at[i], text) == 0)
            return;
    *LIST_ADD(&e->remarks) = text;
}

const char *evidence_time(struct evidence *e, muster_time t, bool with_date)
{
    const time_t seconds = (time_t)(t / MUSTER_SECOND);
    struct tm parts = {0};
    char date[32] = "", time_of_day[16];
    gmtime_r(&seconds, &parts);
    if (with_date || e->end - e->begin >= DAY)
        strftime(date, sizeof date, "%Y-%m-%d ", &parts);
    strftime(time_of_day, sizeof time_of_day, "%H:%M:%S", &parts);
    return evidence_text(e, "%s%s.%03u", date, time_of_day,
                         (unsigned)(t / MUSTER_MILLISECOND % 1000));
}

const char *evidence_duration(struct evidence *e, muster_dur length)
{
    const muster_dur unit =
        length < 10 * MUSTER_MILLISECOND ? MUSTER_MICROSECOND : MUSTER_MILLISECOND;
    char room[40];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_text_add_duration(&t, (length + unit / 2) / unit * unit);
    return evidence_text(e, "%s", length < unit / 2 ? "0s" : room);
}

const char *evidence_quote(struct evidence *e, struct muster_bytes text)
{
    return muster_document_string(evidence_text(e, "%.*s", (int)text.size, (const char *)text.at),
                                  &e->memory);
}

/* ---- questions ---- */

const struct life *evidence_life_at(const struct evidence *e, uint32_t member, muster_time t)
{
    for (size_t i = 0; i < e->lives.count; i++) {
        const struct life *l = &e->lives.at[i];
        if (l->member == member && l->begin <= t && t <= l->end)
            return l;
    }
    return NULL;
}

size_t evidence_find(const struct evidence *e, muster_time t)
{
    size_t low = 0, high = e->seen.count;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (e->seen.at[middle].at < t)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

uint16_t evidence_member(const struct evidence *e, const char *name)
{
    for (uint32_t i = 0; i < e->members; i++)
        if (strcmp(e->names[i], name) == 0)
            return (uint16_t)i;
    return MUSTER_NOBODY;
}
