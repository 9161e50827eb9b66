/* SPDX-License-Identifier: Apache-2.0 */
/* See thread_death.h. */
#include "sim/hosts/command/output/thread_death.h"

#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/command/output/python_group.h"

#include <assert.h>

static void set_name(struct thread_death *d, const char *name, const char *end)
{
    char masked[2 * sizeof d->name] = "";
    assert(name <= end);
    for (size_t used = 0; name < end && used + 1 < sizeof masked; used++) {
        const size_t digits = strspn(name, "0123456789");
        masked[used] = *(digits > 0 ? "N" : name);
        name += digits > 0 ? digits : 1;
    }
    service_text_append(d->name, sizeof d->name, masked);
}

static void add_error(struct thread_death *d, const char *text)
{
    service_text_append(d->error, sizeof d->error, text);
}

bool thread_death_begin(struct thread_death *ret, const char *line)
{
    const char *java = service_text_after(line, "Exception in thread \"");
    const char *python = service_text_after(line, "Exception in thread ");
    const char *rust = service_text_after(line, "thread '");
    const char *quote = java ? strstr(java, "\" ") : rust ? strstr(rust, "' ") : NULL;
    const char *panic = rust && quote ? strstr(quote, "panicked at ") : NULL;
    const char *colon = python || panic ? strrchr(line, ':') : NULL;
    const bool goes_on = colon && !colon[1];
    *ret = (struct thread_death){0};
    if (java && quote) {
        set_name(ret, java, quote);
        add_error(ret, quote + strlen("\" "));
    } else if (python && goes_on) {
        set_name(ret, python, colon);
        ret->stage = THREAD_DEATH_BEFORE_TRACEBACK;
    } else if (panic) {
        set_name(ret, rust, quote);
        add_error(ret, panic);
        ret->stage = goes_on ? THREAD_DEATH_BEFORE_MESSAGE : THREAD_DEATH_COMPLETE;
    } else {
        return false;
    }
    return true;
}

void thread_death_continue(struct thread_death *d, const char *line)
{
    line = python_group_flatten(&d->in_group, line);
    switch (d->stage) {
    case THREAD_DEATH_BEFORE_MESSAGE:
        add_error(d, " ");
        add_error(d, line);
        d->stage = THREAD_DEATH_COMPLETE;
        break;
    case THREAD_DEATH_BEFORE_TRACEBACK:
        if (service_text_after(line, "Traceback (most"))
            d->stage = THREAD_DEATH_IN_TRACEBACK;
        break;
    case THREAD_DEATH_IN_TRACEBACK: /* other threads may print in between */
        if (line[0] > ' ' && line[strcspn(line, " :")] != ' ' && !strchr("0123456789[{", line[0])) {
            d->error[0] = 0;
            add_error(d, line);
            d->stage = THREAD_DEATH_AFTER_TRACEBACK;
        }
        break;
    case THREAD_DEATH_AFTER_TRACEBACK:
        if (strstr(line, " above exception"))
            d->stage = THREAD_DEATH_BEFORE_TRACEBACK;
        else if (line[0])
            d->stage = THREAD_DEATH_COMPLETE;
        break;
    case THREAD_DEATH_COMPLETE:
        break;
    }
}
