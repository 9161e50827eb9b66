/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the declared places, and marks those that are wanted: see hooks.h. */
#include "sim/supervisor/code/hooks.h"

#include "sim/supervisor/code/breakpoints.h"
#include "sim/supervisor/code/covered_code.h"
#include "sim/supervisor/code/covered_scripts.h"
#include "sim/supervisor/hook_protocol.h"
#include "sim/supervisor/tracee/tracee.h"

#define BUCKETS        4096
#define LOG_BATCH      256

/* One declaration, such as a class. All processes that make it share it. */
struct unit {
    struct unit *next; /* in its bucket */
    uint64_t hash;
    uint32_t count;
    struct sv_hook_place at[];
};

/* A process's list never changes except at its head, so a child can share it. */
struct sv_hook_unit {
    const struct sv_hook_unit *earlier;
    struct unit *unit;
    uint32_t first;
};

struct sv_hooks {
    muster_supervisor_failpoint_finder find;
    struct unit *bucket[BUCKETS];
};

static struct sv_hooks *hooks(void)
{
    if (!sv.hooks)
        sv.hooks = sv_alloc(sizeof *sv.hooks);
    return sv.hooks;
}

void muster_supervisor_find_failpoints(muster_supervisor_failpoint_finder find)
{
    hooks()->find = find;
}

void muster_supervisor_visit_hooked(void (*visit)(void *cookie,
                                                  const struct muster_supervisor_place *p),
                                    void *cookie)
{
    for (size_t i = 0; sv.hooks && i < BUCKETS; i++)
        for (const struct unit *u = sv.hooks->bucket[i]; u; u = u->next)
            for (uint32_t k = 0; k < u->count; k++)
                visit(cookie, &u->at[k].place);
}

struct sv_hook_place *sv_hook_place_at(const struct sv_thread *t, uint64_t id)
{
    const struct sv_hook_unit *x = t->process->code.hook.units;
    while (x && x->first > id)
        x = x->earlier;
    return x && id - x->first < x->unit->count ? &x->unit->at[id - x->first] : NULL;
}

/* ---- coverage ---- */

static void cover(const struct sv_thread *t, const struct sv_hook_place *p, uint32_t count,
                  int hits)
{
    struct sv_bytes items = {0};
    char item[2 * NAME_MAX + 64];
    for (const struct sv_hook_place *x = p; x < p + count; x++) {
        const char *name = x->place.function;
        if (x->is_entry)
            sv_bytes_add(&items, item,
                         (size_t)snprintf(item, sizeof item, "FN:%u,%.255s\tFNDA:%d,%.255s\n",
                                          x->place.line, name, hits, name));
        sv_bytes_add(&items, item,
                     (size_t)snprintf(item, sizeof item, "DA:%u,%d\n", x->place.line, hits));
    }
    assert(items.at); /* count is not 0 */
    items.at[items.size - 1] = 0;
    sv_cover_items(t->node, p->place.file, items.at);
    sv_free(items.at);
}

static void report(const struct sv_thread *t, struct sv_hook_place *p)
{
    const struct muster_supervisor_line_callbacks *c = t->node->code ? &t->node->code->lines : NULL;
    if (sv_coverage_phase())
        cover(t, p, 1, 1);
    if (c && c->wants && !p->is_reported && p->place.ordinal == 0 && c->wants(c->cookie, &p->place))
        c->reached(c->cookie, t->node->index, &p->place);
    p->is_reported = true;
}

void sv_hook_read_log(const struct sv_thread *t)
{
    struct sv_process_hook *h = &t->process->code.hook;
    uint32_t count = 0, ids[LOG_BATCH];
    if (h->log)
        (void)sv_try_peek(t, h->log, &count, sizeof count);
    for (size_t size = 1; size > 0 && h->logged < MIN(count, HOOK_PLACES_MAX); h->logged += size) {
        const uint64_t from = h->log + offsetof(struct hook_log, place) + h->logged * sizeof *ids;
        size = sv_try_peek(t, from, ids, MIN(count - h->logged, LOG_BATCH) * sizeof *ids) /
               sizeof *ids;
        for (size_t i = 0; i < size; i++) {
            struct sv_hook_place *p = sv_hook_place_at(t, ids[i]);
            if (p)
                report(t, p);
        }
    }
}

/* ---- marks ---- */

const char *sv_hook_failpoint(const struct sv_thread *t, const struct sv_hook_place *p,
                              bool is_entry, unsigned nth)
{
    if (!hooks()->find || !(is_entry ? p->is_entry : p->place.ordinal == 0))
        return NULL;
    return sv.hooks->find(sv.options.cookie, t->node->index, &p->place, is_entry, nth);
}

static void mark(const struct sv_thread *t, const struct sv_hook_unit *x)
{
    const struct sv_process_hook *h = &t->process->code.hook;
    const struct muster_supervisor_place_callbacks *c =
        t->node->code ? t->node->code->places : NULL;
    uint8_t *marks = sv_alloc(x->unit->count);
    const size_t count = sv_try_peek(t, h->marks + x->first, marks, x->unit->count);
    bool has_changed = false;
    for (size_t i = 0; i < count; i++) {
        const struct sv_hook_place *p = &x->unit->at[i];
        const bool may_stall =
            c && !h->runtime_threads && c->wants(sv.options.cookie, t->node->index, &p->place);
        const uint8_t now = (marks[i] & HOOK_UNSEEN) | (may_stall ? HOOK_MAY_STALL : 0) |
                            (sv_hook_failpoint(t, p, true, 0) ? HOOK_AT_ENTRY : 0) |
                            (sv_hook_failpoint(t, p, false, 0) ? HOOK_AT_LINE : 0);
        has_changed |= now != marks[i];
        marks[i] = now;
    }
    if (has_changed)
        sv_write_code(t, h->marks + x->first, marks, count);
    sv_free(marks);
}

static unsigned count_threads(const struct sv_process *p)
{
    const struct sv_thread *t;
    unsigned count = 0;
    TAILQ_FOREACH (t, &p->node->threads, in_node)
        count += t->process == p;
    return count;
}

void sv_hook_arm(const struct sv_thread *t)
{
    struct sv_process_hook *h = &t->process->code.hook;
    if (h->runtime_threads) {
        const unsigned count = count_threads(t->process);
        h->generation = count > h->runtime_threads ? 0 : h->generation;
        h->runtime_threads = count > h->runtime_threads ? 0 : count;
    }
    if (!h->units || !t->node->code || h->generation == t->node->code->generation ||
        t->process->vforked_by)
        return;
    for (const struct sv_hook_unit *x = h->units; x; x = x->earlier)
        mark(t, x);
    h->generation = t->node->code->generation;
}

/* ---- declarations ---- */

/* Stored samples depend on these numbers. */
static uint64_t id_of(const struct muster_supervisor_place *p)
{
    char text[2 * PATH_MAX];
    (void)snprintf(text, sizeof text, "%d %u %u %s\t%s", p->is_dependency, p->line_rank, p->line,
                   p->function, p->file);
    return sv_hash(0, text, strlen(text));
}

/* Overloads share a name, so their ranks follow each other. */
static void add_function(struct unit *u, struct muster_supervisor_place p, char *lines)
{
    const uint32_t first = u->count;
    uint32_t rank = 0;
    bool is_overload = false;
    for (const struct sv_hook_place *x = u->at; x < u->at + first; x++) {
        is_overload = x->is_entry ? strcmp(x->place.function, p.function) == 0 : is_overload;
        rank = is_overload ? MAX(rank, x->place.line_rank + 1) : rank;
    }
    for (const char *word; (word = strsep(&lines, " ")) && *word; u->count++) {
        uint32_t same = u->count;
        p.line = MAX((uint32_t)strtoul(word, NULL, 10), 1);
        while (same > first && u->at[same - 1].place.line != p.line)
            same--;
        const struct muster_supervisor_place *last = same > first ? &u->at[same - 1].place : NULL;
        p.line_rank = last ? last->line_rank : rank++;
        p.ordinal = last ? last->ordinal + 1 : 0;
        p.id = last ? last->id + 1 : id_of(&p);
        u->at[u->count] = (struct sv_hook_place){p, .is_entry = u->count == first};
    }
}

static struct unit *read_unit(char *text)
{
    size_t most = 0;
    for (const char *c = text; *c; c++)
        most += *c == ' ' || *c == '\t';
    struct unit *u = sv_alloc(sizeof *u + most * sizeof *u->at);
    struct muster_supervisor_place p = {.count = SV_HOOK_ASSUMED_PLACES,
                                        .is_dependency = *text == '1'};
    text += *text != 0;
    p.file = sv_copy_text(strsep(&text, "\n"));
    for (char *line; (line = strsep(&text, "\n"));) {
        p.function = sv_copy_text(strsep(&line, "\t"));
        add_function(u, p, line);
    }
    return u;
}

void sv_hook_declare(const struct sv_thread *t, char *text)
{
    struct sv_process_hook *h = &t->process->code.hook;
    const uint64_t hash = sv_hash(0, text, strlen(text));
    struct unit **u = &hooks()->bucket[hash % BUCKETS];
    while (*u && (*u)->hash != hash)
        u = &(*u)->next;
    if (!*u) {
        *u = read_unit(text);
        (*u)->hash = hash;
        if (h->log && (*u)->count > 0 && sv_coverage_phase())
            cover(t, (*u)->at, (*u)->count, 0);
    }
    if (!h->units && h->log && t->node->test.runs_suite)
        h->runtime_threads = count_threads(t->process);
    struct sv_hook_unit *x = sv_alloc(sizeof *x);
    *x = (struct sv_hook_unit){h->units, *u,
                               h->units ? h->units->first + h->units->unit->count : 0};
    h->units = x;
    mark(t, x);
}
