/* SPDX-License-Identifier: Apache-2.0 */
/* What the caller learns: errors, events, the hash and the call log. Events are queued until
 * the end of the step, when no handler is active and the caller can safely change anything. */
#include "sim/supervisor/code/stacks.h"
#include "sim/supervisor/tracee/tracee.h"

#define XXH_INLINE_ALL
#include <xxhash.h>

#define LOGGED_BYTES 200

struct sv_notice {
    STAILQ_ENTRY(sv_notice) in_queue;
    struct muster_supervisor_event event;
    char data[];
};

void sv_fail(const struct sv_thread *t, const char *text)
{
    sv_watch(NULL);
    if (!sv.error[0])
        snprintf(sv.error, sizeof sv.error, "%s%s%s", t ? t->node->name : "", t ? ": " : "", text);
    longjmp(sv.on_error, 1);
}

long sv_require(long result, const char *what)
{
    if (result < 0)
        sv_fail_with(NULL, errno, sv_format("%s: %s", what, strerror(errno)));
    return result;
}

bool sv_is_first_time(const char *text)
{
    const size_t size = strlen(text) + 1;
    if (sv.warnings.size && memmem(sv.warnings.at, sv.warnings.size, text, size))
        return false;
    sv_bytes_add(&sv.warnings, text, size);
    return true;
}

static void warn(const struct sv_node *n, const char *text, bool is_missing_call)
{
    if (sv_is_first_time(text))
        sv_notify((struct muster_supervisor_event){.kind = MUSTER_SV_WARNED,
                                                   .node = n ? n->index : -1,
                                                   .data = text,
                                                   .size = strlen(text),
                                                   .warning = {is_missing_call}});
}

void sv_warn(const struct sv_node *n, const char *text)
{
    warn(n, text, false);
}

static const char *call_name(const struct sv_thread *t)
{
    const char *name = sv_syscall_of(t)->name;
    return name ? name : sv_format("number %ld", t->call.number);
}

void sv_note_obstacle(struct sv_node *n, const char *text)
{
    size_t i = 0;
    while (n->obstacles[i] && strcmp(n->obstacles[i], text) != 0)
        i++;
    i %= OBSTACLES_MAX; /* drop the same text, or the oldest of a full list */
    sv_free(n->obstacles[i]);
    for (; n->obstacles[i + 1]; i++)
        n->obstacles[i] = n->obstacles[i + 1];
    n->obstacles[i] = sv_copy_text(text);
}

const char *const *muster_supervisor_obstacles(int node)
{
    return (const char *const *)sv_machine(node)->obstacles;
}

long sv_refuse_probe(const struct sv_thread *t, const char *feature, int error)
{
    sv_note_obstacle(t->node, sv_format("system call %s%s%s failed with '%s'", call_name(t),
                                        feature ? " with " : "", feature ? feature : "",
                                        strerror(error)));
    return -error;
}

long sv_unsupported(const struct sv_thread *t, const char *feature, int error)
{
    warn(t->node,
         sv_format("system call %s%s%s is not supported in virtual time; it failed with '%s'; "
                   "if the program needs it, turn that feature off or use 'time: real'",
                   call_name(t), feature ? " with " : "", feature ? feature : "", strerror(error)),
         true);
    return sv_refuse_probe(t, feature, error);
}

void sv_notify(struct muster_supervisor_event event)
{
    struct sv_notice *n = sv_alloc(sizeof *n + event.size + 1);
    n->event = event;
    n->event.time = sv_now();
    n->event.data = n->data;
    if (event.size)
        memcpy(n->data, event.data, event.size);
    /* A writer loop makes most sends, so their stacks would tell little. Lines need none. */
    if (sv.current && sv.current->id == event.thread && event.kind != MUSTER_SV_SENT &&
        event.kind != MUSTER_SV_PRINTED)
        n->event.stack = sv_stack_of(sv.current, USER_FRAMES);
    STAILQ_INSERT_TAIL(&sv.notices, n, in_queue);
}

void sv_notify_process(const struct sv_process *p, enum muster_supervisor_event_kind kind,
                       const char *text)
{
    sv_notify((struct muster_supervisor_event){.kind = kind,
                                               .node = p->service->index,
                                               .data = text,
                                               .size = strlen(text),
                                               .stack = p->code.fatal_stack,
                                               .process = {.id = p->id,
                                                           .parent = p->parent ? p->parent->id : 0,
                                                           .program = p->program,
                                                           .status = p->status}});
}

void sv_notify_busy(const struct sv_thread *t)
{
    if (t->process->was_busy)
        return;
    t->process->was_busy = true;
    const char *text = sv_format("at %ld.%03ld s, thread %d of process %d on %s has run for a "
                                 "second without waiting; it may be in a busy loop",
                                 sv_now() / SECOND, sv_now() % SECOND / MILLISECOND, t->id,
                                 t->process->id, t->process->service->name);
    sv_notify((struct muster_supervisor_event){MUSTER_SV_BUSY, .node = t->process->service->index,
                                               .data = text, .size = strlen(text)});
}

void sv_deliver_notices(void)
{
    for (struct sv_notice *n; (n = STAILQ_FIRST(&sv.notices)); sv_free(n)) {
        STAILQ_REMOVE_HEAD(&sv.notices, in_queue);
        sv.options.callbacks.event(sv.options.cookie, &n->event);
    }
}

uint64_t sv_hash(uint64_t seed, const void *data, size_t size)
{
    return data ? XXH64(data, size, seed) : seed;
}

static FILE *begin_log_line(const struct sv_node *n)
{
    FILE *log = sv.options.call_log;
    if (log)
        fprintf(log, "%ld.%09ld %s ", sv_now() / SECOND, sv_now() % SECOND, n->name);
    return log;
}

void sv_record_call(const struct sv_thread *t, long result)
{
    const int64_t words[] = {sv_now(), t->id, t->call.number, result};
    sv.totals.hash = sv_hash(sv.totals.hash, words, sizeof words);
    FILE *log = begin_log_line(t->node);
    if (log)
        fprintf(log, "thread %d: %s = %ld\n", t->id, call_name(t), result);
}

void sv_record_data(const struct sv_node *n, const void *data, size_t size)
{
    const uint64_t words[] = {sv_now(), n->index, sv_hash(0, data, size)};
    sv.totals.hash = sv_hash(sv.totals.hash, words, sizeof words);
    FILE *log = begin_log_line(n);
    if (!log)
        return;
    fputs("writes \"", log);
    for (size_t i = 0; i < MIN(size, LOGGED_BYTES); i++) {
        const uint8_t c = ((const uint8_t *)data)[i];
        if (c < ' ' || c > '~' || c == '"' || c == '\\')
            fprintf(log, "\\x%02x", c);
        else
            putc(c, log);
    }
    if (size > LOGGED_BYTES)
        fprintf(log, "\"... (%zu bytes, hash %016lx)\n", size, words[2]);
    else
        fputs("\"\n", log);
}
