/* SPDX-License-Identifier: Apache-2.0 */
/* See input_rules.h.
 *
 * A long input is excused only if trace/reasons.h allows that for its failure, and the same long
 * run without faults fails alike. sim/campaign/fuzz_unjudged.c compares the two. */
#include "sim/judge/input_rules.h"

#include "sim/shortcuts.h"

bool judge_may_abstain(const struct input_facts *f)
{
    return f->is_generated &&
           (f->has_large_write ||
            (f->is_excusable && (f->is_stretched || f->has_burst || f->has_wipe)));
}

/* A flood in a run that is overdue may be a system that never recovers. */
static bool was_inconspicuous(const struct input_facts *f)
{
    return !f->is_under_suspicion;
}

static bool is_search_input(const struct input_facts *f)
{
    return f->is_generated && !f->is_baseline;
}

static bool has_unasked_wipe(const struct input_facts *f)
{
    return f->is_generated && f->has_unasked_wipe;
}

/* A run that has given up early shows a failure that is established already. */
static bool may_fail_by_length(const struct input_facts *f)
{
    return f->is_generated && f->is_stretched && f->is_excusable &&
           !(f->shortcuts & MUSTER_GIVES_UP_EARLY);
}

/* No scenario has promised that its system takes such writes, so even a crash is no finding. */
static bool may_fail_by_size(const struct input_facts *f)
{
    return f->is_generated && f->has_large_write;
}

/* The control run for lost items has sent the same writes one after another, and missed some too. A
 * list may have pages, but a read of one item does not. */
static bool fails_without_burst(const struct input_facts *f)
{
    return f->is_generated && f->has_burst && !f->reads_one_item;
}

static bool is_unconfirmed(const struct input_facts *f)
{
    return is_search_input(f) && f->cause == MUSTER_CAUSE_LIMIT;
}

const struct muster_unjudged_kind muster_unjudged_kinds[MUSTER_UNJUDGED_KINDS] = {
    [MUSTER_UNJUDGED_COST] = {"cost", MUSTER_REASON_TOO_BUSY, NULL, "excused",
                              "gets shorter outages, because a long run was stopped"},
    /* These two may be a bug, or else a legitimate retry loop or a flaw of the test. */
    [MUSTER_UNJUDGED_FLOOD] = {"flood", MUSTER_REASON_FLOOD, was_inconspicuous, "flood",
                               .fails_strict = true},
    [MUSTER_UNJUDGED_UNPREPARED] = {"unprepared", MUSTER_REASON_UNPREPARED, is_search_input,
                                    "unprepared"},
    [MUSTER_UNJUDGED_SIGN] = {"unconfirmed", MUSTER_REASON_LASTING_DAMAGE, is_unconfirmed,
                              "unconfirmed", .fails_strict = true},
    [MUSTER_UNJUDGED_WIPE] = {"wipe", MUSTER_REASON_LOST_ITEMS, has_unasked_wipe, "excused",
                              "loses items when Redis is wiped, which counts only if `fuzz.often` "
                              "lists that fault"},
    [MUSTER_UNJUDGED_SIZE] = {"size", MUSTER_REASON_NONE, may_fail_by_size, "excused",
                              "gets smaller writes, because a large one fails it without faults",
                              .needs_control = true},
    [MUSTER_UNJUDGED_LENGTH] = {"length", MUSTER_REASON_NONE, may_fail_by_length, "excused",
                                "gets shorter outages, because a long run fails without faults",
                                .needs_control = true},
    [MUSTER_UNJUDGED_BURST] = {"burst", MUSTER_REASON_UNUSABLE_READ, fails_without_burst,
                               "excused",
                               "gets no more bursts of requests, because as many writes fail one "
                               "after another"},
    [MUSTER_UNJUDGED_DOUBT] = {"undecided", .prefix = "undecided", .fails_strict = true},
};

enum muster_unjudged judge_input(const struct input_facts *f)
{
    for (enum muster_unjudged i = MUSTER_JUDGED + 1; i < MUSTER_UNJUDGED_DOUBT; i++) {
        const struct muster_unjudged_kind *kind = &muster_unjudged_kinds[i];
        if ((kind->reason != MUSTER_REASON_NONE && kind->reason != f->reason) ||
            (kind->applies && !kind->applies(f)))
            continue;
        if (kind->needs_control && f->control == CONTROL_UNKNOWN)
            return MUSTER_UNJUDGED_ASK;
        if (!kind->needs_control || f->control == CONTROL_FAILS_ALIKE)
            return i;
    }
    return MUSTER_JUDGED;
}
