/* SPDX-License-Identifier: Apache-2.0 */
/* See old_failures.h. The messages that this file reads can no longer change. */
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

/* Releases up to 0.3.0 wrote "expected {KEY: VALUE, …}: WHAT WAS FOUND". */
static void migrate_expectation(struct muster_trace *t)
{
    struct muster_evidence *e = &t->evidence;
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

static void migrate_loss(struct muster_trace *t)
{
    static const char before[] = ", such as ";
    const char *at = strstr(t->text, before), *item = at ? at + strlen(before) : "";
    const char *end = *item == '"' ? strchr(item + 1, '"') : NULL;
    snprintf(t->evidence.subject, sizeof t->evidence.subject, "%.*s",
             (int)(end ? (size_t)(end + 1 - item) : strlen(item)), item);
    t->evidence.reason = MUSTER_REASON_LOST_ITEMS;
}

void muster_trace_migrate_failure(struct muster_trace *t)
{
    if (!t->text || t->evidence.reason != MUSTER_REASON_NONE)
        return;
    const struct muster_stored_failure stored = muster_stored_failure_of(t->property);
    /* Release 0.3.0 calls itself 0.2.0. */
    const bool is_early = strcmp(t->version, "0.1.0") == 0 || strcmp(t->version, "0.2.0") == 0;
    if (is_early && stored.cause == MUSTER_CAUSE_EXPECTATION)
        migrate_expectation(t);
    if (stored.subject == MUSTER_ABOUT_LOST_ITEMS)
        migrate_loss(t);
    t->evidence.is_derived = stored.subject == MUSTER_ABOUT_LOST_ITEMS;
    if (t->evidence.reason == MUSTER_REASON_NONE)
        snprintf(t->evidence.quote, sizeof t->evidence.quote, "%s", t->text);
}
