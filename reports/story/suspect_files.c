/* SPDX-License-Identifier: Apache-2.0 */
/* See suspect_files.h. */
#include "reports/story/suspect_files.h"

#include "config/yaml/path_beside.h"
#include "reports/story/id_trail.h"
#include "reports/story/impossible_read.h"
#include "reports/story/named_id.h"
#include "sim/os/external_tool.h"
#include "sim/runner/run_cache.h"
#include "sim/world/scenario_hash.h"
#include "trace/clue_topics.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#define FILES_MAX 2048 /* the latest ones are kept */

/* A rank is the sum of these. */
enum {
    IS_LISTED = 1,
    IS_OPENED = 2,
    HAS_ID = 4,
    IS_IN_MESSAGE = 8,
    ON_PEER = 16,
    ON_FAILED_NODE = 32
};
#define IS_SUSPECT (IS_LISTED | IS_OPENED | HAS_ID | IS_IN_MESSAGE)

#define UNSYNCED_NAME "its directory was not synced"

static bool has_word(const char *text, const char *word)
{
    for (const char *at = text; word[0] && at && (at = strstr(at, word)); at++)
        if ((at == text || !isalnum((unsigned char)at[-1])) &&
            !isalnum((unsigned char)at[strlen(word)]))
            return true;
    return false;
}

static bool has_failed(const struct muster_trace *t, uint32_t node)
{
    for (uint32_t i = 0; i < t->involved_count; i++)
        if (strcmp(t->involved[i], t->names[node]) == 0)
            return true;
    return strcmp(t->evidence.node, t->names[node]) == 0 ||
           has_word(t->evidence.quote, t->names[node]);
}

/* The node that has last answered one that failed, as a server answers a client; or MUSTER_ANY. */
static uint32_t find_peer(const struct muster_trace *t, muster_time until)
{
    const struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_NET_SENT);
    for (size_t i = t->count; (i = muster_trace_find_back(t, &kinds, i)) != MUSTER_NO_RECORD;) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (r->time <= until && r->process < t->members && r->net_sent.peer < t->members &&
            !has_failed(t, r->process) && has_failed(t, (uint32_t)r->net_sent.peer))
            return r->process;
    }
    return MUSTER_ANY;
}

/* Null if it quotes none, or one that musterd creates at each start. */
static const char *find_name(const char *text, struct muster_memory *m)
{
    static const char *const of_daemon[] = {"daemon/lock", "daemon/program.lock",
                                            "daemon/history.db-shm", NULL};
    const char *renamed = strstr(text, "` was renamed to `");
    const char *quote = renamed ? renamed + strlen("` was renamed to ") : strchr(text, '`');
    const char *name = quote ? muster_memory_copy(m, quote + 1, strcspn(quote + 1, "`")) : NULL;
    for (const char *const *own = of_daemon; name && *own; own++)
        name = strcmp(name, *own) == 0 ? NULL : name;
    return name;
}

struct muster_damaged_file *muster_damaged_files_find(struct muster_damaged_files all,
                                                      const struct muster_damaged_file *f)
{
    for (struct muster_damaged_file *same = all.at; same < all.at + all.count; same++)
        if (same->node == f->node && strcmp(same->name, f->name) == 0)
            return same;
    return NULL;
}

/* A failed sync or a flipped bit is no missing sync. */
static void add_missing_sync(struct muster_damaged_file *f, const char *text)
{
    const char *rest = strrchr(text, '`');
    if (strstr(rest, UNSYNCED_NAME))
        f->of_name = f->of_name ? f->of_name : text;
    else if (strstr(rest, " synced;"))
        f->of_content = f->of_content ? f->of_content : text;
    f->was_renamed |= strstr(text, "` was renamed ") != NULL;
}

/* Records come latest first. A trace of 0.8.0 has one clue for each node, without times. */
static void add(struct muster_damaged_files *all, const struct muster_record *r, muster_time until,
                struct muster_memory *m)
{
    const bool is_event = r->kind == MUSTER_EVENT_DISK_DAMAGED;
    const bool is_old = muster_record_is_clue(r, MUSTER_CLUE_LAST_FILE);
    if (is_event ? r->data.size == 0 : !is_old && !muster_record_is_clue(r, MUSTER_CLUE_FILE))
        return;
    const size_t skipped = is_event ? 0 : strlen(is_old ? MUSTER_CLUE_LAST_FILE : MUSTER_CLUE_FILE);
    struct muster_damaged_file f = {
        r->process, .damaged = is_event ? r->time : r->arg[0],
        .text = muster_memory_copy(m, (const char *)r->data.at + skipped, r->data.size - skipped),
        .opened = is_event ? 0 : is_old ? 1 : r->arg[1]};
    f.name = find_name(f.text, m);
    f.rank = f.opened > 0 ? IS_OPENED : !is_event && r->arg[2] ? IS_LISTED : 0;
    if (!f.name || f.damaged > until)
        return;
    struct muster_damaged_file *same = muster_damaged_files_find(*all, &f);
    if (!same && all->count == FILES_MAX)
        return;
    if (!same)
        *(same = &all->at[all->count++]) = f;
    same->damaged = same->damaged ? same->damaged : f.damaged;
    add_missing_sync(same, f.text);
}

static bool names_node(const struct muster_trace *t, const char *word)
{
    for (uint32_t node = 0; node < t->members; node++)
        if (strcmp(word, t->names[node]) == 0)
            return true;
    return false;
}

/* Of the ids that the failure names, the first that is in a file's name counts. A number needs its
 * noun, which may be the directory, as in "orders/17". */
static void rank_by_id(const struct muster_trace *t, struct muster_damaged_files all,
                       struct muster_memory *m)
{
    const char *words = all.count > 0 ? muster_words_with_id(t, m) : "";
    struct muster_id_cursor at = {0};
    struct muster_named_id id;
    for (bool is_found = false; !is_found && muster_id_next(words, &at, &id, m);) {
        if (names_node(t, id.text))
            continue;
        for (struct muster_damaged_file *f = all.at; f < all.at + all.count; f++) {
            const bool has_id = muster_id_find(&id, f->name);
            f->rank += has_id ? HAS_ID : 0;
            is_found |= has_id;
        }
    }
}

static int compare(const void *left, const void *right)
{
    const struct muster_damaged_file *a = left, *b = right;
    if (a->rank != b->rank)
        return b->rank - a->rank;
    if (a->opened != b->opened)
        return a->opened < b->opened ? 1 : -1;
    return a->node != b->node ? (int)a->node - (int)b->node : strcmp(a->name, b->name);
}

struct muster_damaged_files muster_damaged_files_of(const struct muster_trace *t, muster_time until,
                                                    struct muster_memory *m)
{
    struct muster_damaged_files all = {muster_memory_take(m, FILES_MAX * sizeof *all.at)};
    struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_DISK_DAMAGED);
    until = muster_time_min(until, muster_time_of_failure(t));
    muster_kinds_add(&kinds, MUSTER_EVENT_OBSTACLE);
    for (size_t i = t->count; (i = muster_trace_find_back(t, &kinds, i)) != MUSTER_NO_RECORD;)
        if (muster_trace_at(t, i)->process < t->members)
            add(&all, muster_trace_at(t, i), until, m);
    const uint32_t peer = all.count > 0 ? find_peer(t, until) : MUSTER_ANY;
    for (struct muster_damaged_file *f = all.at; f < all.at + all.count; f++) {
        f->rank += has_word(t->evidence.quote, muster_path_name(f->name)) ? IS_IN_MESSAGE : 0;
        f->rank += has_failed(t, f->node) ? ON_FAILED_NODE : f->node == peer ? ON_PEER : 0;
    }
    rank_by_id(t, all, m);
    qsort(all.at, all.count, sizeof *all.at, compare);
    return all;
}

static bool have_same_directory(const char *a, const char *b)
{
    const size_t size = (size_t)(muster_path_name(a) - a);
    return muster_path_name(b) == b + size && strncmp(a, b, size) == 0;
}

/* The next character of a text about damage that is no part of a name or a number. */
static const char *skip_details(const char *text)
{
    while (*text == '`' || isdigit((unsigned char)*text)) {
        const char *end = *text == '`' ? strchr(text + 1, '`') : NULL;
        text = (end ? end : text) + 1;
    }
    return text;
}

static bool have_same_wording(const char *a, const char *b)
{
    while (*(a = skip_details(a)) == *(b = skip_details(b)) && *a)
        a++, b++;
    return *a == *b;
}

uint32_t muster_damaged_files_alike(const struct muster_trace *t,
                                    const struct muster_damaged_file *f, struct muster_memory *m)
{
    const struct muster_damaged_files all = muster_damaged_files_of(t, f->damaged, m);
    uint32_t count = 0;
    for (const struct muster_damaged_file *g = all.at; g < all.at + all.count; g++)
        count += g->node == f->node && g->damaged == f->damaged && strcmp(g->name, f->name) != 0 &&
                 have_same_directory(g->name, f->name) && have_same_wording(g->text, f->text);
    return count;
}

/* The record itself keeps its wording, because that is part of the run's hash. */
const char *muster_damage_words(struct muster_bytes data, struct muster_memory *m)
{
    const char *text = muster_memory_copy(m, (const char *)data.at, data.size);
    const char *part[4] = {0}; /* the text begins with two quoted names */
    for (size_t i = 0; i < 4; i++)
        if (!(part[i] = strchr(i > 0 ? part[i - 1] + 1 : text, '`')))
            return text;
    const char *old = muster_memory_copy(m, part[0] + 1, (size_t)(part[1] - part[0] - 1));
    const char *new = muster_memory_copy(m, part[2] + 1, (size_t)(part[3] - part[2] - 1));
    const char *reason = strstr(part[3], UNSYNCED_NAME);
    if (!reason || have_same_directory(old, new))
        return text;
    return muster_tool_format(m, "%.*sneither directory was synced%s", (int)(reason - text), text,
                              reason + strlen(UNSYNCED_NAME));
}

void muster_blame_remember(const struct muster_trace *t, const struct muster_blame *blame)
{
    muster_cache_add(muster_hash_mix(t->hash, "blame", 0), blame, sizeof *blame);
}

bool muster_blame_recall(const struct muster_trace *t, struct muster_blame *ret)
{
    return t->complete && muster_cache_find(muster_hash_mix(t->hash, "blame", 0), ret, sizeof *ret);
}

struct muster_damaged_files muster_damaged_files_named(const struct muster_trace *t,
                                                       struct muster_memory *m,
                                                       enum muster_blame_state *ret_state)
{
    const struct muster_damaged_files all = muster_damaged_files_of(t, MUSTER_NEVER, m);
    struct muster_damaged_files named = {muster_memory_take(m, (all.count + 1) * sizeof *all.at)};
    struct muster_member_set nodes = {{0}};
    struct muster_blame blame = {0};
    (void)muster_blame_recall(t, &blame);
    const bool is_confirmed = blame.state == MUSTER_BLAME_CONFIRMED;
    const struct muster_damaged_files needed =
        blame.until > 0 ? muster_damaged_files_of(t, blame.until, m) : all;
    for (uint32_t i = 0, next = 0; i < all.count; i++) {
        const bool is_blamed = next < blame.count && blame.file[next] == i;
        const bool is_likely = blame.count > 0 ? is_blamed : all.at[i].rank & IS_SUSPECT;
        next += is_blamed;
        if (is_confirmed ? !is_blamed : !is_likely || muster_member_set_has(nodes, all.at[i].node))
            continue;
        muster_member_set_add(&nodes, all.at[i].node);
        const struct muster_damaged_file *f = muster_damaged_files_find(needed, &all.at[i]);
        struct muster_damaged_file *shown = &named.at[named.count++];
        *shown = f ? *f : all.at[i];
        const char *text = blame.syncs == MUSTER_SYNC_OF_FILE ? shown->of_content : shown->of_name;
        shown->text = blame.syncs && text ? text : shown->text;
    }
    *ret_state = blame.state;
    return named;
}
