/* SPDX-License-Identifier: Apache-2.0 */
/* See clues.h. */
#include "reports/story/clues.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/path_beside.h"
#include "sim/runner/external_tool.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#define SHOWN_MAX    3   /* of each topic */
#define SUBJECTS_MAX 512 /* likewise; the latest ones are kept */

#define TEXT(x, ...) muster_tool_format((x)->memory, __VA_ARGS__)

enum topic { DAMAGE, REFUSALS, LOOKUPS, TOPICS };

/* A file, port or host name, as one node has met it. */
struct subject {
    uint32_t node;
    const char *name;
    const char *sentence; /* about its latest failure */
    uint64_t failures;    /* since it last worked */
    bool has_worked;
    int rank; /* the highest is shown first */
};

struct clues {
    const struct muster_trace *trace;
    struct muster_memory *memory;
    struct subject subject[TOPICS][SUBJECTS_MAX];
    size_t count[TOPICS];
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

/* The data quotes its file in backticks. Of a rename, the new name counts. */
static void see_damage(struct clues *x, const struct muster_record *r)
{
    const char *text = TEXT(x, "%.*s", (int)r->data.size, (const char *)r->data.at);
    const char *renamed = strstr(text, " to `");
    const char *quote = strchr(renamed ? renamed : text, '`');
    const char *file = quote ? TEXT(x, "%.*s", (int)strcspn(quote + 1, "`"), quote + 1) : text;
    struct subject *s = count(x, DAMAGE, r->process, file, false);
    if (!s)
        return;
    s->sentence = TEXT(x, "on %s, %s", x->trace->names[r->process], text);
    s->rank = !quote ? 0 : x->trace->text && strstr(x->trace->text, muster_path_name(file)) ? 2 : 1;
}

static void see_connection(struct clues *x, const struct muster_record *r)
{
    const struct muster_trace *t = x->trace;
    const bool is_open = r->kind == MUSTER_EVENT_NET_OPENED;
    const uint64_t peer = r->net_refused.peer;
    char address[128];
    if (is_open && r->net_opened.accepted)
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
    struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_DISK_DAMAGED);
    muster_kinds_add(&kinds, MUSTER_EVENT_NET_REFUSED);
    muster_kinds_add(&kinds, MUSTER_EVENT_NET_OPENED);
    muster_kinds_add(&kinds, MUSTER_EVENT_DNS_LOOKUP);
    for (size_t i = t->count; (i = muster_trace_find_back(t, &kinds, i)) != MUSTER_NO_RECORD;) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (r->process >= t->name_count)
            continue;
        if (muster_event_is_net(r->kind))
            see_connection(x, r);
        else if (r->kind == MUSTER_EVENT_DNS_LOOKUP && r->data.size > 0)
            see_lookup(x, r);
        else if (r->kind == MUSTER_EVENT_DISK_DAMAGED && r->data.size > 0)
            see_damage(x, r);
    }
}

/* The most telling subject that has not been shown, or null. */
static struct subject *find_next(struct clues *x, enum topic topic)
{
    struct subject *best = NULL;
    for (struct subject *s = x->subject[topic]; s < x->subject[topic] + x->count[topic]; s++)
        if (s->sentence && (!best || s->rank > best->rank))
            best = s;
    return best;
}

const char *const *muster_clues_find(const struct muster_trace *t, struct muster_memory *m)
{
    static const char *const plurals[] = {"damaged files", "refused ports", "failed lookups"};
    const char **all = muster_memory_take(m, (TOPICS * (SHOWN_MAX + 1) + 1) * sizeof *all);
    const char **next = all;
    if (!t->property)
        return all;
    struct clues *x = muster_memory_take(m, sizeof *x);
    x->trace = t;
    x->memory = m;
    read_trace(x);
    for (enum topic topic = DAMAGE; topic < TOPICS; topic++) {
        struct subject *s;
        for (size_t shown = 0; (s = find_next(x, topic)) && shown < SHOWN_MAX; shown++) {
            assert(s->failures > 0);
            *next++ = s->failures == 1 || topic == DAMAGE
                          ? s->sentence
                          : TEXT(x, "%s (%" PRIu64 " times)", s->sentence, s->failures);
            s->sentence = NULL;
        }
        if (s)
            *next++ = TEXT(x, "the trace has more %s", plurals[topic]);
    }
    return all;
}

void muster_clues_print(FILE *out, const struct muster_trace *t)
{
    struct muster_memory m = {0};
    for (const char *const *clue = muster_clues_find(t, &m); *clue; clue++)
        muster_inert_printf(out, "    %s\n", *clue);
    muster_memory_free(&m);
}
