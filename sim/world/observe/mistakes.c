/* SPDX-License-Identifier: Apache-2.0 */
/* See mistakes.h. */
#include "core/flat.h"
#include "sim/redis/call.h"
#include "sim/secrets/redaction.h"
#include "sim/world/observe/goals.h"
#include "sim/world/observe/mistakes.h"

#include <stdio.h>
#include <strings.h>

/* ---- which errors ---- */

/* Errors that depend on what is in Redis, so that a program without a mistake gets them, too. */
static const char *const normal[] = {
    "ERR no such key",
    "ERR index out of range",
    "ERR increment or decrement would overflow",
    "ERR The ID specified in XADD is equal or smaller",
    "ERR The stream has exhausted",
    NULL,
};

static bool begins_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

/* A script of the store may return errors of its own, which are answers and no mistakes. Those that
 * end it name it. */
static bool is_answer_of_script(struct muster_bytes command, const char *error)
{
    struct muster_bytes name = muster_flat_first(command);
    bool script = name.size >= 4 && strncasecmp((const char *)name.at, "EVAL", 4) == 0;
    return script && !strstr(error, " script: ") && !begins_with(error, "ERR Error compiling") &&
           !begins_with(error, "ERR wrong number") && !begins_with(error, "ERR Number of keys") &&
           !begins_with(error, "ERR value is not an integer");
}

/* Errors with another word than these come from the state of the server: LOADING, OOM, NOSCRIPT. */
static bool is_mistake(struct muster_bytes command, const char *error)
{
    if (!begins_with(error, "ERR ") && !begins_with(error, "WRONGTYPE "))
        return false;
    for (const char *const *one = normal; *one; one++)
        if (begins_with(error, *one))
            return false;
    return !is_answer_of_script(command, error);
}

/* ---- counting ---- */

struct muster_mistake *mistake_add(struct muster_world *w, enum muster_mistake_kind kind,
                                   const char *text, uint32_t line)
{
    struct muster_mistakes *all = &w->mistakes;
    struct muster_mistake *m = all->at;
    char shown[sizeof m->text];
    snprintf(shown, sizeof shown, "%s", text);
    muster_redact_text(w->scenario->redaction, shown);
    while (m < all->at + all->count && (m->kind != kind || strcmp(m->text, shown) != 0))
        m++;
    if (m == all->at + MUSTER_MISTAKES_MAX)
        return NULL;
    if (m == all->at + all->count) {
        all->count++;
        m->kind = kind;
        snprintf(m->text, sizeof m->text, "%s", shown);
        m->line = line;
    }
    m->count++;
    return m;
}

/* tag: of the request or action with which the script waits. */
static void count_mistake(struct muster_world *w, uint32_t p, enum muster_mistake_kind kind,
                          const char *text, uint64_t tag)
{
    const int line = w->host->waiting_line ? w->host->waiting_line(w->process[p].self, tag) : 0;
    struct muster_mistake *m = mistake_add(w, kind, text, (uint32_t)line);
    if (m)
        muster_member_set_add(&m->made_by, w->process[p].member);
}

/* Copy up to the room, and make all of it printable. */
static void copy_text(char *to, size_t room, struct muster_bytes text)
{
    size_t size = text.size < room ? text.size : room - 1;
    for (size_t i = 0; i < size; i++)
        to[i] = (char)(text.at[i] >= 0x20 && text.at[i] < 0x7f ? text.at[i] : '?');
    to[size] = 0;
}

void mistake_in_command(struct muster_world *w, const struct event *e, struct muster_bytes reply)
{
    static const char *const details[] = {", with args beginning with", " script: ", NULL};
    const struct process *x = &w->process[e->process];
    struct muster_flat_value v;
    char error[512], text[sizeof((struct muster_mistake *)0)->text];
    struct muster_flat_reader r = muster_flat_reader_of(reply);
    if (w->system->handles_errors || !x->running || muster_flat_next(&r, &v) != 0 ||
        v.type != MUSTER_FLAT_ERROR)
        return;
    copy_text(error, sizeof error, v.bytes);
    if (!is_mistake((struct muster_bytes){e->data, e->size}, error))
        return;
    for (const char *const *detail = details; *detail; detail++) {
        char *at = strstr(error, *detail);
        if (at)
            *at = 0; /* it differs from member to member, and says nothing more */
    }
    snprintf(text, sizeof text, "%.*s", (int)sizeof text - 1, error);
    count_mistake(w, e->process, MUSTER_MISTAKE_COMMAND, text, x->request[e->arg[0]].tag);
}

static bool waits_for_data(struct muster_bytes command)
{
    static const char *const always[] = {"blmove", "blmpop",   "blpop",    "brpop", "brpoplpush",
                                         "bzmpop", "bzpopmax", "bzpopmin", NULL};
    const struct muster_bytes name = muster_flat_first(command);
    for (const char *const *one = always; *one; one++)
        if (muster_text_is(name, *one))
            return true;
    if (!muster_text_is(name, "xread") && !muster_text_is(name, "xreadgroup"))
        return false;
    struct muster_flat_reader r = muster_flat_reader_of(command);
    for (struct muster_flat_value v; muster_flat_next(&r, &v) == 0;)
        if (v.type == MUSTER_FLAT_BULK &&
            (muster_text_is(v.bytes, "block") || muster_text_is(v.bytes, "streams")))
            return muster_text_is(v.bytes, "block");
    return false;
}

void mistake_in_blocking(struct muster_world *w, const struct event *e)
{
    if (!w->system->handles_errors && waits_for_data((struct muster_bytes){e->data, e->size}))
        muster_warn_unless(w, false,
                           "a blocking Redis command returned nil at once; a model must poll, as "
                           "with LPOP and sleep");
}

void mistake_in_action(struct muster_world *w, uint32_t p, const struct muster_effect *e)
{
    struct muster_bytes name = muster_flat_first(e->data);
    char text[sizeof((struct muster_mistake *)0)->text];
    if (w->system->handles_errors || name.size == 0)
        return;
    copy_text(text, sizeof text, name);
    count_mistake(w, p, MUSTER_MISTAKE_ACTION, text, e->tag);
}
