/* SPDX-License-Identifier: Apache-2.0 */
/* Writes repeated data short: see repeats.h. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "trace/repeats.h"

#include "core/config.h"
#include "trace/line.h"

#include <assert.h>
#include <stdlib.h>

#define PURPOSES  256 /* places for the low byte of the tag and the kind … */
#define GROUPS    8   /* … in each group of processes */
#define PLACES    (PURPOSES * GROUPS)
#define PROCESSES (2 * MUSTER_MEMBERS_MAX) /* members and twins */
#define LEAST     16                       /* shorter data is written in full */
#define EDITS_MAX 24
#define NEAR      6 /* an edit goes on over so many equal bytes: a new one takes more */

/* The data of a record. */
struct data {
    uint64_t record;
    uint16_t kind;
    size_t size, room;
    uint8_t *at;
};

/* Records that are likely to be alike share a place. */
struct place {
    struct data full;   /* the newest that was written in full */
    struct data newest; /* the newest that was written with edits; only in a compact trace */
};

struct muster_repeats {
    bool compact;
    struct place place[PLACES];
    const char *name; /* of the process of the last record; null: none */
    uint64_t input;   /* number of the last input */
    struct muster_last_input last_input[PROCESSES];
};

struct edit {
    size_t at, size;
};

struct edits {
    uint32_t count;
    struct edit at[EDITS_MAX];
};

struct muster_repeats *muster_repeats_new(bool compact)
{
    struct muster_repeats *x = calloc(1, sizeof *x);
    if (x)
        x->compact = compact;
    return x;
}

void muster_repeats_free(struct muster_repeats *x)
{
    for (uint32_t i = 0; x && i < PLACES; i++) {
        free(x->place[i].full.at);
        free(x->place[i].newest.at);
    }
    free(x);
}

/* ---- data ---- */

/* The first index from `i` on at which two data of one size differ; their size if there is none. */
static size_t next_difference(const uint8_t *old, struct muster_bytes new, size_t i)
{
    while (new.size - i >= sizeof(uint64_t) && memcmp(old + i, new.at + i, sizeof(uint64_t)) == 0)
        i += sizeof(uint64_t);
    while (i < new.size && old[i] == new.at[i])
        i++;
    return i;
}

/* List how a record's data differs from an older one's. False if they are not alike: they have
 * other sizes, need too many edits, or differ in as many bytes as half of the data. */
static bool find_edits(const struct data *old, const struct muster_record *r, struct edits *ret)
{
    struct edit *last = NULL;
    size_t changed = 0;
    ret->count = 0;
    if (old->kind != r->kind || old->size != r->data.size)
        return false;
    if (memcmp(old->at, r->data.at, old->size) == 0)
        return true;
    for (size_t i = 0; (i = next_difference(old->at, r->data, i)) < old->size; i++) {
        if (last && i - (last->at + last->size) <= NEAR) {
            changed += i + 1 - last->at - last->size;
            last->size = i + 1 - last->at;
        } else if (ret->count == EDITS_MAX) {
            return false;
        } else {
            last = &ret->at[ret->count++];
            *last = (struct edit){i, 1};
            changed += NEAR;
        }
    }
    return changed <= old->size / 2;
}

static void remember(struct data *d, const struct muster_record *r)
{
    if (d->room < r->data.size) {
        uint8_t *larger = realloc(d->at, r->data.size);
        if (!larger)
            return;
        d->at = larger;
        d->room = r->data.size;
    }
    memcpy(d->at, r->data.at, r->data.size);
    d->size = r->data.size;
    d->kind = r->kind;
    d->record = r->number;
}

/* Members send different things, but all of them hear the same. */
static struct place *place_of(struct muster_repeats *x, const struct muster_record *r)
{
    const uint32_t group = x->compact && r->kind >= MUSTER_EVENT_EFFECT ? r->process % GROUPS : 0;
    return &x->place[(size_t)group * PURPOSES + (r->tag * 7 + r->kind) % PURPOSES];
}

static uint64_t page_of(uint64_t number)
{
    return (number - 1) / MUSTER_TRACE_PAGE;
}

/* Find an earlier record whose data is like this one's. Returns its number; 0: there is none, and
 * the data has to be written in full. */
static uint64_t find_alike(struct muster_repeats *x, const struct muster_record *r,
                           struct edits *ret)
{
    if (r->data.size < LEAST || r->data.size > MUSTER_REPEATS_DATA_MAX)
        return 0;
    struct place *p = place_of(x, r);
    uint64_t alike = 0;
    if (p->newest.record > p->full.record && page_of(p->newest.record) == page_of(r->number) &&
        find_edits(&p->newest, r, ret))
        alike = p->newest.record;
    else if (find_edits(&p->full, r, ret))
        alike = p->full.record;
    if (alike == 0)
        remember(&p->full, r);
    else if (x->compact && ret->count > 0)
        remember(&p->newest, r);
    return alike;
}

/* ---- lines ---- */

/* Leave out what the reader of a recording knows. Returns the name that the line has; null: it is
 * left out. */
static const char *shorten_brief(struct muster_repeats *x, struct muster_record *r,
                                 const char *name)
{
    const bool same = name && x->name && strcmp(name, x->name) == 0;
    x->name = name;
    if (r->kind < MUSTER_EVENT_EFFECT)
        x->input = r->number;
    else if (r->cause == x->input)
        r->cause = 0;
    if (r->clock == r->time)
        r->clock = 0;
    return same ? NULL : name;
}

/* Leave out the clocks that the reader of a compact trace expects. Returns what the line needs in
 * addition: muster_line_record leaves out a clock that is zero, also if another is expected. */
static const char *shorten_compact(struct muster_repeats *x, struct muster_record *r)
{
    if (page_of(r->number) != page_of(r->number - 1))
        memset(x->last_input, 0, sizeof x->last_input);
    if (r->kind >= MUSTER_EVENT_EFFECT)
        return "";
    assert(r->process < PROCESSES);
    struct muster_last_input *last = &x->last_input[r->process];
    const struct muster_last_input expected = muster_last_input_at(last, r->time);
    *last = (struct muster_last_input){r->time, r->clock, r->wall};
    const bool clock_is_zero = r->clock == 0 && expected.clock != 0;
    const bool wall_is_zero = r->wall == 0 && expected.wall != 0;
    r->clock = r->clock == expected.clock ? 0 : r->clock;
    r->wall = r->wall == expected.wall ? 0 : r->wall;
    if (clock_is_zero)
        return wall_is_zero ? ",\"clock\":0,\"wall\":0" : ",\"clock\":0";
    return wall_is_zero ? ",\"wall\":0" : "";
}

static char *put_edits(char *at, const struct edits *edits, struct muster_bytes data)
{
    for (uint32_t i = 0; i < edits->count; i++) {
        const struct edit *edit = &edits->at[i];
        at = muster_line_put(at, i == 0 ? ",\"edits\":[" : ",");
        at = muster_line_number(at, edit->at);
        *at++ = ',';
        at = muster_line_text(at, (struct muster_bytes){data.at + edit->at, edit->size});
    }
    return edits->count > 0 ? muster_line_put(at, "]") : at;
}

char *muster_repeats_line(struct muster_repeats *x, char *at, const struct muster_record *r,
                          const char *name, const char *note)
{
    struct muster_record shorter = *r;
    struct edits edits;
    const char *zeros = "";
    if (x->compact)
        zeros = shorten_compact(x, &shorter);
    else
        name = shorten_brief(x, &shorter, name);
    const uint64_t alike = find_alike(x, r, &edits);
    if (alike > 0)
        shorter.data = (struct muster_bytes){NULL, 0};
    at = muster_line_record(at, &shorter, name, note) - 1; /* over the brace */
    if (zeros[0])
        at = muster_line_put(at, zeros);
    if (alike > 0)
        at = put_edits(muster_line_number(muster_line_put(at, ",\"as\":"), alike), &edits, r->data);
    return muster_line_put(at, "}");
}
