/* SPDX-License-Identifier: Apache-2.0 */
/* See lasting_errors.h. */
#include "reports/story/lasting_errors.h"

#include "reports/logs/log_lines.h"
#include "sim/runner/external_tool.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#define LINE_SIZE   240 /* bytes that are compared and quoted */
#define REPEATS_MIN 3
#define DIGITS      "0123456789"

struct last_error {
    char line[LINE_SIZE];
    bool is_cut;
    uint64_t repeats; /* since the last fault; 0 if it also came before the first */
};

static void copy_line(const struct muster_record *r, char line[static LINE_SIZE])
{
    size_t size = r->data.size < LINE_SIZE ? r->data.size : LINE_SIZE - 1;
    while (size > 0 && size < r->data.size && (r->data.at[size] & 0xc0) == 0x80)
        size--; /* to the start of a UTF-8 character */
    memcpy(line, r->data.at, size);
    line[size] = 0;
}

/* An indented line is a part of a stack trace. */
static bool is_error(const char *line)
{
    return line[0] != ' ' && line[0] != '\t' &&
           (strstr(line, "rror") || strstr(line, "ERROR") || strstr(line, "xception"));
}

static bool differ_only_in_numbers(const char *a, const char *b)
{
    for (;; a++, b++) {
        a += strspn(a, DIGITS);
        b += strspn(b, DIGITS);
        if (!*a || *a != *b)
            return *a == *b;
    }
}

static void read_trace(const struct muster_trace *t, struct last_error *errors)
{
    const struct muster_kinds lines = muster_kinds_of(MUSTER_EVENT_NOTE + MUSTER_SERVICE_PRINTED);
    struct muster_kinds faults = muster_kinds_of(MUSTER_EVENT_FIRED);
    muster_kinds_add(&faults, MUSTER_EVENT_ENDED);
    const size_t last = muster_trace_find_back(t, &faults, t->count);
    if (last == MUSTER_NO_RECORD)
        return;
    const size_t first = muster_trace_find(t, &faults, 0);
    assert(first <= last);
    for (size_t i = t->count; (i = muster_trace_find_back(t, &lines, i)) != MUSTER_NO_RECORD;) {
        const struct muster_record *r = muster_trace_at(t, i);
        char line[LINE_SIZE];
        if (r->process >= t->members || r->data.size == 0 || (i > first && i < last))
            continue;
        struct last_error *e = &errors[r->process];
        copy_line(r, line);
        if (!e->line[0] && is_error(line)) {
            copy_line(r, e->line);
            e->is_cut = r->data.size >= LINE_SIZE;
        }
        if (e->line[0] && differ_only_in_numbers(e->line, line))
            e->repeats = i > last ? e->repeats + 1 : 0;
    }
}

const char *const *muster_lasting_errors(const struct muster_trace *t, struct muster_memory *m)
{
    struct last_error *errors = muster_memory_take(m, t->members * sizeof *errors);
    const char **sentences = muster_memory_take(m, t->members * sizeof *sentences);
    if (muster_process_has_logs(t->process))
        read_trace(t, errors);
    for (uint32_t node = 0; node < t->members; node++) {
        const struct last_error *e = &errors[node];
        if (e->repeats >= REPEATS_MIN && !strstr(t->evidence.quote, e->line))
            sentences[node] = muster_tool_format(
                m, "since the last fault, %s has printed %" PRIu64 " lines like: %s%s",
                t->names[node], e->repeats, e->line, e->is_cut ? "…" : "");
    }
    return sentences;
}
