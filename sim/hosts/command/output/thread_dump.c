/* SPDX-License-Identifier: Apache-2.0 */
/* See thread_dump.h. */
#include "sim/hosts/command/output/thread_dump.h"

#include <stdio.h>
#include <string.h>

#define LINE_SIZE 512 /* the rest of a longer one does not matter */

static const char *read_line(const char *text, char line[static LINE_SIZE])
{
    const size_t size = strcspn(text, "\n");
    (void)snprintf(line, LINE_SIZE, "%.*s", (int)size, text);
    return text + size + (text[size] != 0);
}

static bool begins_with(const char *text, const char *const *starts)
{
    while (*starts && strncmp(text, *starts, strlen(*starts)) != 0)
        starts++;
    return *starts;
}
#define BEGINS_WITH(text, ...) begins_with(text, (const char *const[]){__VA_ARGS__, NULL})

/* Append a prefix, and `text` up to one of `ends`. */
static void add_part(struct muster_text *t, const char *prefix, const char *text, const char *ends)
{
    muster_text_add(t, prefix);
    muster_text_add_bytes(t, (struct muster_bytes){(const uint8_t *)text, strcspn(text, ends)});
}

/* ---- the JVM finds cycles itself ---- */

static bool find_in_java(const char *dump, struct muster_text *t)
{
    const char *at = strstr(dump, "Found one Java-level deadlock:"), *before = "'";
    char line[LINE_SIZE] = "";
    if (!at)
        return false;
    while (*at && !BEGINS_WITH(line, "Java stack information")) {
        at = read_line(at, line);
        const char *type = strrchr(line, ' '), *holder = strstr(line, "is held by \"");
        if (line[0] == '"') {
            add_part(t, before, line + 1, "\"");
            before = "; '";
        } else if (holder) {
            add_part(t, " that '", strchr(holder, '"') + 1, "\"");
            muster_text_add(t, "' holds");
        } else if (type && BEGINS_WITH(line, "  waiting ")) {
            add_part(t, "' waits for a ", (strchr(type, '.') ? strrchr(type, '.') : type) + 1, ")");
        }
    }
    return true;
}

bool thread_dump_is_certain(const char *dump)
{
    const char *stacks = strstr(dump, "Java stack information for the threads listed above");
    return stacks && strstr(stacks, "\nFound ") /* the list is complete */ &&
           !strstr(stacks, "LockSupport.parkNanos") && !strstr(stacks, "Interruptibly(");
}

/* ---- Go's locks have no owner ---- */

struct goroutine {
    char state[LINE_SIZE], function[LINE_SIZE], place[LINE_SIZE]; /* the innermost own frame */
    char lock[LINE_SIZE];                                         /* its address, or empty */
    bool waits_for_lock;
};

static const char *read_goroutine(const char *at, struct goroutine *g)
{
    char line[LINE_SIZE];
    memset(g, 0, sizeof *g);
    at = read_line(at, g->state);
    while (*at && *at != '\n') {
        at = read_line(at, line);
        const char *arguments = strrchr(line, '(');
        if (g->function[0] || !arguments || line[0] == '\t')
            continue;
        if (BEGINS_WITH(line, "sync.", "internal/sync.") && strstr(line, "Mutex).")) {
            g->waits_for_lock = true;
            if (BEGINS_WITH(arguments, "(0x") && !strchr(arguments, '?'))
                (void)snprintf(g->lock, sizeof g->lock, "%s", arguments + 1);
        } else if (!BEGINS_WITH(line, "runtime.", "sync.", "internal/", "os/signal.", "testing.",
                                "unique.", "created by ")) {
            (void)snprintf(g->function, sizeof g->function, "%.*s", (int)(arguments - line), line);
            at = read_line(at, g->place);
        }
    }
    return at;
}

static const char *last_part(const char *path)
{
    return strchr(path, '/') ? strrchr(path, '/') + 1 : path + (*path == '\t');
}

static void add_waiter(struct muster_text *t, const char *before, const struct goroutine *g)
{
    add_part(t, before, g->state + strlen("goroutine "), " ");
    add_part(t, g->lock[0] ? " waits for the mutex " : " waits for a mutex", g->lock, ",)");
    add_part(t, " in ", last_part(g->function), "");
    add_part(t, " (", last_part(g->place), " ");
    muster_text_add(t, ")");
}

/* Some goroutines wait for locks, and the others only for each other. One that sleeps or reads
 * could be the holder, unless there are waiters for two different locks. */
static bool find_in_go(const char *dump, struct muster_text *t)
{
    struct goroutine g;
    char first_lock[LINE_SIZE] = "", waiters[2 * LINE_SIZE];
    struct muster_text list = muster_text_in(waiters, sizeof waiters);
    bool may_wake = false, has_two_locks = false;
    for (const char *at = dump; (at = strstr(at, "\ngoroutine "));) {
        at = read_goroutine(at + 1, &g);
        const char *state = strchr(g.state, '[');
        const bool is_blocked = state && BEGINS_WITH(state, "[sync.", "[semacquire", "[chan ");
        may_wake |= g.function[0] && !is_blocked;
        if (!g.function[0] || !is_blocked || !g.waits_for_lock)
            continue;
        has_two_locks |= g.lock[0] && first_lock[0] && strcmp(g.lock, first_lock) != 0;
        if (!first_lock[0])
            memcpy(first_lock, g.lock, sizeof first_lock);
        add_waiter(&list, list.length > 0 ? "; goroutine " : "goroutine ", &g);
    }
    if (list.length == 0 || (may_wake && !has_two_locks))
        return false;
    muster_text_add(t, waiters);
    return true;
}

bool thread_dump_find_deadlock(const char *dump, struct muster_text *t)
{
    return find_in_java(dump, t) || find_in_go(dump, t);
}
