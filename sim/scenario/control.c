/* SPDX-License-Identifier: Apache-2.0 */
/* See sim/control.h.
 *
 * A control run that cannot finish proves nothing. It excuses no failure, and justifies no step of
 * the shrinker. */
#include "sim/control.h"

#include "sim/history/workload.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/world/scenario_hash.h"

/* The fuzzer injects one of `cluster.commands` by its name, and lets it fail. */
static bool is_injected_command(const struct muster_scenario *s, const struct muster_entry *e)
{
    const struct muster_doc *words = e->exec.words;
    const bool precedes_load = s->workload && e->when == 0 && e->at < s->workload->from;
    return e->exec.may_fail && !precedes_load && words && strcmp(words->key, "run") != 0;
}

enum muster_entry_role muster_entry_role(const struct muster_scenario *s,
                                         const struct muster_entry *e)
{
    if (e->verb == MUSTER_DO_NAME)
        return MUSTER_ROLE_NAME;
    if (e->verb == MUSTER_DO_COMMAND || e->verb == MUSTER_DO_WORK || e->verb == MUSTER_DO_TRIGGER)
        return MUSTER_ROLE_COMMAND;
    if (e->verb != MUSTER_DO_EXEC || is_injected_command(s, e))
        return MUSTER_ROLE_FAULT;
    return muster_is_extra_request(e) ? MUSTER_ROLE_REQUEST : MUSTER_ROLE_COMMAND;
}

bool muster_has_faults(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (muster_entry_role(s, &s->timeline[i]) == MUSTER_ROLE_FAULT)
            return true;
    return false;
}

static bool is_own(const struct muster_scenario *s, const struct muster_entry *e,
                   const struct muster_doc *own)
{
    return own && muster_entry_is_among(muster_entry_item(s, e), own);
}

/* Other entries and expectations may use the name that a fault gives to its nodes. A partition
 * has no `who`, and keeps its sides instead. */
static struct muster_entry name_of(const struct muster_entry *fault)
{
    struct muster_entry e = *fault;
    e.verb = MUSTER_DO_NAME;
    e.lasts = 0;
    e.count = 1;
    e.until_progress = false;
    return e;
}

/* least: the first role that is removed. Large writes stay nevertheless, because a system may fail
 * at their size alone. keeps_links: so do those that never end. */
static struct muster_scenario remove_entries(const struct muster_scenario *s,
                                             enum muster_entry_role least,
                                             const struct muster_doc *own, bool keeps_links,
                                             struct muster_memory *m)
{
    struct muster_scenario control = *s;
    struct muster_entry *kept = muster_memory_take(m, (s->entry_count + 1) * sizeof *kept);
    control.timeline = kept;
    control.entry_count = 0;
    control.expect_failure = NULL;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        const bool stays = muster_entry_role(s, e) < least || is_own(s, e, own) ||
                           (e->verb == MUSTER_DO_EXEC && e->exec.size > 0) ||
                           (keeps_links && e->verb == MUSTER_DO_LINK && e->lasts == 0);
        const bool has_nodes = e->who.count > 0 || e->verb == MUSTER_DO_PARTITION;
        if (!stays && (e->binding == MUSTER_ANY || !has_nodes))
            continue;
        kept[control.entry_count] = stays ? *e : name_of(e);
        kept[control.entry_count++].optional = true; /* a fault may have been its occasion */
    }
    return control;
}

static struct muster_scenario without_checks(struct muster_scenario control)
{
    control.expect_count = control.property_count = control.final_count = 0;
    return control;
}

struct muster_scenario muster_without_faults(const struct muster_scenario *s,
                                             struct muster_memory *m)
{
    return without_checks(remove_entries(s, MUSTER_ROLE_FAULT, NULL, false, m));
}

struct muster_scenario muster_with_lasting_links(const struct muster_scenario *s,
                                                 struct muster_memory *m)
{
    return without_checks(remove_entries(s, MUSTER_ROLE_FAULT, NULL, true, m));
}

struct muster_scenario muster_without_added_faults(const struct muster_scenario *s,
                                                   const struct muster_doc *own,
                                                   struct muster_memory *m)
{
    struct muster_scenario control = remove_entries(s, MUSTER_ROLE_REQUEST, own, false, m);
    control.lenient = true;
    return control;
}

bool muster_spread_bursts(struct muster_scenario *control, struct muster_memory *m)
{
    static const muster_dur pause = 250 * MUSTER_MILLISECOND; /* longer than a usual request */
    struct muster_entry *all = muster_memory_take(m, (control->entry_count + 1) * sizeof *all);
    struct muster_workload *load = muster_memory_take(m, sizeof *load);
    muster_dur added = 0;
    *load = *control->workload;
    for (uint32_t i = 0; i < control->entry_count; i++) {
        struct muster_entry *e = memcpy(&all[i], &control->timeline[i], sizeof *all);
        if (muster_entry_role(control, e) != MUSTER_ROLE_REQUEST || e->when || e->count < 2 ||
            e->every >= pause)
            continue;
        e->at = load->until + added + pause;
        e->every = pause;
        added += e->count * pause;
    }
    load->settle += added;
    control->duration += added;
    control->workload = load;
    control->timeline = all;
    return added > 0;
}
