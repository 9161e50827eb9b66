/* SPDX-License-Identifier: Apache-2.0 */
/* Records a member. */
#include "live/log/recorder.h"

#include "config/node/core_config.h"
#include "config/yaml/document_write.h"
#include "core/anomalies/enhanced_config.h"
#include "core/lease/electorate.h"
#include "live/log/segments.h"
#include "trace/write.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SOURCE   "recording.yaml"
#define TEXT_MAX                                                                                   \
    (MUSTER_CORE_CONFIG_TEXT_MAX + MUSTER_MEMBERS_MAX * (MUSTER_NODE_NAME_MAX + 4) +               \
     2 * VARIABLES_MAX + 4096)

#define NAME_CHARS    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"
#define VALUE_MIN     4 /* bytes of a variable; a shorter value is never masked */
#define VARIABLES_MAX (MUSTER_POLICY_STEPS_MAX * MUSTER_PARAMS_MAX) /* bytes of them all */

#define SEGMENTS         8                     /* of a full recording, about */
#define SEGMENT_SIZE_MAX (UINT64_C(128) << 20) /* so that each can be read */
#define PAUSE            (60 * MUSTER_SECOND)  /* before a disk that has failed is tried again */
#define PATIENCE         MUSTER_SECOND         /* for the disk, when the daemon starts or ends */

extern char **environ; /* NOLINT(readability-redundant-declaration): macOS does not declare it */

struct muster_live_recorder {
    struct muster_recorder_options o;
    struct muster_segments *segments;
    struct muster_trace_writer *writer; /* null: the disk takes nothing now */
    uint64_t most;                      /* bytes, after which a new segment begins */
    bool worthless;                     /* the last one failed before it had more than its head */
    uint64_t number, cause, hash;       /* of this segment: the last record, the last input */
    struct muster_record lead;          /* of a leader: as the record `state` tells it */
    bool began;                         /* the process has had its START */
    bool reconfigured;                  /* the next input begins a segment */
    bool broken;                        /* an operator was told that nothing is recorded … */
    muster_time again;                  /* … and then a new segment is tried */
    muster_time last, clock;            /* of the last record; the clock of the last input */
    char *state;                        /* room for a state */
    size_t state_size;
};

static void write_electorate(struct muster_text *t, const struct muster_place *place)
{
    bool changes = muster_electorate_changes(place), more = false;
    muster_text_add(t, "\n  electorate: {generation: ");
    muster_text_add_u64(t, place->generation);
    muster_text_add(t, changes ? ", previous: [" : "");
    for (uint32_t i = 0; changes && i < place->voters; i++) {
        if (!muster_electorate_has(place, MUSTER_ELECTORATE_BEFORE, i))
            continue;
        muster_text_add(t, more ? ", " : "");
        muster_document_write_string(t, place->names[i]);
        more = true;
    }
    muster_text_add(t, changes ? "]}" : "}");
}

/* Name the variables whose values are in `params`: only its name may show that one is a secret. */
static void write_variables(struct muster_text *t, const struct muster_enhanced_config *c)
{
    const char *before = "env: {";
    for (char *const *one = environ; c && *one; one++) {
        const size_t size = strspn(*one, NAME_CHARS);
        const char *value = (*one)[size] == '=' && size > 0 ? *one + size + 1 : "";
        uint32_t i = 0;
        while (i < c->step_count && !strstr(c->step[i].params, value))
            i++;
        if (i == c->step_count || strlen(value) < VALUE_MIN || t->length > VARIABLES_MAX)
            continue;
        muster_text_add(t, before);
        muster_text_add_bytes(t, (struct muster_bytes){(const uint8_t *)*one, size});
        muster_text_add(t, ": ");
        muster_document_write_string(t, value);
        before = ", ";
    }
    muster_text_add(t, before[0] == ',' ? "}\n" : "");
}

/* Write a scenario with the members and the config, so that the trace can be replayed. */
static void write_scenario(struct muster_text *t, const struct muster_config *config,
                           const struct muster_place *place)
{
    muster_text_add(t, "version: 2\nname: recording\nduration: 1s\n");
    write_variables(t, config->enhanced);
    muster_text_add(t, "cluster:\n  process: muster\n  nodes: [");
    for (uint32_t i = 0; i < place->count; i++) {
        muster_text_add(t, i > 0 ? ", " : "");
        muster_document_write_string(t, place->names[i]);
    }
    muster_text_add(t, "]\n  voters: ");
    muster_text_add_u64(t, muster_electorate_size(place, MUSTER_ELECTORATE_NOW));
    if (muster_electorate_generation(place) > 1)
        write_electorate(t, place);
    muster_text_add(t, "\n  config: ");
    muster_core_config_write(config, t);
    muster_text_add(t, "\n");
}

/* ---- segments ---- */

static int write_bytes(void *cookie, struct muster_bytes bytes)
{
    return muster_segments_write(cookie, bytes);
}

static struct muster_trace_writer *open_writer(struct muster_live_recorder *r)
{
    const struct muster_config *config = r->o.config;
    const struct muster_place *place = r->o.place;
    const struct muster_trace_output output = {write_bytes, r->segments};
    const char *actions[MUSTER_ACTIONS_MAX];
    struct muster_sources sources = {0};
    char *scenario = malloc(TEXT_MAX);
    if (!scenario)
        return NULL;
    struct muster_text t = muster_text_in(scenario, TEXT_MAX);
    write_scenario(&t, config, place);
    muster_source_add(&sources, SOURCE, scenario, t.length);
    free(scenario);
    for (uint32_t i = 0; i < config->recovery.action_count; i++)
        actions[i] = config->recovery.action[i].name;
    const struct muster_trace_header header = {.scenario = SOURCE,
                                               .process = "muster",
                                               .members = place->names,
                                               .member_count = place->count,
                                               .voters = place->voters,
                                               .brief = true,
                                               .sources = &sources,
                                               .words = {.actions = actions,
                                                         .action_count =
                                                             config->recovery.action_count}};
    struct muster_trace_writer *w = muster_trace_writer_start(&output, &header);
    muster_sources_free(&sources);
    return w;
}

/* Write a record with the numbers of this segment. */
static void append(struct muster_live_recorder *r, const struct muster_record *record)
{
    struct muster_record own = *record;
    own.number = ++r->number;
    own.message = 0; /* inputs have none, so that the effects' tell nothing */
    if (record->kind < MUSTER_EVENT_EFFECT)
        r->cause = own.number;
    own.cause = record->cause > 0 ? r->cause : 0;
    r->hash = muster_record_hash(r->hash, &own);
    muster_trace_writer_append(r->writer, &own, r->o.place->names[r->o.place->index]);
}

/* The first record of a segment that begins in the middle: all that the process knows. */
static void append_state(struct muster_live_recorder *r, const struct muster_record *next)
{
    struct muster_text t = muster_text_in(r->state, r->state_size);
    r->o.state(r->o.cookie, &t);
    if (muster_text_is_cut(&t)) {
        free(r->state);
        r->state_size = t.length + t.length / 4 + 1;
        r->state = malloc(r->state_size);
        t = muster_text_in(r->state, r->state ? r->state_size : 0);
        r->state_size = t.size;
        r->o.state(r->o.cookie, &t);
    }
    struct muster_record state = r->lead;
    state.kind = MUSTER_EVENT_STATE;
    state.process = next->process;
    state.time = r->last;
    state.state.clock = r->clock;
    state.data = muster_text_written(&t);
    append(r, &state);
}

static void begin_segment(struct muster_live_recorder *r, const struct muster_record *next)
{
    muster_segments_begin(r->segments, !r->worthless);
    r->worthless = r->reconfigured = false;
    r->number = r->cause = 0;
    r->hash = MUSTER_HASH_START;
    r->writer = open_writer(r);
    if (!r->writer)
        return;
    if (next && r->began)
        append_state(r, next);
    /* From now on an idle disk has taken the head. settle() learns of an error. */
    (void)muster_trace_writer_flush(r->writer);
    /* A large config or state makes a segment longer, so that it has more than its head. */
    const uint64_t share = r->o.max_size / SEGMENTS, head = muster_trace_writer_size(r->writer);
    r->most = share < SEGMENT_SIZE_MAX ? share : SEGMENT_SIZE_MAX;
    r->most = r->most > 2 * head ? r->most : 2 * head;
    if (muster_segments_is_stream(r->o.path))
        r->most = UINT64_MAX;
}

static void end_segment(struct muster_live_recorder *r)
{
    const struct muster_trace_end end = {.verdict = "recorded",
                                         .hash = r->hash,
                                         .records = r->number};
    if (r->writer)
        (void)muster_trace_writer_close(r->writer, &end);
    r->writer = NULL;
}

/* ---- a disk that fails ---- */

static void give_up(struct muster_live_recorder *r, int error)
{
    char text[160];
    r->worthless = muster_trace_writer_size(r->writer) < r->most / 2;
    (void)muster_trace_writer_close(r->writer, NULL);
    r->writer = NULL;
    r->again = muster_time_add(r->last, PAUSE);
    if (r->broken)
        return;
    r->broken = true;
    snprintf(text, sizeof text, "%s; the member goes on, and so does the recording once it can",
             error == ENOBUFS ? "the disk is too slow" : strerror(error));
    r->o.say(r->o.cookie, MUSTER_LIVE_ERROR, "recording_failed", text);
}

/* Before an input is recorded: hand on all that belongs to the last one, and begin a new segment if
 * the last one is full, or has failed a while ago. */
static void settle(struct muster_live_recorder *r, const struct muster_record *next)
{
    bool idle; /* asked before the flush, which gives the disk new work */
    int error = muster_segments_error(r->segments, &idle);
    if (r->writer && !error)
        error = -muster_trace_writer_flush(r->writer);
    if (r->writer && error) {
        give_up(r, error);
    } else if (r->writer && r->reconfigured) {
        end_segment(r);
        begin_segment(r, next);
    } else if (r->writer && r->broken && idle) {
        r->broken = false;
        r->o.say(r->o.cookie, MUSTER_LIVE_INFO, "recording_resumed", "");
    } else if (r->writer && muster_trace_writer_size(r->writer) >= r->most) {
        end_segment(r);
        begin_segment(r, next);
    } else if (!r->writer && next->time >= r->again && (idle || error)) {
        begin_segment(r, next);
    }
}

/* ---- for the daemon ---- */

/* Errors that no other path would mend, and that may end by themselves. */
static bool may_end(int error)
{
    return error == ENOSPC || error == EDQUOT || error == EIO || error == ENOBUFS ||
           error == ENOMEM || error == EMFILE || error == ENFILE;
}

struct muster_live_recorder *muster_live_recorder_open(const struct muster_recorder_options *o,
                                                       char *text, size_t size)
{
    bool idle;
    struct muster_live_recorder *r = calloc(1, sizeof *r);
    if (r)
        r->segments = muster_segments_open(o->path, o->max_size);
    if (!r || !r->segments) {
        snprintf(text, size, "no memory for the recording '%s'", o->path);
        free(r);
        return NULL;
    }
    r->o = *o;
    begin_segment(r, NULL);
    (void)muster_segments_wait(r->segments, PATIENCE);
    const int error = muster_segments_error(r->segments, &idle);
    if (!error || may_end(error))
        return r;
    snprintf(text, size, "cannot make the recording '%s': %s", o->path, strerror(error));
    r->broken = true; /* the caller reports it */
    muster_live_recorder_close(r);
    return NULL;
}

void muster_live_recorder_reconfigure(struct muster_live_recorder *r,
                                      const struct muster_config *config)
{
    r->o.config = config;
    r->reconfigured = true;
}

static void follow_lead(struct muster_live_recorder *r, const struct muster_record *record)
{
    if (record->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_LOST)
        r->lead = (struct muster_record){0};
    else if (record->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED ||
             record->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEASE_EXTENDED)
        r->lead = (struct muster_record){.state = {record->leader_elected.epoch,
                                                   record->leader_elected.attempt,
                                                   record->leader_elected.until, 0}};
}

void muster_live_recorder_add(struct muster_live_recorder *r, const struct muster_record *record)
{
    if (record->kind < MUSTER_EVENT_EFFECT)
        settle(r, record);
    r->began = r->began || record->kind == MUSTER_IN_START;
    r->last = record->time;
    r->clock = record->kind < MUSTER_EVENT_EFFECT ? record->clock : r->clock;
    follow_lead(r, record);
    if (r->writer)
        append(r, record);
}

void muster_live_recorder_close(struct muster_live_recorder *r)
{
    bool idle;
    end_segment(r);
    const bool is_done = muster_segments_wait(r->segments, PATIENCE);
    const int error = muster_segments_error(r->segments, &idle);
    if (!r->broken && (error || !is_done))
        r->o.say(r->o.cookie, MUSTER_LIVE_ERROR, "recording_failed",
                 error && error != ENOBUFS ? strerror(error) : "the disk is too slow");
    muster_segments_close(r->segments, is_done ? PATIENCE : 0);
    free(r->state);
    free(r);
}
