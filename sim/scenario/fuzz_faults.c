/* SPDX-License-Identifier: Apache-2.0 */
/* See fuzz_faults.h. load_fuzz.c checks the keys. */
#include "sim/scenario/fuzz_faults.h"

#include "config/yaml/fields.h"
#include "sim/document/document_parts.h"
#include "sim/pattern_names.h"

#include <string.h>

static const char *const variant_names[] = {"power_loss", "kill",        "new_address",
                                            "burst",      "long_outage", NULL};

struct muster_fault_words muster_fault_list_words(struct muster_fault_list list)
{
    struct muster_fault_words words = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; variant_names[i]; i++)
        if (list.variants >> i & 1)
            words.at[count++] = variant_names[i];
    for (uint32_t i = 1; i < MUSTER_FAULT_COUNT; i++)
        if (list.kinds >> i & 1)
            words.at[count++] = muster_fault_names[i];
    return words;
}

static struct muster_fault_list find_fault(const char *word, bool with_family)
{
    muster_fault_set exact = 0, family = 0;
    const size_t size = strlen(word);
    for (uint32_t i = 0; variant_names[i]; i++)
        if (strcmp(word, variant_names[i]) == 0)
            return (struct muster_fault_list){.variants = 1U << i};
    for (uint32_t i = 1; i < MUSTER_FAULT_COUNT; i++) {
        const char *name = muster_fault_names[i];
        if (strcmp(name, word) == 0)
            exact = muster_fault_only(i);
        else if (strncmp(name, word, size) == 0 && name[size] == '_' &&
                 i != MUSTER_FAULT_PAUSE_RECOVERY) /* a command, not a pause */
            family |= muster_fault_only(i);
    }
    return (struct muster_fault_list){.kinds = exact && !with_family ? exact : exact | family};
}

bool muster_fault_word_is_pattern(const char *word)
{
    uint32_t i = 0;
    while (muster_pattern_name(i) && strcmp(word, muster_pattern_name(i)) != 0)
        i++;
    return muster_pattern_name(i) && find_fault(word, false).kinds == 0;
}

struct muster_fault_list muster_fault_list_find(const char *word, bool excludes)
{
    struct muster_fault_list list = find_fault(word, excludes);
    if (!excludes && list.kinds == 0)
        list.kinds = muster_pattern_kind(word);
    return list;
}

uint32_t muster_fault_list_count(const struct muster_doc *fuzz, const char *key, const char *name)
{
    uint32_t count = 0;
    for (const struct muster_doc *word = muster_doc_child(muster_doc_get(fuzz, key), 0); word;
         word = word->next)
        count += word->text && strcmp(word->text, name) == 0;
    return count;
}

bool muster_fault_list_has_pattern(const struct muster_doc *fuzz, const char *key, const char *name)
{
    return muster_fault_list_count(fuzz, key, name) > 0 && muster_fault_word_is_pattern(name);
}

bool muster_faults_exclude_others(const struct muster_doc *fuzz)
{
    return muster_fault_list_count(fuzz, "without", MUSTER_OTHER_FAULTS) > 0;
}

bool muster_fault_is_favored(const struct muster_doc *fuzz, const char *name)
{
    return muster_fault_list_count(fuzz, "often", name) > muster_faults_exclude_others(fuzz);
}

static struct muster_fault_list list_of(const struct muster_doc *fuzz, const char *key,
                                        bool only_favored)
{
    const bool excludes = strcmp(key, "without") == 0;
    struct muster_fault_list all = {0};
    for (const struct muster_doc *word = muster_doc_child(muster_doc_get(fuzz, key), 0); word;
         word = word->next) {
        if (!word->text || (only_favored && !muster_fault_is_favored(fuzz, word->text)))
            continue;
        const struct muster_fault_list one = muster_fault_list_find(word->text, excludes);
        all.kinds |= one.kinds;
        all.variants |= one.variants;
    }
    if (all.kinds & MUSTER_FAULT_SET(CRASH))
        all.variants |= MUSTER_CRASH_WAYS;
    const uint32_t ways = all.variants & MUSTER_CRASH_WAYS;
    if (excludes ? ways == MUSTER_CRASH_WAYS : ways != 0)
        all.kinds |= MUSTER_FAULT_SET(CRASH);
    if (excludes && (ways & MUSTER_CRASH_POWER_LOSS))
        all.kinds |= MUSTER_FAULT_SET(CRASH_TORN);
    return all;
}

struct muster_fault_list muster_fault_list_of(const struct muster_doc *fuzz, const char *key)
{
    return list_of(fuzz, key, false);
}

muster_fault_set muster_faults_favored(const struct muster_doc *fuzz)
{
    return list_of(fuzz, "often", true).kinds;
}

muster_fault_set muster_faults_unasked(const struct muster_scenario *s, muster_fault_set kinds)
{
    const struct muster_doc *fuzz = muster_doc_get(s->root, "fuzz");
    muster_fault_set asked = s->fuzz.often_kinds | muster_fault_list_of(fuzz, "often").kinds;
    if (asked & MUSTER_FAULT_SET(STORE_RESTORE))
        asked |= MUSTER_FAULT_SET(STORE_DUMP);
    return kinds & ~asked;
}

uint32_t muster_crash_variants_allowed(const struct muster_doc *fuzz)
{
    const struct muster_fault_list often = muster_fault_list_of(fuzz, "often");
    uint32_t variants = muster_faults_exclude_others(fuzz) ? often.variants : MUSTER_CRASH_VARIANTS;
    if (often.kinds & MUSTER_FAULT_SET(DNS))
        variants |= MUSTER_CRASH_NEW_ADDRESS;
    return variants & MUSTER_CRASH_VARIANTS & ~muster_fault_list_of(fuzz, "without").variants;
}

uint32_t muster_crash_variants_used(const struct muster_scenario *s)
{
    uint32_t variants = 0;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (muster_fault_of(e) == MUSTER_FAULT_CRASH)
            variants |= e->crash.disk == 0 ? MUSTER_CRASH_POWER_LOSS : MUSTER_CRASH_KILL;
        variants |= e->new_address ? MUSTER_CRASH_NEW_ADDRESS : 0;
    }
    return variants;
}

bool muster_fault_quota_at(const struct muster_scenario *s, uint32_t index,
                           struct muster_fault_quota *ret)
{
    const struct muster_doc *all = muster_field_value(muster_doc_get(s->root, "fuzz"), "at_once");
    const struct muster_doc *one =
        all && all->text && index == 0 ? all : muster_doc_child(all, index);
    if (!one)
        return false;
    ret->nodes = muster_member_set_first(s->members);
    for (uint32_t i = 0; one != all && i < s->group_count; i++) {
        const struct muster_group *g = &s->groups[i];
        if (strcmp(g->name, one->key) == 0)
            ret->nodes = muster_member_set_without(muster_member_set_first(g->first + g->count),
                                                   muster_member_set_first(g->first));
    }
    struct muster_diagnostics unheard = {0};
    return muster_doc_integer(one, 0, MUSTER_MEMBERS_MAX, &ret->most, &unheard) == 0;
}

struct muster_member_set muster_proxied_nodes(const struct muster_scenario *s)
{
    const struct muster_doc *fuzz = muster_doc_get(s->root, "fuzz");
    const struct muster_doc *list = muster_field_value(fuzz, "proxied");
    const muster_fault_set asked = muster_fault_list_of(fuzz, "often").kinds;
    struct muster_member_set nodes =
        muster_member_set_first(!list && (asked & MUSTER_FAULT_SET(ANSWER)) ? s->members : 0);
    for (const struct muster_doc *one = muster_doc_child(list, 0); one; one = one->next) {
        for (uint32_t p = 0; one->text && p < s->members; p++) {
            const uint32_t g = muster_group_of(s, p);
            if (strcmp(one->text, s->names[p]) == 0 ||
                (g < s->group_count && strcmp(one->text, s->groups[g].name) == 0))
                muster_member_set_add(&nodes, p);
        }
    }
    return nodes;
}
