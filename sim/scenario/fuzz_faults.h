/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of a scenario's `fuzz` section that say which faults its system must survive, beyond
 * the kinds in struct muster_fuzz_bounds. They are read from the document of a valid scenario. */
#ifndef MUSTER_SIM_SCENARIO_FUZZ_FAULTS_H
#define MUSTER_SIM_SCENARIO_FUZZ_FAULTS_H

#include "sim/scenario.h"

/* Variants of MUSTER_FAULT_CRASH, which lists of faults can name like kinds. */
enum {
    MUSTER_CRASH_POWER_LOSS = 1,
    MUSTER_CRASH_KILL = 2, /* `disk: cached` */
    MUSTER_CRASH_NEW_ADDRESS = 4,
    MUSTER_CRASH_WAYS = MUSTER_CRASH_POWER_LOSS | MUSTER_CRASH_KILL,
    MUSTER_CRASH_VARIANTS = MUSTER_CRASH_WAYS | MUSTER_CRASH_NEW_ADDRESS,
};

/* The faults that destroy what Redis has stored. */
#define MUSTER_STORE_WIPES                                                                         \
    (MUSTER_FAULT_SET(STORE_FLUSHALL) | MUSTER_FAULT_SET(STORE_EVICT) |                            \
     MUSTER_FAULT_SET(STORE_RESTORE))

/* Those of these kinds that a scenario does not list under `often`. */
muster_fault_set muster_faults_unasked(const struct muster_scenario *s, muster_fault_set kinds);

/* Further variants, which are named after their patterns. */
enum {
    MUSTER_VARIANT_BURST = 8,        /* an `exec` that adds requests to the workload */
    MUSTER_VARIANT_LONG_OUTAGE = 16, /* a fault that needs a `stretch` to last so long */
};

struct muster_fault_list {
    muster_fault_set kinds;
    uint32_t variants;
};

struct muster_fault_words {
    const char *at[MUSTER_FAULT_COUNT + 6]; /* constants; ends with null */
};
struct muster_fault_words muster_fault_list_words(struct muster_fault_list list);

/* What a word stands for: a variant, a kind, or else all kinds WORD_*. Under `without`, it has
 * those in any case. Elsewhere, the name of a pattern stands for the kind that it needs. */
struct muster_fault_list muster_fault_list_find(const char *word, bool excludes);
/* Whether a word is the name of a pattern, and not that of a kind too. */
bool muster_fault_word_is_pattern(const char *word);
/* How often a list has this word. key: "often" or "without". fuzz: the section, or null. */
uint32_t muster_fault_list_count(const struct muster_doc *fuzz, const char *key, const char *name);
/* Whether it has the word, and that is the name of a pattern. */
bool muster_fault_list_has_pattern(const struct muster_doc *fuzz, const char *key,
                                   const char *name);
/* What the list names. */
struct muster_fault_list muster_fault_list_of(const struct muster_doc *fuzz, const char *key);

/* Under `without`, this word stands for all that `often` does not list. */
#define MUSTER_OTHER_FAULTS "others"
bool muster_faults_exclude_others(const struct muster_doc *fuzz);
/* A word under `often` is favored. Without the others, it must be listed twice for that. */
bool muster_fault_is_favored(const struct muster_doc *fuzz, const char *name);
muster_fault_set muster_faults_favored(const struct muster_doc *fuzz);

/* The variants that a `fuzz` section allows, and those that a timeline has. */
uint32_t muster_crash_variants_allowed(const struct muster_doc *fuzz);
uint32_t muster_crash_variants_used(const struct muster_scenario *s);

/* A bound from `at_once`: how many of these nodes may be faulty at the same time. */
struct muster_fault_quota {
    struct muster_member_set nodes;
    uint64_t most;
};
/* False if the scenario has no bound with this index, which counts from 0. */
bool muster_fault_quota_at(const struct muster_scenario *s, uint32_t index,
                           struct muster_fault_quota *ret);

/* The nodes that `fuzz.proxied` lists. Without that key, all if a list asks for `answer`. */
struct muster_member_set muster_proxied_nodes(const struct muster_scenario *s);

#endif
