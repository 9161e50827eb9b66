/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the story of a run as JSON: see run_json.h. */
#include "reports/run_json.h"
#include "config/node/core_config.h"
#include "reports/logs/wording.h"
#include "reports/output_buffer.h"
#include "reports/story/clues.h"
#include "reports/viewer_data/view_tables.h"
#include "trace/message_type.h"

#include <stdlib.h>
#include <string.h>

static const char *const lane_kinds[] = {"faults", "store", "member", "actions"};
static const char *const span_names[] = {
#define X(id, name) name,
    MUSTER_SPANS(X)
#undef X
};
static const char *const moods[] = {"plain", "good", "bad"};

/* ---- which records are written ---- */

#define LABEL_MAX 48  /* bytes of a message on its arrow */
#define CHAIN_MAX 256 /* causes that are left out, and followed to one that is written */

/* A record that is left out has the place of its cause, so that chains of causes stay whole; -1 if
 * nothing of them is left. */
static int64_t place_of(const struct muster_record_choice *c, size_t index)
{
    for (uint32_t links = 0; links < CHAIN_MAX; links++) {
        const int64_t place = muster_record_place(c, index);
        const uint64_t cause = place < 0 ? muster_trace_at(c->trace, index)->cause : 0;
        if (cause == 0 || cause > index)
            return place;
        index = (size_t)cause - 1;
    }
    return -1;
}

/* ---- pieces ---- */

/* The place of a record; -1 if it is left out. */
static void put_place(json_t *o, int64_t place)
{
    muster_json_put(o, "record", json_integer(place));
}

/* Append a new object to an array. */
static json_t *add_object(json_t *array)
{
    return muster_json_put(array, NULL, json_object());
}

/* ---- the parts of a run ---- */

static bool uses_store(const struct muster_trace *t)
{
    struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST);
    muster_kinds_add(&kinds, MUSTER_EVENT_EXECUTED);
    muster_kinds_add(&kinds, MUSTER_EVENT_STORE);
    return muster_trace_find(t, &kinds, 0) != MUSTER_NO_RECORD;
}

static void put_phases(json_t *run, const struct muster_story *s)
{
    json_t *phases = muster_json_put(run, "phases", json_array());
    for (enum muster_run_phase i = 0; i < MUSTER_RUN_PHASES && muster_story_has_phases(s); i++) {
        if (s->phase_begins[i] == MUSTER_NEVER)
            continue;
        json_t *o = add_object(phases);
        muster_json_put_text(o, "name", muster_run_phase_names[i]);
        muster_json_put_integer(o, "from", s->phase_begins[i] - s->began);
        muster_json_put_integer(o, "to", muster_story_phase_end(s, i) - s->began);
    }
}

static void put_lanes(json_t *run, const struct muster_story *s)
{
    json_t *lanes = muster_json_put(run, "lanes", json_array());
    for (uint32_t i = 0; i < s->lane_count; i++) {
        if (i == MUSTER_LANE_STORE && !uses_store(s->trace))
            continue;
        json_t *o = add_object(lanes);
        muster_json_put_integer(o, "id", i);
        muster_json_put_text(o, "kind", lane_kinds[s->lane[i].kind]);
        muster_json_put_if_any(o, "name", s->lane[i].name);
    }
}

/* How many faults are left out: of a run that has too many of them the first ones. */
static size_t count_surplus(const struct muster_story *s)
{
    size_t faults = 0;
    for (size_t i = 0; i < s->span_count; i++)
        faults += s->span[i].kind == MUSTER_SPAN_FAULT;
    return faults > MUSTER_RUN_JSON_FAULTS ? faults - MUSTER_RUN_JSON_FAULTS : 0;
}

static void put_spans(json_t *run, const struct muster_story *s,
                      const struct muster_record_choice *choice)
{
    size_t surplus = count_surplus(s);
    json_t *spans = muster_json_put(run, "spans", json_array());
    for (size_t i = 0; i < s->span_count; i++) {
        const struct muster_span *span = &s->span[i];
        if (span->kind == MUSTER_SPAN_FAULT && surplus > 0) {
            surplus--;
            continue;
        }
        json_t *o = add_object(spans);
        muster_json_put_text(o, "what", span_names[span->kind]);
        if (span->kind != MUSTER_SPAN_NOBODY_LEADS)
            muster_json_put_integer(o, "lane", span->lane);
        muster_json_put_integer(o, "from", span->from);
        muster_json_put_integer(o, "to", span->to);
        if (span->record < s->trace->count)
            put_place(o, place_of(choice, span->record));
        muster_json_put_if_any(o, "words", span->words);
        muster_json_put_if_any(o, "more", span->more);
    }
}

static void put_steps(json_t *run, const struct muster_story *s,
                      const struct muster_record_choice *choice)
{
    json_t *steps = muster_json_put(run, "steps", json_array());
    muster_json_put_integer(run, "steps_left_out", s->steps_left_out + s->recovery_left_out);
    for (uint32_t i = 0; i < s->step_count; i++) {
        const struct muster_step *step = &s->step[i];
        json_t *o = add_object(steps);
        put_place(o, step->unrecorded_at ? -1 : place_of(choice, step->record));
        muster_json_put_integer(o, "lane", step->lane);
        muster_json_put(o, "hot", json_boolean(step->hot));
        muster_json_put_integer(o, "time", muster_step_time(s, step));
        muster_json_put_if_any(o, "words", step->words);
        muster_json_put_if_any(o, "more", step->more);
    }
}

static void put_unusual(json_t *run, const struct muster_story *s,
                        const struct muster_record_choice *choice)
{
    if (!s->baseline)
        return;
    json_t *unusual = muster_json_put(run, "unusual", json_array());
    for (size_t i = 0; i < choice->count; i++) {
        const struct muster_record *r = muster_trace_at(s->trace, choice->at[i].index);
        if (muster_line_is_unusual(s->baseline, s->trace, r))
            muster_json_put_integer(unusual, NULL, i);
    }
}

/* Read the chosen records. Returns an array of their sentences, each once. */
static json_t *read_chosen(const struct muster_story *s, struct muster_record_choice *choice)
{
    json_t *texts = json_array(), *numbers = json_object();
    for (struct muster_chosen *c = choice->at; c < choice->at + choice->count; c++) {
        struct muster_told told;
        muster_story_told(s, c->index, &told);
        const struct muster_record *r = muster_trace_at(s->trace, c->index);
        c->time = r->time;
        c->cause =
            r->cause > 0 && r->cause <= c->index ? place_of(choice, (size_t)r->cause - 1) : -1;
        c->lane = told.lane;
        c->weight = told.repeats_fault ? MUSTER_TRAFFIC : told.weight;
        const json_t *known = json_object_get(numbers, told.words);
        c->sentence =
            known ? (uint32_t)json_integer_value(known) : (uint32_t)json_array_size(texts);
        if (!known) {
            muster_json_put_integer(numbers, told.words, c->sentence);
            muster_json_put_text(texts, NULL, told.words);
        }
    }
    json_decref(numbers);
    return texts;
}

static void put_element(struct muster_output *o, bool is_first, int64_t value)
{
    if (!is_first)
        muster_output_text(o, ",");
    if (value < 0)
        muster_output_text(o, "-");
    muster_output_decimal(o, value < 0 ? 0 - (uint64_t)value : (uint64_t)value);
}

/* Write one number of each record that is written, as an array. */
#define PUT_EACH(key, value)                                                                       \
    do {                                                                                           \
        muster_output_text(&o, ",\"" key "\":[");                                                  \
        for (const struct muster_chosen *c = choice->at; c < choice->at + choice->count; c++)      \
            put_element(&o, c == choice->at, (int64_t)(value));                                    \
        muster_output_text(&o, "]");                                                               \
    } while (0)

/* These are up to millions of numbers, so they are printed without a tree. */
static void print_records(FILE *out, const struct muster_story *s,
                          struct muster_record_choice *choice)
{
    struct muster_output o;
    json_t *texts = read_chosen(s, choice);
    fprintf(out, ",\"records\":{\"all\":%zu", s->trace->count);
    muster_output_begin(&o, out);
    if (!choice->is_whole)
        PUT_EACH("number", c->index + 1);
    PUT_EACH("time", c->time);
    PUT_EACH("lane", c->lane);
    PUT_EACH("weight", c->weight);
    PUT_EACH("cause", c->cause);
    PUT_EACH("words", c->sentence);
    muster_output_text(&o, ",\"texts\":");
    muster_output_flush(&o);
    muster_json_print(out, texts, JSON_COMPACT, 0);
    fputc('}', out);
}

/* An entry for each arrival or loss of a datagram. */
static void put_messages(json_t *run, const struct muster_story *s,
                         const struct muster_record_choice *choice)
{
    const struct muster_trace *t = s->trace;
    struct muster_kinds ends = muster_kinds_of(MUSTER_IN_MESSAGE);
    muster_kinds_add(&ends, MUSTER_EVENT_LOST);
    json_t *messages = muster_json_put(run, "messages", json_array());
    for (size_t i = 0; (i = muster_trace_find(t, &ends, i)) != MUSTER_NO_RECORD; i++) {
        char room[128];
        struct muster_text text = muster_text_in(room, sizeof room);
        const struct muster_record r = *muster_trace_at(t, i);
        const bool lost = r.kind == MUSTER_EVENT_LOST;
        if (r.cause == 0 || r.cause > i || muster_record_place(choice, i) < 0 ||
            muster_record_place(choice, r.cause - 1) < 0)
            continue;
        const struct muster_record *sent = muster_trace_at(t, r.cause - 1);
        json_t *o = add_object(messages);
        put_place(o, muster_record_place(choice, i));
        muster_json_put_integer(o, "to", MUSTER_LANE_OF_MEMBER(lost ? r.lost.to : r.process));
        if (lost)
            muster_json_put(o, "lost", json_true());
        muster_story_message(s, sent, LABEL_MAX, &text);
        muster_json_put_if_any(o, "text", room);
        text = muster_text_in(room, sizeof room);
        muster_text_add_bytes(&text, muster_message_type(sent, s->message_names));
        muster_json_put_if_any(o, "type", room);
    }
}

static void put_cycle(json_t *history, const struct muster_story *s,
                      const struct muster_record_choice *choice)
{
    const struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_OP_DEPENDENCY);
    json_t *cycle = NULL;
    for (size_t i = 0; (i = muster_trace_find(s->trace, &kinds, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(s->trace, i);
        cycle = cycle ? cycle : muster_json_put(history, "cycle", json_array());
        json_t *o = add_object(cycle);
        muster_json_put_integer(o, "from", r->op_dependency.op);
        muster_json_put_integer(o, "to", r->op_dependency.next);
        muster_json_put_integer(o, "relation", r->op_dependency.relation);
        put_place(o, muster_record_place(choice, i));
    }
}

static void put_history(json_t *run, const struct muster_story *s,
                        const struct muster_record_choice *choice)
{
    json_t *history = muster_json_put(run, "history", json_object());
    muster_json_put_integer(history, "all", s->operations_in_all);
    json_t *operations = muster_json_put(history, "operations", json_array());
    for (size_t i = 0; i < s->operation_count; i++) {
        const struct muster_story_operation *x = &s->operation[i];
        json_t *o = add_object(operations);
        muster_json_put_integer(o, "client", x->client);
        muster_json_put_integer(o, "lane", x->lane);
        muster_json_put_integer(o, "invoked", x->invoked + 1);
        muster_json_put_integer(o, "ended", x->ended + 1);
        put_place(o, muster_record_place(choice, x->ended));
        muster_json_put_integer(o, "from", muster_trace_at(s->trace, x->invoked)->time - s->began);
        muster_json_put_integer(o, "to", muster_trace_at(s->trace, x->ended)->time - s->began);
        muster_json_put_text(o, "outcome",
                             x->outcome == MUSTER_EVENT_OP_OK     ? "ok"
                             : x->outcome == MUSTER_EVENT_OP_FAIL ? "fail"
                                                                  : "info");
        if (x->is_culprit || x->conflicts)
            muster_json_put_text(o, "blame", x->is_culprit ? "culprit" : "conflict");
        muster_json_put_if_any(o, "words", x->words);
        muster_json_put_if_any(o, "key", x->key);
    }
    put_cycle(history, s, choice);
}

static void put_failure(json_t *run, const struct muster_run_json *r)
{
    const struct muster_trace *t = r->story->trace;
    if (!t->property)
        return;
    muster_json_put_if_any(run, "property", t->property);
    muster_json_put_if_any(run, "text", t->text);
    muster_json_put_if_any(run, "rule", r->property ? r->property->rule : NULL);
    muster_json_put_if_any(run, "explain", r->property ? r->property->explain : NULL);
    json_t *failed = muster_json_put(run, "failed", json_object());
    json_t *members = muster_json_put(failed, "members", json_array());
    for (uint32_t i = 0; i < t->involved_count; i++)
        muster_json_put_text(members, NULL, t->involved[i]);
    muster_json_put_integer(failed, "time", t->failed_record > 0 ? t->failed_at : r->story->ended);
}

/* The settings of every config, as text. The first, which all members begin with, has no name. */
static void put_settings(json_t *run, const struct muster_trace *t)
{
    json_t *settings = muster_json_put(run, "settings", json_object());
    for (const struct muster_source *s = t->settings.first; s; s = s->next)
        muster_json_put_text(settings, s->path, s->text);
}

static void put_default_settings(json_t *run, const struct muster_trace *t)
{
    char room[8192];
    struct muster_text text = muster_text_in(room, sizeof room);
    struct muster_config defaults;
    if (!t->process || strcmp(t->process, "muster") != 0)
        return;
    muster_config_defaults(&defaults);
    muster_config_finish(&defaults);
    muster_core_config_write(&defaults, &text);
    assert(!muster_text_is_cut(&text));
    muster_json_put_text(run, "default_settings", room);
}

json_t *muster_run_json_head(const struct muster_run_json *r)
{
    const struct muster_story *s = r->story;
    struct muster_memory m = {0};
    json_t *run = json_object();
    muster_json_put_text(run, "mood", moods[s->mood]);
    if (!r->recorded)
        muster_json_put_integer(run, "seed", s->trace->seed);
    muster_json_put_if_any(run, "scenario", r->scenario);
    muster_json_put_if_any(run, "verdict", s->trace->complete ? s->trace->verdict : "truncated");
    muster_json_put_if_any(run, "title", s->title);
    muster_json_put_if_any(run, "topic", s->topic);
    muster_json_put_if_any(run, "why", s->why);
    const char *const *clues = muster_clues_find(s->trace, &m);
    if (clues[0])
        muster_json_put(run, "clues", muster_json_strings(clues));
    muster_memory_free(&m);
    return run;
}

void muster_run_json_all(FILE *out, const struct muster_run_json *r)
{
    const struct muster_story *s = r->story;
    json_t *run = muster_run_json_head(r);
    put_failure(run, r);
    muster_json_put_if_any(run, "command", r->command);
    put_settings(run, s->trace);
    put_default_settings(run, s->trace);
    muster_json_put_integer(run, "began", s->began);
    muster_json_put_integer(run, "ended", s->ended);
    muster_json_put_integer(run, "shown", s->shown);
    put_phases(run, s);
    put_lanes(run, s);
    put_spans(run, s, r->choice);
    put_steps(run, s, r->choice);
    put_unusual(run, s, r->choice);
    put_messages(run, s, r->choice);
    put_history(run, s, r->choice);
    fputc('{', out);
    muster_json_print(out, run, JSON_COMPACT | JSON_EMBED, 0);
    print_records(out, s, r->choice);
    muster_view_tables_write(out, s, r->choice);
    fputs("}\n", out);
}

void muster_run_json_trace(FILE *out, const struct muster_run_json *r)
{
    const struct muster_trace *t = r->story->trace;
    size_t room = 4096;
    char *line = muster_memory_need(room);
    for (size_t i = 0; i < r->choice->count; i++) {
        struct muster_record copy = *muster_trace_at(t, r->choice->at[i].index), *record = &copy;
        if (muster_event_is_net(record->kind))
            record->data.size = 0; /* payloads have their own part, and their own limit */
        const char *name = record->process < t->name_count ? t->names[record->process] : NULL;
        size_t length = muster_trace_line(line, room, record, name, t->notes);
        if (length >= room) {
            free(line);
            room = 2 * length;
            line = muster_memory_need(room);
            length = muster_trace_line(line, room, record, name, t->notes);
        }
        fwrite(line, 1, length, out);
        fputc('\n', out);
    }
    free(line);
}
