/* SPDX-License-Identifier: Apache-2.0 */
/* Compares two runs by what happened in them: see diff_runs.h.
 *
 * An event is a sentence of the run's story. Two events are the same when their sentences are,
 * apart from durations. The longest list of events that both runs have in the same order is common;
 * events that only changed places with neighbours are, too. */
#include "reports/diff_runs.h"
#include "config/yaml/inert_text.h"
#include "reports/report.h"
#include "reports/story/story.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define EVENTS_MAX 1500                /* of each run: the table has their product */
#define SHOWN_MAX  5                   /* common events before the difference that are printed */
#define WORDS_MAX  200                 /* bytes of a sentence that are compared */
#define NEIGHBOURS (2 * MUSTER_SECOND) /* events that are closer may change places */
#define ALONE      UINT32_MAX

struct happening {
    muster_time time;
    const char *words;
    char essence[WORDS_MAX]; /* without durations, with the other run's names */
    uint32_t partner;        /* index in the other run, or ALONE */
};

struct side {
    char name[32];
    const struct muster_trace *trace;
    struct muster_story *story;
    struct happening *event;
    uint32_t count;
};

bool muster_diff_is_of_runs(const struct muster_trace *a, const struct muster_trace *b)
{
    return a->seed != b->seed || strcmp(a->scenario, b->scenario) != 0;
}

/* ---- events ---- */

static bool is_word(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
           c == '-';
}

static uint32_t find_name(const struct muster_trace *t, const char *word, size_t size)
{
    for (uint32_t i = 0; i < t->members; i++)
        if (strlen(t->names[i]) == size && memcmp(t->names[i], word, size) == 0)
            return i;
    return ALONE;
}

/* Copy a sentence with ~ for durations. names: of each member, the name to write; null: its own. */
static void write_essence(const struct muster_trace *t, const char *words, const char *const *names,
                          char essence[static WORDS_MAX])
{
    size_t used = 0;
    assert(words);
    while (*words && used + 1 < WORDS_MAX) {
        size_t size = 0;
        while (is_word(words[size]))
            size++;
        const uint32_t member = size > 0 ? find_name(t, words, size) : ALONE;
        if (member != ALONE && names && names[member]) {
            used += (size_t)snprintf(essence + used, WORDS_MAX - used, "%s", names[member]);
            used = used < WORDS_MAX ? used : WORDS_MAX - 1;
            words += size;
        } else if (*words >= '0' && *words <= '9') { /* a number, with its unit */
            const size_t digits = strspn(words, "0123456789.");
            const size_t space = words[digits] == ' ';
            const bool lasts = words[digits + space] == 's' || words[digits + space] == 'm' ||
                               words[digits + space] == 'h';
            essence[used++] = lasts ? '~' : '#';
            words += digits;
        } else {
            for (size_t i = 0; i < (size > 0 ? size : 1) && used + 1 < WORDS_MAX; i++)
                essence[used++] = words[i];
            words += size > 0 ? size : 1;
        }
    }
    essence[used] = 0;
}

/* The kinds of records that tell what a member did or what happened to it. Who asks for the lead,
 * and what the store says to that, differs in every run. */
static struct muster_kinds kinds_of_events(void)
{
    struct muster_kinds kinds = muster_story_kinds(MUSTER_HEADLINE);
    muster_kinds_add(&kinds, MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM);
    return kinds;
}

static bool open_side(struct side *s, const struct muster_trace *t, const char *name)
{
    const struct muster_kinds kinds = kinds_of_events();
    const struct happening *last = NULL;
    *s = (struct side){.trace = t, .story = muster_story_tell(t)};
    snprintf(s->name, sizeof s->name, "%s", name);
    s->event = calloc(EVENTS_MAX, sizeof *s->event);
    if (!s->event)
        return false;
    for (size_t i = muster_trace_find(t, &kinds, 0); i != MUSTER_NO_RECORD && s->count < EVENTS_MAX;
         i = muster_trace_find(t, &kinds, i + 1)) {
        const muster_time time = muster_trace_at(t, i)->time;
        struct muster_told told;
        muster_story_told(s->story, i, &told);
        if (last && last->time == time && strcmp(last->words, told.words) == 0)
            continue; /* a fault, and its effect */
        const char *words = muster_memory_copy(&s->story->memory, told.words, strlen(told.words));
        s->event[s->count] = (struct happening){.time = time, .words = words, .partner = ALONE};
        last = &s->event[s->count++];
    }
    return true;
}

static void close_side(struct side *s)
{
    free(s->event);
    if (s->story)
        muster_story_free(s->story);
}

/* ---- who is who ---- */

/* Whether an entry of the timeline names a member: then it is the same in both runs. */
static bool names_member(const struct muster_trace *t)
{
    struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_FIRED);
    muster_kinds_add(&kinds, MUSTER_EVENT_HEALTH_SET);
    for (size_t i = 0; (i = muster_trace_find(t, &kinds, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (r->kind == MUSTER_EVENT_HEALTH_SET)
            return true;
        const char *text = (const char *)r->data.at;
        for (size_t at = 0; at < r->data.size;) {
            size_t size = 0;
            while (at + size < r->data.size && text[at + size] != '-' && is_word(text[at + size]))
                size++;
            if (size > 0 && find_name(t, text + at, size) != ALONE)
                return true;
            at += size > 0 ? size : 1;
        }
    }
    return false;
}

/* The members in the order in which they began to lead; the others follow in their own. */
static void order_by_lead(const struct muster_trace *t, uint32_t order[static MUSTER_MEMBERS_MAX])
{
    bool known[MUSTER_MEMBERS_MAX] = {false};
    uint32_t n = 0;
    const struct muster_kinds elected =
        muster_kinds_of(MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED);
    for (size_t i = 0; (i = muster_trace_find(t, &elected, i)) != MUSTER_NO_RECORD; i++) {
        const uint32_t p = muster_trace_at(t, i)->process;
        if (p >= t->members || known[p])
            continue;
        known[p] = true;
        order[n++] = p;
    }
    for (uint32_t p = 0; p < t->members; p++)
        if (!known[p])
            order[n++] = p;
}

/* Find the name that each member of b has in a. False: its own. */
static bool match_members(const struct muster_trace *a, const struct muster_trace *b,
                          const char *names[static MUSTER_MEMBERS_MAX])
{
    uint32_t in_a[MUSTER_MEMBERS_MAX], in_b[MUSTER_MEMBERS_MAX];
    bool other = false;
    if (a->members != b->members || names_member(a) || names_member(b))
        return false;
    order_by_lead(a, in_a);
    order_by_lead(b, in_b);
    for (uint32_t i = 0; i < a->members; i++) {
        names[in_b[i]] = a->names[in_a[i]];
        other = other || strcmp(a->names[in_a[i]], b->names[in_b[i]]) != 0;
    }
    return other;
}

/* ---- what is common ---- */

static bool same(const struct happening *a, const struct happening *b)
{
    return strcmp(a->essence, b->essence) == 0;
}

/* Pair the events of the longest list that both sides have in the same order. */
static bool pair_in_order(struct side *a, struct side *b)
{
    const size_t width = b->count + 1;
    uint16_t *common = calloc((a->count + 1) * width, sizeof *common);
    if (!common)
        return false;
    for (uint32_t i = a->count; i-- > 0;)
        for (uint32_t k = b->count; k-- > 0;) {
            const uint16_t down = common[(i + 1) * width + k], right = common[i * width + k + 1];
            common[i * width + k] = same(&a->event[i], &b->event[k])
                                        ? (uint16_t)(common[(i + 1) * width + k + 1] + 1)
                                    : down > right ? down
                                                   : right;
        }
    for (uint32_t i = 0, k = 0; i < a->count && k < b->count;) {
        if (same(&a->event[i], &b->event[k])) {
            a->event[i].partner = k;
            b->event[k++].partner = i++;
        } else if (common[(i + 1) * width + k] >= common[i * width + k + 1]) {
            i++;
        } else {
            k++;
        }
    }
    free(common);
    return true;
}

/* Pair events that changed places with others at about the same time. */
static void pair_neighbours(struct side *a, struct side *b)
{
    for (uint32_t i = 0; i < a->count; i++) {
        struct happening *x = &a->event[i];
        for (uint32_t k = 0; x->partner == ALONE && k < b->count; k++) {
            struct happening *y = &b->event[k];
            const muster_dur apart = x->time > y->time ? x->time - y->time : y->time - x->time;
            if (y->partner != ALONE || apart > NEIGHBOURS || !same(x, y))
                continue;
            x->partner = k;
            y->partner = i;
        }
    }
}

static uint32_t first_alone(const struct side *s)
{
    uint32_t i = 0;
    while (i < s->count && s->event[i].partner != ALONE)
        i++;
    return i;
}

/* ---- output ---- */

/* True if a side has no event i, but its run may have had one after the trace stops. */
static bool is_cut_before(const struct side *s, uint32_t i)
{
    return i >= s->count && !s->trace->complete;
}

static void print_event(FILE *out, const struct side *s, uint32_t i)
{
    char time[48] = "";
    if (i >= s->count && s->trace->complete) {
        fprintf(out, "  %-10s %10s  (nothing more happens)\n", s->name, time);
        return;
    }
    const bool is_cut = is_cut_before(s, i);
    const muster_time at = is_cut ? s->story->ended : s->event[i].time;
    muster_report_instant(at / MUSTER_MILLISECOND * MUSTER_MILLISECOND, time, sizeof time);
    muster_inert_printf(out, "  %-10s %10s  %s\n", s->name, time,
                        is_cut ? MUSTER_DIFF_CUT_WORDS : s->event[i].words);
}

static void print_common(FILE *out, const struct side *a, const struct side *b, uint32_t end)
{
    uint32_t from = end > SHOWN_MAX ? end - SHOWN_MAX : 0;
    if (end == 0)
        fprintf(out, "nothing is the same before the first difference\n");
    else
        fprintf(out, "%" PRIu32 " events are the same%s, at\n", end,
                from > 0 ? "; the last of them" : "");
    for (uint32_t i = from; i < end; i++) {
        char left[48], right[48];
        const struct happening *x = &a->event[i], *y = &b->event[x->partner];
        muster_report_instant(x->time / MUSTER_MILLISECOND * MUSTER_MILLISECOND, left, sizeof left);
        muster_report_instant(y->time / MUSTER_MILLISECOND * MUSTER_MILLISECOND, right,
                              sizeof right);
        muster_inert_printf(out, "  %10s and %10s  %s\n", left, right, x->words);
    }
}

static void print_names(FILE *out, const struct side *a, const struct side *b,
                        const char *const *names)
{
    const char *before = "";
    fprintf(out, "members are matched by when they led: ");
    for (uint32_t p = 0; p < b->trace->members; p++) {
        if (!names[p] || strcmp(names[p], b->trace->names[p]) == 0)
            continue;
        fprintf(out, "%s%s of %s is %s of %s", before, names[p], a->name, b->trace->names[p],
                b->name);
        before = ", ";
    }
    fputc('\n', out);
}

/* The event of the other side that stands where event i of this side would. */
static uint32_t opposite(const struct side *s, uint32_t i, const struct side *other)
{
    uint32_t next = i > 0 ? s->event[i - 1].partner + 1 : 0;
    while (next < other->count && other->event[next].partner != ALONE &&
           other->event[next].partner < i)
        next++;
    return next;
}

static bool print_difference(FILE *out, const struct side *a, const struct side *b)
{
    uint32_t i = first_alone(a), k = first_alone(b);
    const bool verdicts = strcmp(a->trace->verdict, b->trace->verdict) != 0;
    if (i == a->count && k == b->count) {
        fprintf(out, "the same happens in both, %" PRIu32 " events%s\n", a->count,
                a->trace->complete && b->trace->complete ? "" : ", as far as the traces go");
        return verdicts;
    }
    /* The earlier of the two is the first difference. */
    if (k == b->count || (i < a->count && i <= opposite(b, k, a)))
        k = opposite(a, i, b);
    else
        i = opposite(b, k, a);
    const bool is_cut = is_cut_before(a, i) || is_cut_before(b, k);
    if (i > 0 || !is_cut)
        print_common(out, a, b, i);
    fputs(!is_cut ? "then they differ:\n"
          : i > 0 ? "then one trace stops:\n"
                  : "one trace stops before the first event:\n",
          out);
    print_event(out, a, i);
    print_event(out, b, k);
    return true;
}

bool muster_diff_runs(FILE *out, const struct muster_trace *ta, const struct muster_trace *tb)
{
    struct side a, b;
    const char *names[MUSTER_MEMBERS_MAX] = {NULL};
    char left[32] = "the first", right[32] = "the second";
    if (ta->seed != tb->seed) {
        snprintf(left, sizeof left, "seed %" PRIu64, ta->seed);
        snprintf(right, sizeof right, "seed %" PRIu64, tb->seed);
    }
    bool good = open_side(&a, ta, left), differs = true;
    good = open_side(&b, tb, right) && good;
    const bool renamed = good && match_members(ta, tb, names);
    for (uint32_t i = 0; good && i < a.count; i++)
        write_essence(ta, a.event[i].words, NULL, a.event[i].essence);
    for (uint32_t i = 0; good && i < b.count; i++)
        write_essence(tb, b.event[i].words, renamed ? names : NULL, b.event[i].essence);
    if (good && pair_in_order(&a, &b)) {
        pair_neighbours(&a, &b);
        muster_inert_printf(out, "%s: %s\n%s: %s\n", a.name, a.story->title, b.name,
                            b.story->title);
        if (renamed)
            print_names(out, &a, &b, names);
        differs = print_difference(out, &a, &b);
    }
    close_side(&a);
    close_side(&b);
    return differs;
}
