/* SPDX-License-Identifier: Apache-2.0 */
/* Those releases wrote "expected {KEY: VALUE, …}: WHAT WAS FOUND", which can no longer change. */
#include "core/banned.h"

#include "sim/trace/old_failures.h"
#include "sim/trace/stored_failure.h"

/* The value of a key in the expectation that ends at `end`; null if it has none. */
static const char *find_value(const char *text, const char *end, const char *key)
{
    for (const char *at = text; (at = strstr(at + 1, key)) && at < end;)
        if (at[-1] == '{' || at[-1] == ' ')
            return at + strlen(key);
    return NULL;
}

void muster_trace_migrate_failure(struct muster_trace *t)
{
    struct muster_evidence *e = &t->evidence;
    /* Release 0.3.0 calls itself 0.2.0. */
    const bool is_old = strcmp(t->version, "0.1.0") == 0 || strcmp(t->version, "0.2.0") == 0;
    if (!is_old || muster_stored_failure_of(t->property).cause != MUSTER_CAUSE_EXPECTATION)
        return;
    const char *found = strstr(t->text, "}: "), *subject;
    if (!found)
        return;
    if ((subject = find_value(t->text, found, "action: ")))
        e->reason = MUSTER_REASON_ACTION_COUNT;
    else if ((subject = find_value(t->text, found, "event: ")))
        e->reason = MUSTER_REASON_EVENT_COUNT;
    else if (find_value(t->text, found, "leader: "))
        e->reason = strstr(found, "nobody") || strstr(found, "there is no leader")
                        ? MUSTER_REASON_NO_LEADER
                        : MUSTER_REASON_WRONG_LEADER;
    if (subject)
        snprintf(e->subject, sizeof e->subject, "%.*s", (int)strcspn(subject, ",}"), subject);
}
