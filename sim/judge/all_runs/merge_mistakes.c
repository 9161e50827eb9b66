/* SPDX-License-Identifier: Apache-2.0 */
/* The mistakes of many runs: see merge_mistakes.h. */
#include "sim/judge/all_runs/merge_mistakes.h"

#include <stdio.h>
#include <string.h>

void muster_mistakes_merge(struct muster_mistakes *all, const struct muster_mistakes *more)
{
    for (const struct muster_mistake *m = more->at; m < more->at + more->count; m++) {
        uint32_t i = 0;
        while (i < all->count &&
               (all->at[i].kind != m->kind || strcmp(all->at[i].text, m->text) != 0))
            i++;
        if (i == all->count && i < MUSTER_MISTAKES_MAX && m->kind != MUSTER_MISTAKE_UNEXERCISED)
            all->at[all->count++] = *m;
    }
}

bool muster_mistake_is_of_one_run(const struct muster_mistake *m)
{
    return m->kind != MUSTER_MISTAKE_UNEXERCISED && m->kind != MUSTER_MISTAKE_UNMATCHED;
}

static const char *const property_mistakes[] = {
    [MUSTER_MISTAKE_BARE_FALSE] =
        "returned false for an event for which it never returned true, which is NOT a violation: "
        "write `return ok, \"what is wrong\"`, or return true if it holds",
    [MUSTER_MISTAKE_RESULT_TYPE] = "returned a table, number or function, which counts as true: "
                                   "write `return ok, \"what is wrong\"` with a boolean",
    [MUSTER_MISTAKE_READS_ME] = "reads `me`, which is always the first node there: use `e.member`",
    [MUSTER_MISTAKE_UNEXERCISED] =
        "was never exercised: check its event names, and return true where it holds"
        " (`eventually` also needs the faults to end)",
};

const char *muster_mistake_describe(const struct muster_mistake *m, char *text, size_t size)
{
    if (m->kind == MUSTER_MISTAKE_COMMAND)
        (void)snprintf(text, size, "Redis refused a command: %s", m->text);
    else if (m->kind == MUSTER_MISTAKE_ACTION)
        (void)snprintf(text, size, "no target runs '%s', so it always succeeds", m->text);
    else if (m->kind == MUSTER_MISTAKE_OWN_COPY)
        (void)snprintf(text, size,
                       "a property reads its own copy of `%s`, not that of a node: write "
                       "`function(e, nodes)` and `nodes[e.member].%s`", m->text, m->text);
    else if (m->kind <= MUSTER_MISTAKE_UNEXERCISED)
        (void)snprintf(text, size, "property '%s' %s", m->text, property_mistakes[m->kind]);
    else /* a warning that has no remedy of its own has one in the trace */
        (void)snprintf(text, size, "%s%s", m->text,
                       strchr(m->text, ';') ? "" : "; `muster run -v` shows the remedy");
    return text;
}
