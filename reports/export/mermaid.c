/* SPDX-License-Identifier: Apache-2.0 */
/* A sequence diagram in the language of Mermaid. A whole run does not fit into one, so it has the
 * steps that explain the run, and the records that caused them. */
#include "config/yaml/inert_text.h"
#include "reports/export/export.h"
#include "reports/export/flat_words.h"
#include "reports/shown_path.h"
#include "reports/story/story.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define TEXT_SIZE  90
#define STORE      MUSTER_PROCESSES_MAX /* as a participant */
#define DEPTH      24                   /* records of one chain of causes */
#define FEW        8 /* participants, up to which members without a step of their own are added */
#define CAUSES_MAX (MUSTER_STEPS_ROOM * DEPTH)

/* A record that is an arrow or a note. */
struct step {
    size_t index;
    uint64_t message;
    bool is_on_its_way; /* it sends a message, of which no arrival has been found */
};

struct diagram {
    const struct muster_export *x;
    struct muster_story *story;
    struct step step[MUSTER_MERMAID_STEPS]; /* the last ones, as a ring by `steps` */
    size_t steps;                           /* how many were offered */
    bool takes_part[MUSTER_PROCESSES_MAX + 1];
    uint32_t participants;
};

/* ---- what is shown ---- */

/* Whether a record is an arrow or a note of the diagram. A diagram of a chosen time has many notes,
 * so it has only those that are notable. */
static bool is_step(const struct diagram *d, const struct muster_record *r)
{
    const enum muster_weight least = d->x->bounded ? MUSTER_NOTABLE : MUSTER_DETAIL;
    const uint16_t kind = r->kind;
    if (r->process == MUSTER_NOBODY)
        return kind == MUSTER_EVENT_FIRED;
    if (kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST || kind == MUSTER_IN_REPLY)
        return r->out_request.endpoint == MUSTER_ENDPOINT_STORE && r->data.size > 0;
    if (kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND)
        return true;
    return kind >= MUSTER_EVENT_WORLD && muster_story_weight(kind) >= least;
}

static size_t count_left_out(const struct diagram *d)
{
    return d->steps > MUSTER_MERMAID_STEPS ? d->steps - MUSTER_MERMAID_STEPS : 0;
}

/* True if a record is a disk fault that the note of its timeline entry tells already. */
static bool repeats_entry(const struct muster_trace *t, const struct muster_record *r)
{
    return r->kind == MUSTER_EVENT_DISK_FAULT && r->cause > 0 && r->cause <= t->count &&
           muster_trace_at(t, (size_t)r->cause - 1)->kind == MUSTER_EVENT_FIRED;
}

/* Add a record if it is a step. If there are too many, the first one gives way. */
static void offer(struct diagram *d, size_t index)
{
    const struct muster_record *r = muster_trace_at(d->x->trace, index);
    const bool sends = r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST ||
                       r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND;
    if (is_step(d, r) && !repeats_entry(d->x->trace, r))
        d->step[d->steps++ % MUSTER_MERMAID_STEPS] = (struct step){index, r->message, sends};
}

/* Look for the arrival of the steps' messages. A recording of musterd does not know what reached
 * Redis: there all of it counts as arrived. */
static void find_arrivals(struct diagram *d)
{
    const struct muster_trace *t = d->x->trace;
    const bool recorded = muster_trace_is_recording(t);
    const size_t shown = d->steps - count_left_out(d);
    uint64_t highest = 0; /* of the messages that are looked for */
    size_t first = t->count, missing = 0;
    for (struct step *s = d->step; s < d->step + shown; s++) {
        s->is_on_its_way = s->is_on_its_way && !recorded && s->message != 0;
        if (!s->is_on_its_way)
            continue;
        first = s->index < first ? s->index : first;
        highest = s->message > highest ? s->message : highest;
        missing++;
    }
    for (size_t i = first; i < t->count && missing > 0; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        const bool arrives = r->kind == MUSTER_EVENT_EXECUTED || r->kind == MUSTER_IN_MESSAGE ||
                             r->kind == MUSTER_IN_REPLY;
        for (size_t k = 0; arrives && r->message <= highest && k < shown; k++) {
            if (!d->step[k].is_on_its_way || d->step[k].message != r->message)
                continue;
            d->step[k].is_on_its_way = false;
            missing--;
        }
    }
}

/* The number of the record that caused another one; 0: none. A recording of musterd has nothing
 * between a request and its reply: there the tag tells which belong together. */
static uint64_t cause_of(const struct muster_trace *t, uint64_t number)
{
    const struct muster_record r = *muster_trace_at(t, (size_t)number - 1);
    if (r.cause > 0 || r.kind != MUSTER_IN_REPLY)
        return r.cause;
    while (--number > 0) {
        const struct muster_record *sent = muster_trace_at(t, (size_t)number - 1);
        if (sent->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST && sent->tag == r.tag &&
            sent->process == r.process)
            break;
    }
    return number;
}

/* The numbers of records, sorted. */
struct causes {
    uint64_t number[CAUSES_MAX];
    size_t count;
};

/* False if the number is there already. */
static bool add_cause(struct causes *c, uint64_t number)
{
    size_t i = 0;
    while (i < c->count && c->number[i] < number)
        i++;
    if (i < c->count && c->number[i] == number)
        return false;
    memmove(&c->number[i + 1], &c->number[i], (c->count++ - i) * sizeof *c->number);
    c->number[i] = number;
    return true;
}

/* Offer the steps of the story, and for each what caused it, one after the other. */
static void offer_causes(struct diagram *d)
{
    const struct muster_trace *t = d->x->trace;
    struct causes causes = {.count = 0};
    for (uint32_t i = 0; i < d->story->step_count; i++) {
        uint64_t number = d->story->step[i].record + 1;
        for (uint32_t depth = 0;
             depth < DEPTH && number > 0 && number <= t->count && add_cause(&causes, number);
             depth++)
            number = cause_of(t, number);
    }
    for (size_t i = 0; i < causes.count; i++)
        offer(d, (size_t)causes.number[i] - 1);
}

static void offer_range(struct diagram *d)
{
    size_t first, end;
    muster_export_range(d->x, &first, &end);
    for (size_t i = first; i < end; i++)
        offer(d, i);
}

/* ---- text ---- */

/* Mermaid takes some characters for its own; they are written by their numbers. */
static void put_text(FILE *out, const char *text)
{
    for (const char *const end = text + strlen(text); text < end;) {
        const size_t length = muster_inert_length(text, (size_t)(end - text));
        if (strchr("#;<>\"&", *text) || (*text == '%' && text[1] == '%'))
            fprintf(out, "#%d;", *text);
        else if (length == 0)
            fputc('?', out);
        else
            fwrite(text, 1, length, out);
        text += length > 0 ? length : 1;
    }
}

/* "    m1->>redis: 25.144 s  TEXT" */
static void put_line(const struct diagram *d, const char *before, muster_time at, const char *text)
{
    char shown[TEXT_SIZE + 4];
    bool cut = strlen(text) > TEXT_SIZE;
    snprintf(shown, sizeof shown, "%.*s%s", TEXT_SIZE, text, cut ? "..." : "");
    fprintf(d->x->out, "    %s: %" PRIu64 ".%03" PRIu64 " s  ", before, at / MUSTER_SECOND,
            at / MUSTER_MILLISECOND % 1000);
    put_text(d->x->out, shown);
    fputc('\n', d->x->out);
}

/* The name of a participant in the text of the diagram. */
static const char *id_of(uint32_t participant, char room[12])
{
    snprintf(room, 12, participant == STORE ? "redis" : "m%u", (unsigned)participant + 1);
    return room;
}

/* "Note over m1,redis" */
static void write_note_over_all(const struct diagram *d, char *text, size_t size)
{
    char a[12], b[12];
    uint32_t first = 0, last = STORE;
    while (first < STORE && !d->takes_part[first])
        first++;
    while (last > first && !d->takes_part[last])
        last--;
    if (first == last)
        snprintf(text, size, "Note over %s", id_of(first, a));
    else
        snprintf(text, size, "Note over %s,%s", id_of(first, a), id_of(last, b));
}

/* Add a note for an end that no record shows, if it is within the chosen time. */
static void put_ending(const struct diagram *d)
{
    const struct muster_trace *t = d->x->trace;
    char text[256] = MUSTER_EXPORT_CUT_WORDS, before[64];
    if (d->story->ended > d->x->until || (t->complete && strcmp(t->verdict, "unmet") != 0))
        return;
    if (t->complete)
        snprintf(text, sizeof text, "not met: %s", t->text ? t->text : "");
    write_note_over_all(d, before, sizeof before);
    put_line(d, before, d->story->ended, text);
}

static void put_step(const struct diagram *d, const struct step *step)
{
    struct muster_told told;
    muster_story_told(d->story, step->index, &told);
    const struct muster_record *r = muster_trace_at(d->x->trace, step->index);
    char text[1024], before[64], a[12], b[12];
    const uint32_t p = r->process < STORE ? r->process : STORE;
    const bool arrives = !step->is_on_its_way;
    muster_flat_words(r->data, text, sizeof text);
    if (r->kind == MUSTER_EVENT_FIRED) {
        write_note_over_all(d, before, sizeof before);
        snprintf(text, sizeof text, "%s", told.words);
    } else if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST) {
        snprintf(before, sizeof before, "%s%sredis", id_of(p, a), arrives ? "->>" : "-x");
    } else if (r->kind == MUSTER_IN_REPLY) {
        snprintf(before, sizeof before, "redis-->>%s", id_of(p, a));
    } else if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND) {
        snprintf(before, sizeof before, "%s%s%s", id_of(p, a), arrives ? "->>" : "-x",
                 id_of((uint32_t)r->out_send.to, b));
        snprintf(text, sizeof text, "%.*s", (int)r->data.size, (const char *)r->data.at);
    } else {
        snprintf(before, sizeof before, "Note over %s", id_of(p, a));
        snprintf(text, sizeof text, "%s", told.words);
    }
    put_line(d, before, r->time, text);
}

/* ---- the diagram ---- */

static void add_participant(struct diagram *d, uint32_t participant)
{
    d->participants += !d->takes_part[participant];
    d->takes_part[participant] = true;
}

/* Add the members, and Redis, that the timeline entry of a record `fired` has hit. */
static void add_victims(struct diagram *d, size_t fired)
{
    const struct muster_trace *t = d->x->trace;
    const muster_time at = muster_trace_at(t, fired)->time;
    const struct muster_record *r;
    for (size_t i = fired + 1; (r = muster_trace_at(t, i)) && r->time == at; i++) {
        if (r->cause != fired + 1)
            continue;
        if (r->kind == MUSTER_EVENT_STORE)
            add_participant(d, STORE);
        else if (r->process < STORE && r->kind != MUSTER_EVENT_RESET && d->participants < FEW)
            add_participant(d, r->process);
    }
}

static void find_participants(struct diagram *d)
{
    const struct muster_trace *t = d->x->trace;
    for (size_t i = count_left_out(d); i < d->steps; i++) {
        const struct muster_record *r = muster_trace_at(t, d->step[i % MUSTER_MERMAID_STEPS].index);
        if (r->process >= MUSTER_PROCESSES_MAX)
            continue;
        add_participant(d, r->process);
        if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND && r->out_send.to < t->name_count)
            add_participant(d, (uint32_t)r->out_send.to);
        if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST || r->kind == MUSTER_IN_REPLY)
            add_participant(d, STORE);
    }
    for (size_t i = count_left_out(d); i < d->steps; i++) {
        const size_t index = d->step[i % MUSTER_MERMAID_STEPS].index;
        if (muster_trace_at(t, index)->kind == MUSTER_EVENT_FIRED)
            add_victims(d, index);
    }
    const bool has_member = d->participants > (d->takes_part[STORE] ? 1 : 0);
    for (uint32_t p = 0; !has_member && p < t->members && d->participants < FEW; p++)
        add_participant(d, p);
}

static void put_head(const struct diagram *d)
{
    const size_t left_out = count_left_out(d);
    const struct muster_trace *t = d->x->trace;
    FILE *out = d->x->out;
    char id[12];
    fputs("sequenceDiagram\n    %% ", out);
    put_text(out, muster_shown_path(t->scenario));
    fprintf(out, ", seed %" PRIu64, t->seed);
    if (t->complete)
        fprintf(out, ": %s", t->verdict);
    fputc('\n', out);
    if (d->story->why[0]) {
        fputs("    %% ", out);
        put_text(out, d->story->why);
        fputc('\n', out);
    }
    if (left_out > 0)
        fprintf(out, "    %%%% %zu earlier steps are left out; --from and --until choose a time\n",
                left_out);
    for (uint32_t p = 0; p <= STORE; p++) {
        if (!d->takes_part[p])
            continue;
        fprintf(out, "    participant %s as ", id_of(p, id));
        put_text(out, p == STORE ? "Redis" : t->names[p]);
        fputc('\n', out);
    }
}

bool muster_export_mermaid(const struct muster_export *x)
{
    struct diagram d = {.x = x, .story = muster_story_tell(x->trace)};
    if (x->bounded)
        offer_range(&d);
    else
        offer_causes(&d);
    find_arrivals(&d);
    find_participants(&d);
    put_head(&d);
    for (size_t i = count_left_out(&d); i < d.steps; i++)
        put_step(&d, &d.step[i % MUSTER_MERMAID_STEPS]);
    put_ending(&d);
    muster_story_free(d.story);
    return true;
}
