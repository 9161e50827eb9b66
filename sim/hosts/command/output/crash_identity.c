/* SPDX-License-Identifier: Apache-2.0 */
/* See crash_identity.h. */
#include "sim/hosts/command/output/crash_identity.h"

#include "sim/cause.h"
#include "sim/hosts/command/output/command_excerpt.h"

#include <signal.h>
#include <stdio.h>
#include <sys/wait.h>

#define FRAMES_COMPARED 2 /* the top one alone may be a small helper with many callers */
#define FRAMES_SEARCHED 6 /* for a function that reports failures */
#define CALLER          " < "

#define SHELL_SIGNAL_BASE 128

const char *service_fatal_signal(int status)
{
    static const struct {
        int number;
        const char *name;
    } fatal[] = {{SIGSEGV, "SIGSEGV"}, {SIGABRT, "SIGABRT"}, {SIGBUS, "SIGBUS"}, {SIGILL, "SIGILL"},
                 {SIGTRAP, "SIGTRAP"}, {SIGFPE, "SIGFPE"},   {SIGSYS, "SIGSYS"}};
    const int number =
        WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status) - SHELL_SIGNAL_BASE;
    for (size_t i = 0; i < sizeof fatal / sizeof *fatal; i++)
        if (fatal[i].number == number)
            return fatal[i].name;
    return NULL;
}

bool service_is_fatal(int status)
{
    return service_fatal_signal(status) != NULL;
}

/* ---- output ---- */

void service_crash_set_error(struct service_crash *c, const char *error, enum crash_error position)
{
    /* Other errors, such as a call's that is passed on, can mean different bugs at one place. */
    static const char *const kinds[] = {"KeyError", "AssertionError", "panic: runtime error"};
    const bool ends_traceback = position != CRASH_BEFORE_FRAMES;
    if (position != CRASH_LATER_MEMBER) {
        c->others[0] = 0;
    } else if (strcmp(c->frame.place, c->traceback.place) != 0 &&
               !strstr(c->others, c->frame.place)) {
        service_text_append(c->others, sizeof c->others, ", ");
        service_text_append(c->others, sizeof c->others, c->frame.place);
    }
    c->has_error = error != NULL;
    c->kind = NULL;
    c->frame = (struct crash_frame){0};
    for (size_t i = 0; error && i < sizeof kinds / sizeof *kinds; i++)
        c->kind = service_text_after(error, kinds[i]) ? kinds[i] : c->kind;
    if (error && ends_traceback)
        c->frame = c->traceback;
    else if (error && service_text_after(error, "panicked at "))
        (void)test_place_find(error, c->frame.place);
    c->awaits_frame = error && !ends_traceback && !c->frame.place[0];
}

/* Where the assertion in a line of glibc, musl or Redis begins; null if there is none. */
static const char *find_assertion(const char *line)
{
    const char *glibc = strstr(line, ": Assertion `"), *redis = strstr(line, "==> ");
    if (glibc && strstr(glibc, "' failed.")) { /* "PROGRAM: DIRECTORY/FILE:LINE: FUNCTION: …" */
        const char *file = strstr(line, ": ");
        file = file == glibc ? line : file + strlen(": ");
        const char *slash = memrchr(file, '/', strcspn(file, ":"));
        return slash ? slash + 1 : file;
    }
    if (redis && strstr(redis, "' is not true"))
        return redis + strlen("==> ");
    return service_text_after(line, "Assertion failed: ") && line[strlen(line) - 1] == ')' ? line
                                                                                           : NULL;
}

/* Take the name at the start of a text, without the arguments or the place that may follow it. */
static void set_function(struct crash_frame *f, const char *text)
{
    const char *open = strrchr(text, '(');
    const size_t word = strcspn(text, " "), size = open ? (size_t)(open - text) : word;
    (void)snprintf(f->function, sizeof f->function, "%.*s", (int)(size < word ? size : word), text);
}

static void read_python_frame(struct crash_frame *f, const char *text)
{
    const char *in = strstr(text, ", in ");
    if (test_place_of_frame(text, f->place))
        set_function(f, in ? in + strlen(", in ") : "");
}

/* Java and Node print "at FUNCTION (PLACE)". Go prints the function in a line before its place, and
 * its dependencies count as the user's code. Returns whether the frame is complete. */
static bool read_top_frame(struct crash_frame *f, const char *text, bool is_indented)
{
    const char *call = service_text_after(text, "at ");
    if (!is_indented) {
        set_function(f, text);
        return false;
    }
    if (strstr(text, ".go:"))
        return !strstr(text, "runtime/") && test_place_find(text, f->place);
    set_function(f, call && strchr(call, '(') ? call : "");
    return test_place_of_frame(text, f->place);
}

void service_crash_read(struct service_crash *c, const char *line)
{
    const char *assertion = find_assertion(line), *text = line + strspn(line, " \t");
    if (assertion) {
        c->assertion[0] = 0;
        service_text_append(c->assertion, sizeof c->assertion, assertion);
        /* musl ends with "(FILE: FUNCTION: LINE)", and only ":LINE" is known to move in an edit. */
        char *number = strrchr(c->assertion, ' ');
        if (number && number > c->assertion && number[-1] == ':' && strspn(number + 1, "123456789"))
            memmove(number, number + 1, strlen(number));
    }
    if (service_text_after(line, "Traceback (most"))
        c->traceback = (struct crash_frame){0};
    if (text > line && service_text_after(text, "File \""))
        read_python_frame(&c->traceback, text);
    else if (c->awaits_frame)
        c->awaits_frame = !read_top_frame(&c->frame, text, text > line);
}

/* ---- stacks ---- */

static size_t frame_size(const char *frame)
{
    const char *end = strstr(frame, CALLER);
    return end ? (size_t)(end - frame) : strlen(frame);
}

static const char *caller_of(const char *frame)
{
    return service_text_after(frame + frame_size(frame), CALLER);
}

/* The size of "FUNCTION" in "FUNCTION (FILE:LINE)"; that of the frame if it has no line. */
static size_t name_size(const char *frame)
{
    const size_t size = frame_size(frame);
    const char *open = size > 0 && frame[size - 1] == ')' ? memrchr(frame, '(', size) : NULL;
    return open && open > frame && open[-1] == ' ' ? (size_t)(open - 1 - frame) : size;
}

static bool reports_failures(const char *frame)
{
    static const char *const words[] = {"assert", "panic", "abort", "fatal"};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        const char *found = strcasestr(frame, words[i]);
        if (found && found < frame + name_size(frame))
            return true;
    }
    return false;
}

/* Append the top frames, down to the caller of any function that all failures go through. The line
 * of the last one counts only if it has called for the crash. Returns whether it is known. */
static bool write_frames(const char *stack, bool is_deliberate, struct muster_text *t)
{
    unsigned count = FRAMES_COMPARED, depth = 0;
    bool has_line = false;
    for (const char *at = stack; at && depth < FRAMES_SEARCHED; at = caller_of(at), depth++)
        if (reports_failures(at)) {
            count = depth + 2;
            is_deliberate = true;
        }
    depth = 0;
    for (const char *at = stack; at && depth < count; at = caller_of(at), depth++) {
        const size_t size = is_deliberate || depth == 0 ? frame_size(at) : name_size(at);
        muster_text_add(t, depth == 0 ? " in " : CALLER);
        muster_text_add_bytes(t, (struct muster_bytes){(const uint8_t *)at, size});
        has_line = name_size(at) < frame_size(at);
    }
    return has_line;
}

/* ---- the result ---- */

/* Returns whether the message adds nothing to what it has written. */
static bool write_identity(const struct service_crash *c, int status, const char *stack,
                           struct muster_text *t)
{
    const char *signal = service_fatal_signal(status);
    const bool aborts = signal && strcmp(signal, "SIGABRT") == 0;
    if (aborts && c->assertion[0]) {
        muster_text_add(t, c->assertion);
        return true;
    }
    if (c->frame.place[0] && (aborts || (!signal && !stack))) {
        muster_text_add(t, c->kind ? c->kind : "error");
        muster_text_add(t, c->frame.function[0] ? " in " : "");
        muster_text_add(t, c->frame.function);
        muster_text_add(t, " at ");
        muster_text_add(t, c->frame.place);
        muster_text_add(t, c->others);
        return c->kind != NULL;
    }
    if (!signal && !stack)
        return true;
    muster_text_add(t, signal ? signal : "fatal signal"); /* whose handler has called exit */
    const bool has_line = stack && write_frames(stack, aborts, t);
    return stack && (!aborts || (has_line && !c->has_error));
}

void service_crash_identify(struct service_crash *c, int status, const char *stack)
{
    const int code =
        WIFSIGNALED(status) ? SHELL_SIGNAL_BASE + WTERMSIG(status) : WEXITSTATUS(status);
    /* A script that wraps the crashed process may clean up, and then exits as that one did. */
    if (WIFEXITED(status) && !stack && code != 0 && code == c->code)
        return;
    if (WIFSIGNALED(status) && !service_is_fatal(status)) /* such as SIGPIPE, at any write */
        stack = NULL;
    const size_t most = sizeof c->identity - strlen(MUSTER_IDENTITY_PARTIAL);
    struct muster_text t = muster_text_in(c->identity, most);
    if (!write_identity(c, status, stack, &t))
        memcpy(c->identity + strlen(c->identity), MUSTER_IDENTITY_PARTIAL,
               sizeof MUSTER_IDENTITY_PARTIAL);
    c->is_assertion = c->assertion[0] && strcmp(c->identity, c->assertion) == 0;
    c->code = stack ? code : 0;
    if (service_is_fatal(status))
        c->assertion[0] = 0;
}
