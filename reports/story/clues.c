/* SPDX-License-Identifier: Apache-2.0 */
/* See clues.h. */
#include "reports/story/clues.h"

#include "config/yaml/inert_text.h"
#include "reports/story/id_trail.h"
#include "reports/story/impossible_read.h"
#include "reports/story/lasting_errors.h"
#include "reports/story/lost_item.h"
#include "reports/story/missing_sync.h"
#include "reports/story/open_waits.h"
#include "reports/story/stopped_calls.h"
#include "reports/story/suspect_files.h"
#include "sim/os/external_tool.h"
#include "sim/trace/stored_failure.h"
#include "trace/clue_topics.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#define SHOWN_MAX    3   /* of each topic */
#define LISTED_MAX   9   /* but of actions, causes and fixes, which have no more */
#define SUBJECTS_MAX 512 /* of each topic; the latest ones are kept */

#define TEXT(x, ...) muster_tool_format((x)->memory, __VA_ARGS__)

enum topic {
    START,
    ITEM,
    CAUSE,
    FIX,
    DEPENDENCY,
    THREADS,
    ACTIONS,
    DAMAGE,
    STOPPED,
    WAITS,
    ERRORS,
    REFUSALS,
    LOOKUPS,
    TOPICS
};

/* A file, port or host name, as one node has met it. */
struct subject {
    uint32_t node;
    const char *name;
    const char *sentence; /* about its latest failure */
    uint64_t failures;    /* since it last worked */
    bool has_worked;
};

struct clues {
    const struct muster_trace *trace;
    struct muster_memory *memory;
    struct subject subject[TOPICS][SUBJECTS_MAX];
    size_t count[TOPICS];
    const char *footer[TOPICS]; /* follows its sentences; may be null */
    muster_time until;          /* later records cannot show a cause */
};

/* Records come latest first. Returns the subject if this is its latest failure, or else null. */
static struct subject *count(struct clues *x, enum topic topic, uint32_t node, const char *name,
                             bool has_worked)
{
    struct subject *s = x->subject[topic], *end = s + x->count[topic];
    while (s < end && (s->node != node || strcmp(s->name, name) != 0))
        s++;
    if (s == x->subject[topic] + SUBJECTS_MAX)
        return NULL;
    if (s == end) {
        *s = (struct subject){.node = node, .name = TEXT(x, "%s", name)};
        x->count[topic]++;
    }
    s->has_worked |= has_worked;
    return !s->has_worked && s->failures++ == 0 ? s : NULL;
}

static const char *data_after(struct clues *x, const struct muster_record *r, const char *prefix)
{
    const size_t skipped = strlen(prefix);
    assert(r->data.size > skipped);
    return TEXT(x, "%.*s", (int)(r->data.size - skipped), (const char *)r->data.at + skipped);
}

static void see_sentence(struct clues *x, enum topic topic, uint32_t node, const char *sentence)
{
    struct subject *s = count(x, topic, node, sentence, false);
    if (s)
        s->sentence = sentence;
}

static void see_waits(struct clues *x)
{
    const struct muster_open_wait *all = muster_open_waits(x->trace, x->memory);
    for (int rank = MUSTER_WAIT_RANK_MAX; rank > 0; rank--) {
        for (const struct muster_open_wait *w = all; w; w = w->next) {
            struct subject *s = w->rank == rank ? count(x, WAITS, w->node, w->peer, false) : NULL;
            if (s)
                s->sentence = w->sentence;
        }
    }
}

static void see_nodes(struct clues *x, enum topic topic, const char *const *sentences)
{
    for (uint32_t node = 0; node < x->trace->members; node++)
        if (sentences[node])
            see_sentence(x, topic, node, sentences[node]);
}

/* A suspect may be one of many files that a program writes in the same way. */
static const char *describe_damage(struct clues *x, const struct muster_damaged_file *f,
                                   bool is_confirmed)
{
    const uint32_t alike = is_confirmed ? 0 : muster_damaged_files_alike(x->trace, f, x->memory);
    const char *text =
        TEXT(x, "%s: on %s, %s", is_confirmed ? "cause" : "unconfirmed suspect",
             x->trace->names[f->node], muster_damage_words(muster_text_bytes(f->text), x->memory));
    return alike == 0 ? text
                      : TEXT(x, "%s; %" PRIu32 " other %s the same damage", text, alike,
                             alike == 1 ? "file there has" : "files there have");
}

/* If a program exits for lack of its dependency, only its own files can share the blame. */
static void see_damage(struct clues *x)
{
    const struct subject *exited = x->count[DEPENDENCY] > 0 ? x->subject[DEPENDENCY] : NULL;
    enum muster_blame_state state;
    const struct muster_damaged_files named =
        muster_damaged_files_named(x->trace, x->memory, &state);
    const bool is_confirmed = state == MUSTER_BLAME_CONFIRMED;
    for (const struct muster_damaged_file *f = named.at; f < named.at + named.count; f++) {
        const char *fix = is_confirmed ? muster_missing_sync(x->trace, f, x->memory) : NULL;
        if (fix)
            see_sentence(x, FIX, 0, fix);
        if (is_confirmed || !exited || f->node == exited->node)
            see_sentence(x, is_confirmed ? CAUSE : DAMAGE, f->node,
                         describe_damage(x, f, is_confirmed));
    }
    if (x->count[CAUSE] > 0)
        x->footer[CAUSE] = named.count == 1
            ? "the run fails like this if only that file is damaged, and not if it survives"
            : "the run fails like this if only those files are damaged, and not if they survive";
    if (x->count[DAMAGE] > 0 && state == MUSTER_BLAME_UNFINISHED)
        x->footer[DAMAGE] = "`muster shrink` tests suspects by experiment, if its time allows";
}

static void see_connection(struct clues *x, const struct muster_record *r)
{
    const struct muster_trace *t = x->trace;
    const bool is_open = r->kind == MUSTER_EVENT_NET_OPENED;
    const uint64_t peer = r->net_refused.peer;
    char address[128];
    if (is_open ? r->net_opened.accepted : r->net_refused.peer_port == 0) /* 0 stands for none */
        return;
    /* Between nodes that share a network, a refusal has another peer than a success. */
    (void)snprintf(address, sizeof address, "localhost:%" PRIu64, r->net_refused.peer_port);
    if (is_open)
        (void)count(x, REFUSALS, r->process, address, true);
    if (peer != r->process)
        (void)snprintf(address, sizeof address, "%s:%" PRIu64,
                       peer < t->members ? t->names[peer] : "store", r->net_refused.peer_port);
    struct subject *s = count(x, REFUSALS, r->process, address, is_open);
    if (s)
        s->sentence = TEXT(x, "%s could not connect to %s: connection refused",
                           t->names[r->process], address);
}

/* The data is "NAME TYPE: ANSWER". Other types than A often have no answer, and need none. */
static void see_lookup(struct clues *x, const struct muster_record *r)
{
    char name[512];
    (void)snprintf(name, sizeof name, "%.*s", (int)r->data.size, (const char *)r->data.at);
    char *type = strstr(name, " A: ");
    if (!type)
        return;
    *type = 0;
    struct subject *s = count(x, LOOKUPS, r->process, name, r->dns_lookup.addresses > 0);
    if (s)
        s->sentence = TEXT(x, "%s could not resolve '%s': %s", x->trace->names[r->process], name,
                           type + strlen(" A: "));
}

static void read_trace(struct clues *x)
{
    const struct muster_trace *t = x->trace;
    struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_NET_REFUSED);
    muster_kinds_add(&kinds, MUSTER_EVENT_NET_OPENED);
    muster_kinds_add(&kinds, MUSTER_EVENT_DNS_LOOKUP);
    muster_kinds_add(&kinds, MUSTER_EVENT_OBSTACLE);
    size_t first_miss = MUSTER_NO_RECORD; /* the read that the failure names */
    for (size_t i = t->count; (i = muster_trace_find_back(t, &kinds, i)) != MUSTER_NO_RECORD;) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (r->process >= t->name_count || (r->time > x->until && r->kind != MUSTER_EVENT_OBSTACLE))
            continue;
        if (muster_event_is_net(r->kind))
            see_connection(x, r);
        else if (r->kind == MUSTER_EVENT_DNS_LOOKUP && r->data.size > 0)
            see_lookup(x, r);
        else if (muster_record_is_clue(r, MUSTER_CLUE_ITEM))
            first_miss = i;
        else if (muster_record_is_clue(r, MUSTER_CLUE_THREAD))
            see_sentence(x, THREADS, r->process, data_after(x, r, MUSTER_CLUE_THREAD));
        else if (muster_record_is_clue(r, MUSTER_CLUE_ACTION))
            see_sentence(x, ACTIONS, 0, data_after(x, r, MUSTER_CLUE_ACTION));
        else if (muster_record_is_clue(r, MUSTER_CLUE_FIRST_START))
            see_sentence(x, START, 0, data_after(x, r, MUSTER_CLUE_FIRST_START));
        else if (muster_record_is_clue(r, MUSTER_CLUE_DEPENDENCY))
            see_sentence(x, DEPENDENCY, r->process, data_after(x, r, MUSTER_CLUE_DEPENDENCY));
    }
    if (first_miss != MUSTER_NO_RECORD && strcmp(t->property, "no_lost_items") == 0)
        see_sentence(x, ITEM, 0, data_after(x, muster_trace_at(t, first_miss), MUSTER_CLUE_ITEM));
}

/* Returns whether the failure is a hang. */
static bool collect(struct clues *x)
{
    const struct muster_trace *t = x->trace;
    const bool is_hang = muster_stored_failure_of(t->property).cause == MUSTER_CAUSE_UNMET;
    const char *const of_items[] = {muster_missed_write(t, x->memory),
                                    muster_lost_item_acknowledgment(t, x->memory)};
    x->until = muster_time_of_failure(t);
    for (size_t i = 0; i < sizeof of_items / sizeof *of_items; i++)
        if (of_items[i])
            see_sentence(x, ITEM, 0, of_items[i]);
    read_trace(x);
    see_damage(x);
    if (!of_items[0]) /* they are those of the run's end */
        see_waits(x);
    if (is_hang) {
        see_nodes(x, STOPPED, muster_stopped_calls(t, x->memory));
        see_nodes(x, ERRORS, muster_lasting_errors(t, x->memory));
    }
    return is_hang;
}

/* Returns the end of the sentences that it has added. */
static const char **add_topic(struct clues *x, enum topic topic, const char **next)
{
    static const char *const plurals[TOPICS] = {
        [ITEM] = "such reads",       [CAUSE] = "such files",       [DEPENDENCY] = "such exits",
        [THREADS] = "dead threads",  [DAMAGE] = "damaged files",   [STOPPED] = "stopped calls",
        [WAITS] = "silent peers",    [ERRORS] = "repeated errors", [REFUSALS] = "refused ports",
        [LOOKUPS] = "failed lookups"};
    size_t left = topic == ACTIONS || topic == CAUSE || topic == FIX ? LISTED_MAX : SHOWN_MAX;
    for (struct subject *s = x->subject[topic]; s < x->subject[topic] + x->count[topic]; s++) {
        if (!s->sentence)
            continue;
        assert(s->failures > 0);
        if (left-- == 0) {
            *next++ = TEXT(x, "the trace has more %s", plurals[topic] ? plurals[topic] : "clues");
            break;
        }
        *next++ = s->failures == 1 || topic < REFUSALS
                      ? s->sentence
                      : TEXT(x, "%s (%" PRIu64 " times)", s->sentence, s->failures);
    }
    if (x->footer[topic])
        *next++ = x->footer[topic];
    return next;
}

const char *const *muster_clues_find(const struct muster_trace *t, struct muster_memory *m)
{
    /* Most power failures damage files that no program misses, and that explain no hang. */
    static const enum topic order_of_hang[TOPICS] = {
        START, CAUSE,   FIX,    DEPENDENCY, THREADS,  ITEM,   ACTIONS,
        WAITS, STOPPED, ERRORS, DAMAGE,     REFUSALS, LOOKUPS};
    const char **all =
        muster_memory_take(m, (TOPICS * (LISTED_MAX + 2) + MUSTER_TRAIL_LINES + 1) * sizeof *all);
    const char **next = all;
    if (!t->property)
        return all;
    struct clues *x = muster_memory_take(m, sizeof *x);
    x->trace = t;
    x->memory = m;
    const bool is_hang = collect(x);
    for (enum topic place = START; place < TOPICS; place++)
        next = add_topic(x, is_hang ? order_of_hang[place] : place, next);
    for (const char *const *line = muster_id_trail(t, m); *line; line++)
        *next++ = *line;
    return all;
}

void muster_clues_print(FILE *out, const struct muster_trace *t)
{
    struct muster_memory m = {0};
    for (const char *const *clue = muster_clues_find(t, &m); *clue; clue++)
        muster_inert_printf(out, "    %s\n", *clue);
    muster_memory_free(&m);
}

bool muster_clues_blame_dependency(const struct muster_trace *t)
{
    const struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_OBSTACLE);
    for (size_t i = t->count; (i = muster_trace_find_back(t, &kinds, i)) != MUSTER_NO_RECORD;)
        if (muster_record_is_clue(muster_trace_at(t, i), MUSTER_CLUE_DEPENDENCY))
            return true;
    return false;
}
