/* SPDX-License-Identifier: Apache-2.0 */
/* See stack_trace.h. */
#include "sim/hosts/command/output/stack_trace.h"

#include "core/base/crc32c.h"
#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/command/output/python_group.h"

#include <stdio.h>

#define LINE_SIZE     512 /* bytes of a line that are searched */
#define MESSAGE_LINES 4   /* that may come between an exception and its first frame */
#define DIGITS        "0123456789"

/* ---- the place ---- */

static void add_part(struct stack_trace_reader *r, uint32_t hash)
{
    uint32_t i = 0;
    while (i < r->parts && r->part[i] != hash)
        i++;
    if (i == r->parts && i < STACK_TRACE_PARTS)
        r->part[r->parts++] = hash;
}

/* Only lines and columns count. Other numbers are addresses, or name generated code. */
static void add_frame(struct stack_trace_reader *r, const char *frame)
{
    const char *slash = strrchr(frame, '/');
    uint32_t hash = 0;
    if (strstr(frame, "node:internal/")) /* the event loop has several ways to a callback */
        return;
    for (const char *at = slash ? slash + 1 : frame; *at;) {
        const char *line = *at == ':' ? at + 1 : service_text_after(at, ", line ");
        const char *address = service_text_after(at, "0x");
        const size_t size = line ? (size_t)(line - at) + strspn(line, DIGITS) : 1;
        if (!strchr(DIGITS, *at))
            hash = muster_crc32c(hash, at, size);
        at = address ? address + strspn(address, DIGITS "abcdef") : at + size;
    }
    add_part(r, hash);
}

/* The first word that is the name of an exception. A logger may put others before it. */
static void add_type(struct stack_trace_reader *r, const char *text)
{
    while (*text && !service_names_exception(text)) {
        text += strcspn(text, " \"");
        text += *text != 0;
    }
    add_part(r, muster_crc32c(0, text, strcspn(text, " :")));
}

static bool report(struct stack_trace_reader *r, const char *error)
{
    r->stage = STACK_TRACE_OUTSIDE;
    if (!error[0])
        return false;
    r->error[0] = 0;
    service_text_append(r->error, sizeof r->error, error);
    r->place = 0;
    for (uint32_t i = 0; i < r->parts; i++)
        r->place += r->part[i];
    r->heading[0] = 0;
    r->heading_age = 0;
    return true;
}

bool stack_trace_end(struct stack_trace_reader *r)
{
    return (r->stage == STACK_TRACE_IN_FRAMES || r->stage == STACK_TRACE_IN_GOROUTINE) &&
           report(r, r->heading);
}

/* ---- Python, whose error comes last ---- */

static void begin_traceback(struct stack_trace_reader *r, bool is_member)
{
    if (!is_member)
        r->group_parts = 0;
    else if (r->group_parts == 0 && r->stage == STACK_TRACE_BEFORE_EXCEPTION)
        r->group_parts = r->parts;
    if (!r->is_chained)
        r->parts = r->group_parts;
    r->is_chained = false;
    r->stage = STACK_TRACE_BEFORE_EXCEPTION;
}

/* Other threads may print in between, but their lines hardly begin with a name and a colon. */
static bool is_python_exception(const char *line)
{
    return line[strcspn(line, " :")] != ' ' && !strchr(DIGITS "[{\t", line[0]);
}

static bool read_traceback(struct stack_trace_reader *r, const char *line, const char *text)
{
    if (text > line && service_text_after(text, "File \""))
        add_frame(r, text);
    if (!is_python_exception(line))
        return false;
    add_part(r, muster_crc32c(0, line, strcspn(line, ":")));
    return report(r, line);
}

/* ---- the others, whose frames come last ---- */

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
static bool is_call(const char *text)
{
    return service_text_after(text, "at ") && strpbrk(text, "(:");
}

/* Returns whether the line is a part of the trace. */
static bool read_frames(struct stack_trace_reader *r, const char *line, const char *text)
{
    const bool is_go = r->stage == STACK_TRACE_IN_GOROUTINE;
    const char *cause = service_text_after(text, "Caused by:");
    const size_t number = strspn(text, DIGITS); /* of a function in Rust */
    if (cause)
        add_type(r, cause);
    else if (text > line && (is_go ? strstr(text, ".go:") != NULL
                                   : is_call(text) || (number > 0 && text[number] == ':')))
        add_frame(r, text);
    if (text > line || cause || service_text_after(line, "stack backtrace:"))
        return true;
    return is_go && (service_text_after(line, "created by ") || service_text_after(line, "...") ||
                     (line[strcspn(line, " (")] == '(' && line[strlen(line) - 1] == ')'));
}

/* panic: "panicked at PLACE:", or, before Rust 1.73, "panicked at 'MESSAGE', PLACE". */
static void begin_panic(struct stack_trace_reader *r, const char *panic)
{
    set_heading(r, panic);
    r->parts = 0;
    add_frame(r, strrchr(panic, ' ') + 1);
    r->stage = panic[strlen(panic) - 1] == ':' ? STACK_TRACE_BEFORE_MESSAGE : STACK_TRACE_IN_FRAMES;
}

static void read_outside(struct stack_trace_reader *r, const char *line, const char *text)
{
    const bool is_go = service_text_after(line, "goroutine ") && strstr(line, " [running");
    if (is_go || service_text_after(line, "Stack backtrace:") || (text > line && is_call(text))) {
        r->stage = is_go ? STACK_TRACE_IN_GOROUTINE : STACK_TRACE_IN_FRAMES;
        r->parts = 0;
        add_type(r, text > line ? r->heading : "");
        (void)read_frames(r, line, text);
    } else if (text == line) {
        r->is_chained |= service_text_after(line, "During handling of the above exception") ||
                         service_text_after(line, "The above exception was the direct cause");
        set_heading(r, line);
    }
}

/* ---- lines ---- */

static bool read_line(struct stack_trace_reader *r, const char *printed)
{
    char plain[LINE_SIZE] = "";
    service_text_append(plain, sizeof plain, printed);
    const char *line = python_group_flatten(&r->in_group, plain);
    const char *text = line + strspn(line, " \t");
    const char *panic = strstr(line, "thread '") ? strstr(line, " panicked at ") : NULL;
    const bool is_traceback = strstr(line, PYTHON_TRACEBACK) != NULL;
    if (!text[0])
        return false;
    if (r->stage == STACK_TRACE_BEFORE_MESSAGE) {
        service_text_append(r->heading, sizeof r->heading, " ");
        service_text_append(r->heading, sizeof r->heading, text);
        r->stage = STACK_TRACE_IN_FRAMES;
        return false;
    }
    if (r->stage == STACK_TRACE_BEFORE_EXCEPTION && !is_traceback)
        return read_traceback(r, line, text);
    if (r->stage != STACK_TRACE_OUTSIDE && !is_traceback && !panic && read_frames(r, line, text))
        return false;
    const bool has_ended = stack_trace_end(r);
    if (is_traceback)
        begin_traceback(r, r->in_group && !strstr(plain, "+ Exception Group"));
    else if (panic)
        begin_panic(r, panic + 1);
    else
        read_outside(r, line, text);
    return has_ended;
}

/* The first escaped line break that shows a trace in a string; null if there is none. */
static const char *find_break(const char *line)
{
    const bool has_panic = strstr(line, " panicked at ") != NULL;
    for (const char *at = line; (at = strchr(at, '\\')) && at[1]; at += 2)
        if (at[1] == 'n' && (has_panic || service_text_after(at + 2, "  ") ||
                             service_text_after(at + 2, "\\t")))
            return at;
    return NULL;
}

bool stack_trace_read(struct stack_trace_reader *r, const char *line)
{
    /* The source lines and the message of a traceback have escapes of their own. */
    const bool is_traceback = r->stage == STACK_TRACE_BEFORE_EXCEPTION &&
                              (line[0] == ' ' || is_python_exception(line));
    const char *at = is_traceback ? NULL : find_break(line);
    if (!at)
        return read_line(r, line);
    while (at > line && (at[-1] != '"' || (at - 1 > line && at[-2] == '\\')))
        at--;
    const char quote = at > line ? '"' : 0;
    char part[LINE_SIZE];
    bool has_found = stack_trace_end(r);
    if (quote) { /* Go's message is in another field */
        (void)snprintf(part, sizeof part, "%.*s", (int)(at - line), line);
        set_heading(r, part);
    }
    while (at) {
        at = service_text_unescape(part, sizeof part, at, quote);
        has_found |= read_line(r, part);
    }
    return stack_trace_end(r) || has_found;
}
