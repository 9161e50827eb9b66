/* SPDX-License-Identifier: Apache-2.0 */
/* See failures.h. */
#include "sim/world/failures.h"

#include "sim/secrets/redaction.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

void world_describe_failure(const struct muster_world *w, enum muster_failure_cause cause,
                            const char *property, const struct muster_evidence *e, const char *text,
                            struct muster_mark mark, struct world_failure *ret)
{
    *ret = (struct world_failure){cause, property, mark, w->now, w->numbers, *e};
    muster_redact_failure(w->scenario->redaction, ret->evidence.subject);
    muster_redact_failure(w->scenario->redaction, ret->evidence.quote);
    /* The entry for `allow` is of no use unless it is whole, so what precedes it is cut. */
    const char *advice = strstr(text, "; to allow it, add `allow: ");
    advice = advice && strlen(advice) < sizeof ret->text * 3 / 4 ? advice : text + strlen(text);
    const size_t room = sizeof ret->text - strlen(advice);
    const int size = snprintf(ret->text, sizeof ret->text, "%.*s", (int)(advice - text), text);
    muster_redact_failure(w->scenario->redaction, ret->text);
    if (size >= (int)room - 1) {
        size_t kept = room - sizeof "…"; /* mark the cut, between two characters */
        while (kept > 0 && (ret->text[kept] & 0xc0) == 0x80)
            kept--;
        memcpy(ret->text + kept, "…", sizeof "…");
    }
    const size_t length = strlen(ret->text);
    (void)snprintf(ret->text + length, sizeof ret->text - length, "%s", advice);
    muster_redact_failure(w->scenario->redaction, ret->text + length);
}

bool world_has_report(const struct muster_world *w)
{
    return w->aside ? w->aside->cause != MUSTER_CAUSE_NONE : w->failed;
}

void world_fail_with(struct muster_world *w, enum muster_failure_cause cause, const char *property,
                     const struct muster_evidence *e, const char *text, struct muster_mark mark)
{
    if (world_has_report(w))
        return;
    world_describe_failure(w, cause, property, e, text, mark, w->aside ? w->aside : &w->failure);
    w->failed |= !w->aside;
}

void world_fail(struct muster_world *w, enum muster_failure_cause cause, const char *property,
                const char *text, struct muster_mark mark)
{
    world_fail_with(w, cause, property, EVIDENCE(NONE), text, mark);
}

void world_identify(struct muster_world *w, const struct muster_property *p, const char *identity)
{
    if (world_has_report(w))
        return;
    w->identified = p;
    (void)snprintf(w->identity, sizeof w->identity, "%s", identity);
    muster_redact_failure(w->scenario->redaction, w->identity);
}

void world_cannot_start(struct muster_world *w)
{
    w->cannot_start |= !w->failed;
}
