/* SPDX-License-Identifier: Apache-2.0 */
/* The faults of a finding: which it has, and which of them its failure needs. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "config/yaml/inert_text.h"
#include "sim/history/workload.h"
#include "sim/reply_faults.h"
#include "sim/runner/budget.h"
#include "sim/runner/experiment.h"
#include "sim/runner/snapshots.h"
#include "sim/runner/watchdog.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/scenario/stored/stored_finding.h"
#include "sim/world/machines/virtual_disk.h"

#define SHOWN_MAX 4

static bool is_same_item(struct muster_mark a, struct muster_mark b)
{
    return a.source == b.source && a.line == b.line && a.column == b.column;
}

void muster_fuzz_print_faults(const struct muster_fuzz *x, const struct muster_fuzz_finding *f)
{
    struct muster_diagnostics unheard = {0};
    struct muster_sources sources = {0};
    struct muster_scenario *s = muster_scenario_load(f->path, &sources, x->registry, &unheard);
    uint32_t count = 0;
    for (uint32_t i = 0; s && i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (e->verb == MUSTER_DO_NAME || (i > 0 && is_same_item(e->mark, e[-1].mark)))
            continue;
        if (count < SHOWN_MAX)
            muster_inert_printf(stdout, "    %-7s %s\n", count == 0 ? "faults:" : "",
                                e->whole_text);
        count++;
    }
    if (count > SHOWN_MAX)
        printf("            and %u more\n", (unsigned)(count - SHOWN_MAX));
    muster_scenario_free(s);
    muster_sources_free(&sources);
}

/* own: the entries of the fuzzed scenario, which the fuzzer's limits do not affect; may be null. */
static bool is_own(const struct muster_entry *e, const struct muster_doc *own)
{
    for (const struct muster_doc *item = muster_doc_child(own, 0); item; item = item->next)
        if (is_same_item(item->mark, e->mark))
            return true;
    return false;
}

static bool is_burst(const struct muster_entry *e)
{
    return e->verb == MUSTER_DO_EXEC && muster_is_extra_request(e) && e->exec.size == 0;
}

/* The duration without a stretch. An outage that lasts longer is a long one. */
static muster_dur ordinary_length(const struct muster_scenario *s)
{
    return muster_stretch_undo(muster_stretch_of(s->root), s->duration);
}

uint32_t muster_fuzz_added_variants(const struct muster_finding_file *file)
{
    struct muster_scenario *s = muster_finding_load(file);
    const struct muster_doc *own = s ? muster_finding_own_entries(s->root, file->memory) : NULL;
    uint32_t variants = 0;
    for (uint32_t i = 0; s && i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (is_own(e, own))
            continue;
        if (is_burst(e))
            variants |= MUSTER_VARIANT_BURST;
        if (muster_stretch_of(s->root).by > 0 && e->lasts > ordinary_length(s))
            variants |= MUSTER_VARIANT_LONG_OUTAGE;
    }
    muster_scenario_free(s);
    return variants;
}

/* A finding needs such a fault only if a milder one, which a campaign would still add, does not do.
 * Returns false for the other faults. */
static bool make_milder(struct muster_entry *e)
{
    const muster_fault_set kind = muster_fault_only(muster_fault_of(e));
    if (!(kind & MUSTER_FAULTS_WITH_MILDER))
        return false;
    if (e->verb == MUSTER_DO_CRASH) {
        e->crash.disk = MUSTER_DISK_KEPT;
        return true;
    }
    if (e->verb == MUSTER_DO_RESET)
        e->reset.reply = MUSTER_REPLY_LOST;
    else
        e->store.fault = MUSTER_STORE_RESET;
    e->lasts = 0;
    return true;
}

/* Returns whether that has changed what the entry does. */
static bool exclude(struct muster_entry *e, struct muster_fault_list excluded,
                    const struct muster_scenario *s)
{
    const struct muster_entry before = *e;
    e->optional = true;
    if (((excluded.kinds & muster_fault_only(muster_fault_of(e))) && !make_milder(e)) ||
        ((excluded.variants & MUSTER_VARIANT_BURST) && is_burst(e)))
        e->at = s->duration + 1; /* it never fires, and the others keep their numbers */
    if (excluded.variants & MUSTER_VARIANT_LONG_OUTAGE)
        e->lasts = muster_time_min(e->lasts, ordinary_length(s));
    if ((excluded.variants & MUSTER_CRASH_POWER_LOSS) && e->verb == MUSTER_DO_CRASH &&
        e->crash.disk != MUSTER_DISK_GONE)
        e->crash.disk = MUSTER_DISK_CACHED;
    if (excluded.variants & MUSTER_CRASH_NEW_ADDRESS)
        e->new_address = false;
    return e->at != before.at || e->lasts != before.lasts || e->new_address != before.new_address ||
           muster_fault_of(e) != muster_fault_of(&before) ||
           (e->verb == MUSTER_DO_CRASH && e->crash.disk != before.crash.disk);
}

/* Likewise, for all entries that the fuzzer has added. */
static bool exclude_all(struct muster_scenario *s, struct muster_fault_list faults,
                        struct muster_memory *m)
{
    const struct muster_doc *own = muster_finding_own_entries(s->root, m);
    struct muster_entry *entries = muster_memory_take(m, s->entry_count * sizeof *entries);
    bool differs = false;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        entries[i] = s->timeline[i];
        if (!is_own(&entries[i], own))
            differs |= exclude(&entries[i], faults, s);
    }
    s->timeline = entries;
    return differs;
}

struct exclusion {
    struct muster_fault_list faults;
    bool has_hung; /* the finding */
};

static void change(const void *data, struct muster_scenario *s, struct muster_memory *m)
{
    (void)exclude_all(s, ((const struct exclusion *)data)->faults, m);
}

static void run_changed(void *data, struct muster_run_order *order,
                        struct muster_run_result *result)
{
    if (((const struct exclusion *)data)->has_hung)
        muster_watchdog_shorten();
    (void)muster_run_seed(order, &(struct muster_verdict){0}, result);
}

bool muster_fuzz_needs(const struct muster_finding_file *file, struct muster_fault_list faults)
{
    struct muster_scenario *s =
        muster_budget_left() > 0
            ? muster_scenario_of_text(file->path, file->text, file->registry, NULL)
            : NULL;
    struct muster_run_result result = {0};
    if (!s)
        return false;
    struct muster_scenario without = *s;
    struct exclusion x = {faults, file->failure.hung};
    const struct muster_experiment e = {
        s, file->failure.seed, MUSTER_FOR_REPORT,
        muster_shortcuts_to_repeat(&file->failure.evidence), .options.change = change,
        .observer = {NULL, &x, sizeof x, run_changed},
        .snapshot = {file->text, file->registry, muster_snapshots_time_for(s)}, .say = file->say};
    const bool has_run = exclude_all(&without, faults, file->memory) &&
                         muster_experiment_run(&e, &result) == MUSTER_JOBS_DONE;
    muster_scenario_free(s);
    return has_run && result.code == MUSTER_REPORT_PASSED;
}
