/* SPDX-License-Identifier: Apache-2.0 */
/* Replays traces: see player.h. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "sim/hosts.h"
#include "sim/memory/copy_bytes.h"
#include "sim/trace/checkpoints.h"
#include "sim/trace/player.h"

#include "sim/match/config_names.h"
#include "sim/secrets/redaction.h"
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

/* One process of the trace, with the effects of its last input. */
struct player {
    void *self;
    size_t size;
    struct muster_place place;
    const void *config;
    bool started;
    bool up; /* it is running */
    muster_time last_now;
    struct muster_effects *out;
    uint32_t next; /* index of the effect in `out` that the next record must show */
    bool compared; /* the effects are compared, because their input is within the limits */
    struct muster_process_past past;
};

/* A checkpoint is at a position whose next record is an input. It has this head, the player's
 * `fired`, and each process: its struct player and, if it has started, its memory. */
struct copy_head {
    uint64_t hash;
    uint32_t processes;
};

/* Records between two checkpoints: at least so many, and one for so many bytes of a copy. Then
 * copying takes a small part of the time that replaying does. */
#define COPY_DISTANCE         1000
#define COPY_BYTES_PER_RECORD 128

struct muster_player {
    const struct muster_trace *trace;
    struct muster_scenario *scenario;
    struct player player[MUSTER_PROCESSES_MAX];
    size_t position;
    uint64_t hash;   /* of the records before the position */
    uint64_t *fired; /* for each entry of the timeline: see muster_player_fired */
    muster_time from, until;
    uint16_t node;
    bool accepts_masks;
    struct muster_divergence *divergence;       /* the one of the current call */
    const struct muster_record *volatile input; /* the input that a process is handling; or null */
    uint64_t inputs;   /* number of inputs so far, including repeated ones */
    uint64_t compared; /* see muster_player_compared */
    struct muster_checkpoints checkpoints;
    size_t copy_due; /* the position from which on the next checkpoint may be needed */
};

static const char *name_of(const struct muster_trace *t, uint16_t process)
{
    return process == MUSTER_NOBODY ? NULL : t->names[process];
}

static uint16_t kind_of(const struct muster_effect *e)
{
    return (uint16_t)(e->kind == MUSTER_OUT_NOTE ? MUSTER_EVENT_NOTE + e->note
                                                 : MUSTER_EVENT_EFFECT + e->kind);
}

/* Make a record of an effect, with the number, time and process of *like. */
static struct muster_record record_of(const struct muster_effect *e,
                                      const struct muster_record *like)
{
    struct muster_record r = {.number = like->number,
                              .time = like->time,
                              .kind = kind_of(e),
                              .process = like->process,
                              .message = like->message,
                              .cause = like->cause,
                              .tag = e->tag,
                              .data = e->data};
    memcpy(r.arg, e->arg, sizeof r.arg);
    return r;
}

/* is_masked: an asterisk in the record may stand for any byte. */
static bool shows_effect(const struct muster_record *r, const struct muster_effect *e,
                         bool is_masked)
{
    const bool fits = r->kind == kind_of(e) && r->tag == e->tag &&
                      memcmp(r->arg, e->arg, sizeof r->arg) == 0 && r->data.size == e->data.size;
    size_t i = 0;
    while (fits && is_masked && i < r->data.size &&
           (r->data.at[i] == e->data.at[i] || r->data.at[i] == '*'))
        i++;
    return fits && (i == r->data.size || memcmp(r->data.at, e->data.at, r->data.size) == 0);
}

/* As muster_trace_show, without secrets. */
static void show(char *line, size_t size, const struct muster_player *x,
                 const struct muster_record *r, const struct muster_record *other)
{
    struct muster_memory m = {0};
    const struct muster_record shown[] = {
        muster_redact_record(x->scenario->redaction, NULL, r, &m),
        muster_redact_record(x->scenario->redaction, NULL, other ? other : r, &m)};
    muster_trace_show(line, size, x->trace, &shown[0], other ? &shown[1] : NULL);
    muster_memory_free(&m);
}

/* Report a difference. Only the first one counts. expected, actual: null if there is none. */
static void report_difference(struct muster_player *x, const struct muster_record *where,
                              const struct muster_record *expected,
                              const struct muster_record *actual, const char *what)
{
    struct muster_divergence *d = x->divergence;
    const char *name = name_of(x->trace, where->process);
    if (d->found)
        return;
    d->found = true;
    d->number = where->number;
    if (expected)
        show(d->expected, sizeof d->expected, x, expected, actual);
    if (actual)
        show(d->actual, sizeof d->actual, x, actual, expected);
    snprintf(d->text, sizeof d->text, "record %llu at %llu ns, %s: %s",
             (unsigned long long)where->number, (unsigned long long)where->time,
             name ? name : "world", what);
    const uint64_t cause = expected ? expected->cause : 0;
    if (cause > 0 && cause < d->number) /* last, because it may drop the page of `where` */
        show(d->cause, sizeof d->cause, x, muster_trace_at(x->trace, cause - 1), NULL);
}

static bool is_compared(const struct muster_player *x, const struct muster_record *r)
{
    return r->time >= x->from && r->time <= x->until &&
           (x->node == MUSTER_NOBODY || x->node == r->process);
}

/* Report an effect that is not in the records. */
static void check_leftover(struct muster_player *x, struct player *p,
                           const struct muster_record *where)
{
    if (p->out && p->next < p->out->count && p->compared) {
        struct muster_record actual = record_of(&p->out->at[p->next], where);
        report_difference(x, where, NULL, &actual, "has an effect that is not in the trace");
    }
}

/* The member of a process: a twin has its name with ' appended. */
static uint32_t member_of(const struct muster_trace *t, uint32_t process)
{
    for (uint32_t k = 0; k < t->members && process >= t->members; k++) {
        const size_t length = strlen(t->names[k]);
        if (strncmp(t->names[process], t->names[k], length) == 0 &&
            t->names[process][length] == '\'')
            return k;
    }
    return process;
}

/* Set the electorate that a process is started with. */
static void set_place(struct muster_player *x, uint32_t process, uint64_t start_flags)
{
    struct muster_place *place = &x->player[process].place;
    *place = x->scenario->place[(start_flags & MUSTER_START_NEXT) ? MUSTER_ELECTORATE_NEXT
                                                                  : MUSTER_ELECTORATE_FIRST];
    place->index = member_of(x->trace, process);
}

/* The configuration that a process is started with. If the trace names one that does not exist,
 * another tool wrote the trace, and the first one is used. */
static const void *config_of(const struct muster_scenario *s, uint64_t start_flags)
{
    uint64_t index = MUSTER_START_CONFIG(start_flags);
    return s->configs[index < s->config_count ? index : 0];
}

static bool allocate(struct muster_player *x, uint32_t process)
{
    const struct muster_process *table = x->scenario->process;
    struct player *p = &x->player[process];
    if (!p->self) {
        set_place(x, process, 0);
        for (uint32_t i = 0; i < x->scenario->config_count; i++) {
            size_t size = table->size(x->scenario->configs[i], &p->place);
            p->size = size > p->size ? size : p->size;
        }
        p->self = aligned_alloc(16, (p->size + 16) & ~(size_t)15);
        p->out = malloc(sizeof *p->out);
    }
    return p->self && p->out;
}

/* Why an input must not be given to a process; null if it can. */
static const char *why_unfit(const struct player *p, const struct muster_record *r)
{
    if (r->kind == MUSTER_IN_START)
        return NULL;
    if (!p->started)
        return "gets an input before its in.start";
    if (r->clock < p->last_now)
        return "gets an input whose clock goes back";
    return NULL;
}

static void create_process(const struct muster_player *x, struct player *p)
{
    memset(p->self, 0, p->size);
    x->scenario->process->init(p->self, p->config, &p->place);
    p->started = p->up = true;
}

/* Let a process go on from the text of a state. where: the record for a divergence. */
static void read_state(struct muster_player *x, struct player *p, struct muster_bytes state,
                       const struct muster_record *where)
{
    const struct muster_process *table = x->scenario->process;
    char word[64], text[160];
    create_process(x, p);
    p->out->count = p->out->used = p->next = 0;
    if (!table->read_state || state.size == 0) {
        report_difference(x, where, NULL, NULL,
                          "begins in the middle, without the state that a replay needs");
        return;
    }
    const char *wrong = table->read_state(p->self, state, word, sizeof word);
    if (!wrong)
        return;
    snprintf(text, sizeof text, "has a state that this version cannot read: '%s'",
             wrong[0] ? wrong : "it ends too early");
    report_difference(x, where, NULL, NULL, text);
}

/* A recording begins in the middle. */
static int begin_in_the_middle(struct muster_player *x, const struct muster_record *r)
{
    struct player *p = &x->player[r->process];
    if (!allocate(x, r->process))
        return MUSTER_E_NOSPACE;
    set_place(x, r->process, 0);
    p->config = x->scenario->config;
    p->last_now = r->state.clock;
    read_state(x, p, r->data, r);
    return 0;
}

/* Let a call report to *divergence. Clearing all of it would take as long as a step does. */
static void begin_call(struct muster_player *x, struct muster_divergence *divergence)
{
    divergence->found = false;
    divergence->number = 0;
    divergence->expected[0] = divergence->actual[0] = divergence->text[0] = 0;
    divergence->cause[0] = 0;
    x->divergence = divergence;
}

int muster_player_renew(struct muster_player *x, struct muster_divergence *divergence)
{
    const struct muster_trace *t = x->trace;
    const struct muster_record *next = muster_trace_at(t, x->position);
    assert(next && next->kind < MUSTER_EVENT_EFFECT);
    begin_call(x, divergence);
    for (uint32_t i = 0; i < t->name_count && !divergence->found; i++) {
        struct player *p = &x->player[i];
        if (!p->up)
            continue;
        struct muster_text text = muster_text_in(NULL, 0);
        x->scenario->process->write_state(p->self, &text);
        const size_t size = text.length + 1;
        char *room = malloc(size);
        if (!room)
            return MUSTER_E_NOSPACE;
        text = muster_text_in(room, size);
        x->scenario->process->write_state(p->self, &text);
        read_state(x, p, muster_text_written(&text), next);
        free(room);
    }
    return divergence->found ? MUSTER_E_INVALID : 0;
}

static int replay_input(struct muster_player *x, const struct muster_record *r)
{
    struct player *p = &x->player[r->process];
    const struct muster_process *table = x->scenario->process;
    check_leftover(x, p, r);
    const char *problem = why_unfit(p, r);
    if (problem || x->divergence->found) {
        report_difference(x, r, r, NULL, problem ? problem : "");
        return 0;
    }
    if (!allocate(x, r->process))
        return MUSTER_E_NOSPACE;
    if (r->kind == MUSTER_IN_START) {
        set_place(x, r->process, r->arg[3]);
        p->config = config_of(x->scenario, r->arg[3]);
        create_process(x, p);
    }
    struct muster_input in = {.kind = r->kind,
                              .status = r->status,
                              .now = r->clock,
                              .wall = r->wall,
                              .tag = r->tag,
                              .data = r->data};
    memcpy(in.arg, r->arg, sizeof in.arg);
    p->last_now = r->clock;
    p->out->count = p->out->used = 0;
    p->next = 0;
    p->compared = is_compared(x, r);
    x->inputs++;
    x->input = r;
    const uint32_t reloaded = config_reloaded_by(x->scenario, &in);
    if (reloaded != MUSTER_ANY) {
        p->config = x->scenario->configs[reloaded];
        table->reconfigure(p->self, p->config);
    }
    table->handle(p->self, &in, p->out);
    x->input = NULL;
    return 0;
}

static bool is_effect(const struct muster_record *r)
{
    return r->process != MUSTER_NOBODY &&
           (r->kind >= MUSTER_EVENT_NOTE ||
            (r->kind >= MUSTER_EVENT_EFFECT && r->kind < MUSTER_EVENT_WORLD));
}

static void compare_effect(struct muster_player *x, const struct muster_record *r)
{
    struct player *p = &x->player[r->process];
    if (!p->out || p->next >= p->out->count) {
        if (is_compared(x, r))
            report_difference(x, r, r, NULL, "no longer has this effect");
        return;
    }
    const struct muster_effect *e = &p->out->at[p->next];
    if (!is_compared(x, r) || shows_effect(r, e, x->accepts_masks)) {
        p->next++;
        return;
    }
    const struct muster_record actual = record_of(e, r);
    report_difference(x, r, r, &actual, "has another effect");
}

/* Move behind a record that has been replayed. */
static void pass_record(struct muster_player *x, const struct muster_record *r)
{
    const bool fired = r->kind == MUSTER_EVENT_FIRED;
    if ((fired || r->kind == MUSTER_EVENT_ENDED) && r->fired.entry < x->scenario->entry_count)
        x->fired[r->fired.entry] = fired ? r->number : 0;
    if (r->process != MUSTER_NOBODY)
        muster_process_past_add(&x->player[r->process].past, r);
    x->compared += (r->kind < MUSTER_EVENT_EFFECT || is_effect(r)) && is_compared(x, r);
    x->hash = muster_record_hash(x->hash, r);
    x->position++;
}

/* ---- checkpoints ---- */

static size_t size_of_fired(const struct muster_player *x)
{
    return x->scenario->entry_count * sizeof *x->fired;
}

/* Keep a checkpoint if the last one is far behind. Call it only when the next record is an input,
 * so that all effects have been compared. If memory is short there is none, and going back takes
 * longer. */
static void keep_checkpoint(struct muster_player *x)
{
    const struct copy_head head = {x->hash, x->trace->name_count};
    const struct muster_checkpoint *last = muster_checkpoints_before(&x->checkpoints, x->position);
    size_t size = sizeof head + size_of_fired(x);
    for (uint32_t i = 0; i < head.processes; i++)
        size += sizeof x->player[i] + (x->player[i].started ? x->player[i].size : 0);
    const size_t distance = COPY_DISTANCE + size / COPY_BYTES_PER_RECORD;
    x->copy_due = (last ? last->position : 0) + distance;
    if (x->position < x->copy_due)
        return;
    x->copy_due = x->position + distance;
    uint8_t *at = muster_checkpoints_add(&x->checkpoints, x->position, size);
    if (!at)
        return;
    at = put_bytes(put_bytes(at, &head, sizeof head), x->fired, size_of_fired(x));
    for (uint32_t i = 0; i < head.processes; i++) {
        at = put_bytes(at, &x->player[i], sizeof x->player[i]);
        if (x->player[i].started)
            at = put_bytes(at, x->player[i].self, x->player[i].size);
    }
}

/* Go to a checkpoint; null: to the start. Processes keep their memory for the next time. */
static void restore_checkpoint(struct muster_player *x, const struct muster_checkpoint *c)
{
    struct copy_head head = {MUSTER_HASH_START, 0};
    const uint8_t *at = NULL;
    if (c)
        at = get_bytes(get_bytes(c->bytes, &head, sizeof head), x->fired, size_of_fired(x));
    else
        memset(x->fired, 0, size_of_fired(x));
    for (uint32_t i = 0; i < x->trace->name_count; i++) {
        struct player *p = &x->player[i], copy = {0};
        if (i < head.processes)
            at = get_bytes(at, &copy, sizeof copy);
        if (copy.started)
            at = get_bytes(at, p->self, p->size);
        copy.self = p->self;
        copy.size = p->size;
        copy.out = p->out;
        *p = copy;
        if (p->out)
            p->out->count = p->out->used = p->next = 0;
    }
    x->hash = head.hash;
    x->position = c ? c->position : 0;
    x->copy_due = 0;
}

/* ---- the player ---- */

struct muster_player *muster_player_open(const struct muster_trace *t,
                                         const struct muster_registry *registry,
                                         struct muster_diagnostics *d)
{
    struct muster_scenario *s = muster_trace_scenario(t, registry, d);
    if (!s)
        return NULL;
    struct muster_player *x = calloc(1, sizeof *x);
    if (x)
        x->fired = calloc(s->entry_count + 1, sizeof *x->fired);
    if (!x || !x->fired) {
        free(x);
        muster_complain_of(d, MUSTER_SEVERITY_ERROR, t->path, 0, "out of memory");
        muster_scenario_free(s);
        return NULL;
    }
    x->trace = t;
    x->accepts_masks = s->redaction && !muster_trace_is_recording(t);
    x->scenario = s;
    x->until = MUSTER_NEVER;
    x->node = MUSTER_NOBODY;
    x->hash = MUSTER_HASH_START;
    return x;
}

void muster_player_close(struct muster_player *x)
{
    if (!x)
        return;
    for (uint32_t i = 0; i < MUSTER_PROCESSES_MAX; i++) {
        free(x->player[i].self);
        free(x->player[i].out);
    }
    muster_checkpoints_free(&x->checkpoints);
    free(x->fired);
    muster_scenario_free(x->scenario);
    free(x);
}

void muster_player_compare(struct muster_player *x, muster_time from, muster_time until,
                           uint16_t node)
{
    x->from = from;
    x->until = until;
    x->node = node;
}

void muster_player_keep_no_checkpoints(struct muster_player *x)
{
    x->copy_due = SIZE_MAX;
}

bool muster_player_accepts_masks(const struct muster_player *x)
{
    return x->accepts_masks;
}

uint64_t muster_player_compared(const struct muster_player *x)
{
    return x->compared;
}

int muster_player_step(struct muster_player *x, struct muster_divergence *divergence)
{
    const struct muster_record *r = muster_trace_at(x->trace, x->position);
    int error = 0;
    assert(r);
    begin_call(x, divergence);
    if (r->kind < MUSTER_EVENT_EFFECT)
        error = replay_input(x, r);
    else if (r->kind == MUSTER_EVENT_STATE && r->process != MUSTER_NOBODY)
        error = begin_in_the_middle(x, r);
    else if (is_effect(r))
        compare_effect(x, r);
    if (muster_record_ends_process(r))
        x->player[r->process].up = false;
    if (divergence->found)
        error = MUSTER_E_INVALID;
    if (!error)
        pass_record(x, r);
    return error;
}

int muster_player_finish(struct muster_player *x, struct muster_divergence *divergence)
{
    const struct muster_trace *t = x->trace;
    assert(x->position == t->count);
    begin_call(x, divergence);
    for (uint32_t p = 0; p < t->name_count && t->count > 0; p++) {
        struct muster_record where = *muster_trace_at(t, t->count - 1);
        where.process = (uint16_t)p;
        check_leftover(x, &x->player[p], &where);
    }
    return divergence->found ? MUSTER_E_INVALID : 0;
}

int muster_player_advance(struct muster_player *x, size_t position, muster_time until,
                          struct muster_divergence *divergence)
{
    int error = 0;
    begin_call(x, divergence);
    while (!error && x->position < position) {
        const struct muster_record *next = muster_trace_at(x->trace, x->position);
        if (!next || next->time > until)
            break;
        if (x->position >= x->copy_due && next->kind < MUSTER_EVENT_EFFECT)
            keep_checkpoint(x);
        error = muster_player_step(x, divergence);
    }
    return error;
}

int muster_player_seek(struct muster_player *x, size_t position,
                       struct muster_divergence *divergence)
{
    assert(position <= x->trace->count);
    const struct muster_checkpoint *c = muster_checkpoints_before(&x->checkpoints, position);
    if (position < x->position || (c && c->position > x->position))
        restore_checkpoint(x, c);
    return muster_player_advance(x, position, MUSTER_NEVER, divergence);
}

size_t muster_player_position(const struct muster_player *x)
{
    return x->position;
}

uint64_t muster_player_hash(const struct muster_player *x)
{
    return x->hash;
}

const struct muster_process_past *muster_player_past(const struct muster_player *x,
                                                     uint32_t process)
{
    assert(process < x->trace->name_count);
    return &x->player[process].past;
}

uint64_t muster_player_fired(const struct muster_player *x, uint32_t entry)
{
    assert(entry < x->scenario->entry_count);
    return x->fired[entry];
}

const struct muster_scenario *muster_player_scenario(const struct muster_player *x)
{
    return x->scenario;
}

const void *muster_player_state(const struct muster_player *x, uint32_t process)
{
    assert(process < x->trace->name_count);
    return x->player[process].up ? x->player[process].self : NULL;
}

muster_time muster_player_clock(const struct muster_player *x, uint32_t process)
{
    assert(process < x->trace->name_count);
    return x->player[process].last_now;
}

bool muster_player_look(const struct muster_player *x, struct muster_world_moment *ret)
{
    const struct muster_record *r = x->input;
    if (!r)
        return false;
    *ret = (struct muster_world_moment){.records = x->inputs,
                                        .now = r->time,
                                        .member = name_of(x->trace, r->process),
                                        .input = muster_event_type(r->kind)->name};
    const struct muster_host *host = muster_host_of(x->scenario);
    if (host->locate)
        host->locate(x->player[r->process].self, ret->place, sizeof ret->place);
    return true;
}
