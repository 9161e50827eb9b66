/* SPDX-License-Identifier: Apache-2.0 */
/* Many correct systems are not meant to survive some faults. For a finding that needs such a fault,
 * this prints the line that excludes it. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "sim/os/external_tool.h"
#include "sim/runner/budget.h"

#define DEBATABLE                                                                                  \
    (FAULT(CRASH_TORN) | FAULT(CRASH_LOST) | FAULT(TWIN) | FAULT(CLOCK_STEP) | FAULT(CLOCK_WALL) | \
     FAULT(CLOCK_STORE) | FAULT(STORE_FLUSHALL) | FAULT(STORE_EVICT) | FAULT(STORE_RESTORE) |      \
     FAULT(STORE_FAILOVER) | FAULT(STORE_DEMOTE) | FAULT(DISK_ROT) | FAULT(DISK_LOST) |            \
     FAULT(DISK_RESTORE) | FAULT(NO_REPLY))
#define CRASHES (FAULT(CRASH) | FAULT(CRASH_TORN) | FAULT(CRASH_LOST))

/* Among the variants: there was no time to run the finding without its burst or long outage. */
#define UNTESTED (1U << 31)

static uint32_t find_variants(const struct muster_fuzz *x, const struct muster_fuzz_finding *f)
{
    struct muster_diagnostics unheard = {0};
    struct muster_sources sources = {0};
    struct muster_scenario *s = muster_scenario_load(f->path, &sources, x->registry, &unheard);
    uint32_t variants = s ? muster_crash_variants_used(s) : 0;
    if (f->faults & ~f->debatable.kinds & FAULT(CRASH_TORN))
        variants |= MUSTER_CRASH_POWER_LOSS;
    const bool has_files = x->turns[f->frame].uses_disk;
    /* Suggest kills instead of power failures only if they differ, and are allowed. */
    if (!s || s->disk_model == MUSTER_MODEL_DURABLE || !has_files ||
        !(x->frames[f->frame].crash_variants & MUSTER_CRASH_KILL))
        variants &= MUSTER_CRASH_NEW_ADDRESS;
    muster_scenario_free(s);
    muster_sources_free(&sources);
    return variants & (MUSTER_CRASH_POWER_LOSS | MUSTER_CRASH_NEW_ADDRESS);
}

/* These ask more of a system than its scenario does, so in doubt the user hears of them. The
 * shrinker has already tried a minimal finding without the burst, and with a shorter outage. */
static uint32_t find_extras(const struct muster_finding_file *file, bool is_minimal)
{
    uint32_t needed = 0;
    for (uint32_t left = muster_fuzz_added_variants(file); left; left &= left - 1) {
        const struct muster_fault_list one = {.variants = 1U << __builtin_ctz(left)};
        if (!is_minimal && muster_budget_left() == 0)
            needed |= one.variants | UNTESTED;
        else if (is_minimal || muster_fuzz_needs(file, one))
            needed |= one.variants;
    }
    return needed;
}

void muster_fuzz_find_debatable(const struct muster_fuzz *x, struct muster_fuzz_finding *f,
                                const struct muster_finding_file *file, bool blames_dependency)
{
    const struct muster_plan_frame *frame = &x->frames[f->frame];
    if (!frame->adapts || f->code > MUSTER_REPORT_UNMET)
        return;
    const bool is_minimal = f->shrunk[0] && file->shrunk.stats.complete;
    if (frame->real_programs)
        f->debatable.variants |= find_extras(file, is_minimal);
    /* If a program exits for lack of its dependency, a restart is the remedy for every kind. */
    if (blames_dependency)
        return;
    const bool forgets = frame->scenario->store.persistence != MUSTER_PERSIST_ALWAYS;
    const muster_fault_set kinds = f->faults & (DEBATABLE | (forgets ? FAULT(STORE_CRASH) : 0));
    /* The shrinker has tried a crash that is not torn, but no other milder fault. */
    const bool is_evident = is_minimal && (!(f->faults & MUSTER_FAULTS_WITH_MILDER & ~CRASHES) ||
                                           muster_budget_left() == 0);
    for (muster_fault_set left = kinds; left; left &= left - 1) {
        const struct muster_fault_list one = {.kinds = muster_fault_only(muster_fault_first(left))};
        if ((is_evident && one.kinds == f->faults) || muster_fuzz_needs(file, one))
            f->debatable.kinds |= one.kinds;
    }
    /* One wipe can stand in for another, in this finding and in the next campaign. */
    const struct muster_fault_list wipes = {.kinds = kinds & MUSTER_STORE_WIPES};
    if ((f->debatable.kinds & wipes.kinds) ||
        (muster_fault_set_size(wipes.kinds) > 1 && muster_fuzz_needs(file, wipes)))
        f->debatable.kinds |= MUSTER_STORE_WIPES & frame->base->possible;
    const uint32_t variants =
        (f->faults & CRASHES) ? find_variants(x, f) & frame->crash_variants : 0;
    for (uint32_t bit = 1; bit <= variants; bit <<= 1)
        if ((variants & bit) && muster_fuzz_needs(file, (struct muster_fault_list){0, bit}))
            f->debatable.variants |= bit;
}

static void print_extras(uint32_t variants)
{
    const char *needs = (variants & UNTESTED) ? "may need" : "needs";
    if (variants & MUSTER_VARIANT_LONG_OUTAGE)
        printf("    it %s a long outage\n", needs);
    if (variants & MUSTER_VARIANT_BURST)
        printf("    it %s a burst of requests\n", needs);
}

void muster_fuzz_print_exclusion(const struct muster_fuzz *x, const struct muster_fuzz_finding *f)
{
    const struct muster_scenario *s = x->frames[f->frame].scenario;
    if (!s) /* a generated cluster has no file to change */
        return;
    const struct muster_fault_words words = muster_fault_list_words(f->debatable);
    const struct muster_doc *key = muster_doc_get(s->root, "fuzz");
    print_extras(f->debatable.variants);
    if (!words.at[0])
        return;
    struct muster_memory m = {0};
    const char *list = "without: [";
    for (const struct muster_doc *one = muster_doc_child(muster_doc_get(key, "without"), 0); one;
         one = one->next)
        list = muster_tool_format(&m, "%s%s, ", list, one->text);
    for (const char *const *word = words.at; *word; word++)
        list = muster_tool_format(&m, "%s%s%s", list, *word, word[1] ? ", " : "]");
    printf("    if your system need not survive %s, ", words.at[1] ? "these faults" : "this fault");
    /* A file cannot have a key twice. */
    printf(key ? "set `%s` inside your `fuzz` key\n" : "set fuzz: {%s}\n", list);
    muster_memory_free(&m);
}
