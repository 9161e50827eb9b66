/* SPDX-License-Identifier: Apache-2.0 */
/* See record_choice.h. */
#include "reports/viewer_data/record_choice.h"

#include "reports/export/export.h"
#include "sim/history/operations.h"
#include "sim/trace/stored_failure.h"

#include <assert.h>
#include <stdlib.h>

#define RECORDS_MAX 200000 /* a browser handles no more */
#define LAST        80000
#define AROUND_STEP 2000
#define WEIGHTY_MAX 80000
#define LOST_MAX    (RECORDS_MAX - LAST - WEIGHTY_MAX - MUSTER_STEPS_MAX * (2 * AROUND_STEP + 1))

/* Further steps share the same number of records. */
static size_t around_step(const struct muster_story *s)
{
    return s->step_count <= MUSTER_STEPS_MAX ? AROUND_STEP
                                             : AROUND_STEP * MUSTER_STEPS_MAX / s->step_count - 1;
}

/* A trace names only the first few lost items, so the history is checked again. It parses with
 * just one of the two models, because their functions differ. */
static void find_lost_items(struct muster_record_choice *c)
{
    static const struct muster_model models[] = {{.kind = MUSTER_MODEL_SET},
                                                 {.kind = MUSTER_MODEL_QUEUE}};
    char *text = NULL;
    size_t size = 0;
    const struct muster_export x = {
        .trace = c->trace, .until = MUSTER_NEVER, .out = open_memstream(&text, &size)};
    if (!x.out || !muster_export_edn(&x) || fclose(x.out) != 0)
        muster_memory_short();
    const struct muster_bytes edn = {(const uint8_t *)text, size};
    for (size_t i = 0; i < sizeof models / sizeof *models && !c->is_lost; i++) {
        struct muster_memory memory = {0};
        struct muster_op_history h = {0};
        uint32_t line;
        if (!muster_history_parse(edn, models[i].kind, &memory, &h, &line)) {
            c->operations = h.count;
            c->is_lost = h.is_lost = calloc((size_t)h.count + 1, sizeof *h.is_lost);
            if (!c->is_lost)
                muster_memory_short();
            (void)muster_history_check(&h, &models[i], MUSTER_RULE_NO_LOST);
        }
        muster_memory_free(&memory);
    }
    free(text);
}

bool muster_record_is_lost_item(const struct muster_record_choice *c, const struct muster_record *r)
{
    return c->is_lost && r->kind == MUSTER_EVENT_OP_OK && r->op_ok.op > 0 &&
           r->op_ok.op <= c->operations && c->is_lost[r->op_ok.op - 1];
}

bool muster_record_is_near_step(const struct muster_story *s, size_t index, size_t distance)
{
    for (uint32_t i = 0; i < s->step_count; i++)
        if (index + distance >= s->step[i].record && index <= s->step[i].record + distance)
            return true;
    return index + distance >= s->trace->count;
}

/* Choose the records before `end` that have at least a weight; or none, if they are too many. */
static bool choose_by_weight(struct muster_record_choice *c, enum muster_weight least, size_t end)
{
    const struct muster_kinds kinds = muster_story_kinds(least);
    for (size_t i = 0; (i = muster_trace_find(c->trace, &kinds, i)) < end; i++) {
        if (c->count == WEIGHTY_MAX) {
            c->count = 0;
            return false;
        }
        c->at[c->count++].index = i;
    }
    return true;
}

static int compare(const void *left, const void *right)
{
    const struct muster_chosen *a = left, *b = right;
    return (a->index > b->index) - (a->index < b->index);
}

static void choose_earlier(struct muster_record_choice *c, const struct muster_story *s, size_t end)
{
    const struct muster_kinds acknowledged = muster_kinds_of(MUSTER_EVENT_OP_OK);
    if (!choose_by_weight(c, MUSTER_DETAIL, end) && !choose_by_weight(c, MUSTER_NOTABLE, end))
        choose_by_weight(c, MUSTER_HEADLINE, end);
    for (uint32_t k = 0; k < s->step_count; k++) {
        const size_t step = s->step[k].record;
        const size_t first = step > around_step(s) ? step - around_step(s) : 0;
        for (size_t i = first; i <= step + around_step(s) && i < end; i++)
            c->at[c->count++].index = i;
    }
    const size_t most = c->count + (c->is_lost ? LOST_MAX : 0);
    for (size_t i = 0; c->count < most && (i = muster_trace_find(c->trace, &acknowledged, i)) < end;
         i++)
        if (muster_record_is_lost_item(c, muster_trace_at(c->trace, i)))
            c->at[c->count++].index = i;
    qsort(c->at, c->count, sizeof *c->at, compare);
    size_t distinct = 0;
    for (size_t i = 0; i < c->count; i++)
        if (distinct == 0 || c->at[i].index != c->at[distinct - 1].index)
            c->at[distinct++].index = c->at[i].index;
    c->count = distinct;
    assert(c->count <= RECORDS_MAX - LAST);
}

struct muster_record_choice muster_records_choose(const struct muster_story *s)
{
    const struct muster_trace *t = s->trace;
    struct muster_record_choice c = {.trace = t, .is_whole = t->count <= RECORDS_MAX};
    const size_t last = c.is_whole ? 0 : t->count - LAST;
    c.at = muster_memory_need(((c.is_whole ? t->count : RECORDS_MAX) + 1) * sizeof *c.at);
    if (muster_stored_failure_of(t->property).subject == MUSTER_ABOUT_LOST_ITEMS)
        find_lost_items(&c);
    if (!c.is_whole)
        choose_earlier(&c, s, last);
    for (size_t i = last; i < t->count; i++)
        c.at[c.count++].index = i;
    return c;
}

void muster_record_choice_free(struct muster_record_choice *c)
{
    free(c->at);
    free(c->is_lost);
}

int64_t muster_record_place(const struct muster_record_choice *c, size_t index)
{
    const struct muster_chosen key = {.index = index};
    const struct muster_chosen *found = bsearch(&key, c->at, c->count, sizeof key, compare);
    return found ? found - c->at : -1;
}
