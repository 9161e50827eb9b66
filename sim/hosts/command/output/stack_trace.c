/* SPDX-License-Identifier: Apache-2.0 */
/* See stack_trace.h. */
#include "sim/hosts/command/output/stack_trace.h"

#include "sim/hosts/command/output/command_excerpt.h"

#include <stdio.h>

#define LINE_SIZE     512 /* bytes of a line that are searched */
#define MESSAGE_LINES 4   /* that may come between an exception and its first frame */

static bool report(struct stack_trace_reader *r, const char *error, const char *more)
{
    r->stage = STACK_TRACE_IN_FRAMES;
    if (!error[0])
        return false;
    r->error[0] = 0;
    service_text_append(r->error, sizeof r->error, error);
    service_text_append(r->error, sizeof r->error, more[0] ? " " : "");
    service_text_append(r->error, sizeof r->error, more);
    r->heading[0] = 0;
    r->heading_age = 0;
    return true;
}

static void set_heading(struct stack_trace_reader *r, const char *line)
{
    const bool names_error =
        strstr(line, "Error") || strstr(line, "Exception") || strstr(line, "panic");
    if (!names_error && r->heading_age > 0 && r->heading_age++ <= MESSAGE_LINES)
        return;
    r->heading[0] = 0;
    service_text_append(r->heading, sizeof r->heading, line);
    r->heading_age = names_error;
}

/* text: a line without its indentation. */
static bool begins_frames(const char *text, bool is_indented)
{
    if (is_indented) /* the JVM and Node */
        return service_text_after(text, "at ") && strpbrk(text, "(:");
    return (service_text_after(text, "goroutine ") && strstr(text, " [running")) ||
           service_text_after(text, "Stack backtrace:");
}

/* Other threads may print in between, but their lines hardly begin with a name and a colon. */
static bool is_python_exception(const char *line)
{
    return line[strcspn(line, " :")] != ' ' && !strchr("0123456789[{", line[0]);
}

static bool read_line(struct stack_trace_reader *r, const char *line)
{
    const char *text = service_text_after(line, "\\t") ? line + 2 : line + strspn(line, " \t");
    const char *panic = strstr(line, "thread '") ? strstr(line, " panicked at ") : NULL;
    const bool is_indented = text > line;
    if (!text[0])
        return false;
    if (r->stage == STACK_TRACE_BEFORE_MESSAGE)
        return report(r, r->heading, text);
    if (strstr(line, "Traceback (most recent call last)")) {
        r->stage = STACK_TRACE_BEFORE_EXCEPTION;
    } else if (r->stage == STACK_TRACE_BEFORE_EXCEPTION) {
        return !is_indented && is_python_exception(line) && report(r, line, "");
    } else if (panic) {
        set_heading(r, panic + 1);
        r->stage = STACK_TRACE_BEFORE_MESSAGE;
        return line[strlen(line) - 1] != ':' && report(r, r->heading, "");
    } else if (begins_frames(text, is_indented)) {
        return r->stage == STACK_TRACE_OUTSIDE && report(r, r->heading, "");
    } else if (!is_indented && !service_text_after(line, "Caused by:") &&
               !service_text_after(line, "stack backtrace:")) {
        r->stage = STACK_TRACE_OUTSIDE;
        set_heading(r, line);
    }
    return false;
}

bool stack_trace_read(struct stack_trace_reader *r, const char *line)
{
    bool has_found = false;
    for (const char *end = line; end; line = end ? end + strlen("\\n") : NULL) {
        char part[LINE_SIZE], plain[LINE_SIZE] = "";
        end = strstr(line, "\\n");
        const size_t size = end ? (size_t)(end - line) : strlen(line);
        (void)snprintf(part, sizeof part, "%.*s", (int)(size < LINE_SIZE ? size : LINE_SIZE), line);
        service_text_append(plain, sizeof plain, part);
        has_found |= read_line(r, plain);
    }
    return has_found;
}
