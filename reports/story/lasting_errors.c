/* SPDX-License-Identifier: Apache-2.0 */
/* See lasting_errors.h. */
#include "reports/story/lasting_errors.h"

#include "reports/logs/log_lines.h"
#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/command/output/stack_trace.h"
#include "sim/os/external_tool.h"

#include <inttypes.h>
#include <string.h>

#define READ_SIZE   8192 /* bytes of a line, which may hold a whole stack trace */
#define LINE_SIZE   240  /* bytes that are compared and quoted */
#define REPEATS_MIN 3
#define DIGITS      "0123456789"

struct last_error {
    char line[LINE_SIZE];
    uint64_t repeats; /* since the last fault */
    bool is_usual;    /* it also came before the first */
    struct stack_trace_reader reader;
    bool in_traceback;
};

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

/* The error that a line reports, or "". That of a Python traceback is its exception. */
static void read_error(struct last_error *e, const char *line, char error[static LINE_SIZE])
{
    const bool ends_trace = stack_trace_read(&e->reader, line);
    e->in_traceback |= strstr(line, "Traceback (most") != NULL;
    error[0] = 0;
    if (!e->in_traceback || ends_trace)
        service_text_append(error, LINE_SIZE, e->in_traceback ? e->reader.error : line);
    if (!e->in_traceback && !is_error(error))
        error[0] = 0;
    e->in_traceback &= !ends_trace;
}

/* The first pass finds each node's last error, and the second counts those like it. */
static void read_trace(const struct muster_trace *t, struct last_error *errors, bool counts,
                       struct muster_memory *m)
{
    const struct muster_kinds lines = muster_kinds_of(MUSTER_LOG_LINE);
    struct muster_kinds faults = muster_kinds_of(MUSTER_EVENT_FIRED);
    muster_kinds_add(&faults, MUSTER_EVENT_ENDED);
    const size_t last = muster_trace_find_back(t, &faults, t->count);
    if (last == MUSTER_NO_RECORD)
        return;
    const size_t first = muster_trace_find(t, &faults, 0);
    char *line = muster_memory_take(m, READ_SIZE), error[LINE_SIZE];
    for (size_t i = counts ? 0 : last; (i = muster_trace_find(t, &lines, i)) != MUSTER_NO_RECORD;
         i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (r->kind != MUSTER_LOG_LINE || r->process >= t->members || r->data.size == 0 ||
            (i > first && i < last))
            continue;
        struct last_error *e = &errors[r->process];
        (void)snprintf(line, READ_SIZE, "%.*s", (int)r->data.size, (const char *)r->data.at);
        read_error(e, line, error);
        if (error[0] && !counts) {
            memcpy(e->line, error, sizeof error);
        } else if (error[0] && differ_only_in_numbers(e->line, error)) {
            e->repeats += i > last;
            e->is_usual |= i < first;
        }
    }
}

const char *const *muster_lasting_errors(const struct muster_trace *t, struct muster_memory *m)
{
    struct last_error *errors = muster_memory_take(m, t->members * sizeof *errors);
    const char **sentences = muster_memory_take(m, t->members * sizeof *sentences);
    for (int pass = 0; pass < 2 && muster_process_has_logs(t->process); pass++)
        read_trace(t, errors, pass == 1, m);
    for (uint32_t node = 0; node < t->members; node++) {
        const struct last_error *e = &errors[node];
        if (e->repeats >= REPEATS_MIN && !e->is_usual && !strstr(t->evidence.quote, e->line))
            sentences[node] = muster_tool_format(
                m, "since the last fault, %s has printed %" PRIu64 " lines like: %s",
                t->names[node], e->repeats, e->line);
    }
    return sentences;
}
