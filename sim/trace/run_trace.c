/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the trace of a simulated run, with the header from its scenario and the last line from its
 * verdict. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "sim/trace/trace.h"

#include "sim/hosts.h"
#include "sim/scenario/stored/relocate.h"
#include "sim/secrets/redaction.h"
#include "sim/system.h"
#include "trace/host_machine.h"

#include <errno.h>

/* The settings of every config that members are started with. Returns their number. */
static uint32_t write_settings(const struct muster_scenario *s, struct muster_memory *m,
                               struct muster_trace_settings settings[1 + MUSTER_CONFIGS_MAX])
{
    const struct muster_system *system = muster_system_of(s);
    if (!system->write_config)
        return 0;
    char *room = muster_memory_take(m, MUSTER_CONFIG_TEXT_MAX);
    for (uint32_t i = 0; i < s->config_count; i++) {
        struct muster_text t = muster_text_in(room, MUSTER_CONFIG_TEXT_MAX);
        system->write_config(s->configs[i], &t);
        assert(!muster_text_is_cut(&t));
        char *text = muster_memory_copy(m, room, t.length);
        muster_redact_text(s->redaction, text);
        settings[i] = (struct muster_trace_settings){i > 0 ? s->config_names[i] : "",
                                                     {(const uint8_t *)text, t.length}};
    }
    return s->config_count;
}

static void name_actions(const struct muster_scenario *s, struct muster_memory *m,
                         struct muster_words *words)
{
    const struct muster_system *system = muster_system_of(s);
    if (!system->action_name)
        return;
    while (system->action_name(s->config, words->action_count))
        words->action_count++;
    const char **names = muster_memory_take(m, (words->action_count + 1) * sizeof *names);
    for (uint32_t i = 0; i < words->action_count; i++)
        names[i] = system->action_name(s->config, i);
    words->actions = names;
}

struct muster_trace_writer *muster_trace_create_as(const char *path,
                                                   const struct muster_scenario *s, uint64_t seed,
                                                   bool compact)
{
    struct muster_memory memory = {0};
    struct muster_trace_settings settings[1 + MUSTER_CONFIGS_MAX];
    struct muster_trace_header h = {.scenario = s->path,
                                    .seed = seed,
                                    .process = s->process->name,
                                    .members = s->names,
                                    .member_count = s->members,
                                    .voters = s->voters,
                                    .notes = s->process->note_names,
                                    .compact = compact,
                                    .sources = &s->sources,
                                    .settings = settings};
    struct muster_sources located = {0};
    bool has_secret = false;
    for (const struct muster_source *one = s->sources.first; one; one = one->next)
        has_secret |= one->is_secret;
    if (muster_host_of(s)->pin_paths || has_secret) {
        muster_locations_record(&located, &s->sources, path);
        h.sources = &located;
    }
    if (muster_host_of(s)->pin_paths) {
        char machine[MUSTER_MACHINE_SIZE];
        muster_machine_describe(machine);
        muster_source_add(&located, MUSTER_MACHINE_SOURCE, machine, strlen(machine));
    }
    h.settings_count = write_settings(s, &memory, settings);
    name_actions(s, &memory, &h.words);
    h.words.endpoints = muster_world_endpoints(s, &memory, &h.words.endpoint_count);
    struct muster_trace_writer *t = muster_trace_writer_open(path, &h);
    int error = errno;
    muster_sources_free(&located);
    muster_memory_free(&memory);
    errno = error;
    if (t)
        muster_trace_writer_limit(t, MUSTER_TRACE_BYTES_MAX);
    return t;
}

struct muster_trace_writer *muster_trace_create(const char *path, const struct muster_scenario *s,
                                                uint64_t seed)
{
    return muster_trace_create_as(path, s, seed, false);
}

struct muster_trace_writer *muster_trace_rewrite(const struct muster_trace *t,
                                                 const struct muster_trace_output *output,
                                                 bool compact)
{
    struct muster_trace_settings settings[1 + MUSTER_CONFIGS_MAX];
    struct muster_sources sources = {0};
    for (const struct muster_source *s = t->sources.first; s; s = s->next)
        muster_source_record(&sources, s);
    struct muster_trace_header h = {.version = t->version,
                                    .scenario = t->scenario,
                                    .seed = t->seed,
                                    .process = t->process,
                                    .members = t->names,
                                    .member_count = t->members,
                                    .voters = t->voters,
                                    .notes = t->notes,
                                    .compact = compact,
                                    .sources = &sources,
                                    .words = {.actions = t->actions,
                                              .action_count = t->action_count,
                                              .endpoints = t->endpoints,
                                              .endpoint_count = t->endpoint_count},
                                    .settings = settings};
    for (const struct muster_source *s = t->settings.first;
         s && h.settings_count <= MUSTER_CONFIGS_MAX; s = s->next)
        settings[h.settings_count++] =
            (struct muster_trace_settings){s->path, {(const uint8_t *)s->text, s->size}};
    struct muster_trace_writer *w = muster_trace_writer_start(output, &h);
    muster_sources_free(&sources);
    return w;
}

void muster_trace_append(struct muster_trace_writer *w, const struct muster_trace *t, size_t first,
                         size_t end)
{
    for (size_t i = first; i < end; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        muster_trace_writer_append(w, r, r->process == MUSTER_NOBODY ? NULL : t->names[r->process]);
    }
}

int muster_trace_close_like(struct muster_trace_writer *w, const struct muster_trace *t)
{
    const struct muster_trace_end last_line = {.verdict = t->verdict,
                                               .hash = t->hash,
                                               .records = t->count,
                                               .property = t->property,
                                               .text = t->text,
                                               .evidence = t->evidence,
                                               .failed_at = t->failed_at,
                                               .failed_record = t->property ? t->failed_record : 0};
    return muster_trace_writer_close(w, t->complete ? &last_line : NULL);
}

void muster_trace_record_whole(void *writer, const struct muster_world *w,
                               const struct muster_record *r)
{
    const char *name = r->process == MUSTER_NOBODY ? NULL : muster_world_name(w, r->process);
    muster_trace_writer_append(writer, r, name);
}

void muster_trace_record(void *writer, const struct muster_world *w, const struct muster_record *r)
{
    const struct muster_redaction *redaction = w ? muster_world_scenario(w)->redaction : NULL;
    if (!redaction) {
        muster_trace_record_whole(writer, w, r);
        return;
    }
    struct muster_memory m = {0};
    struct muster_redacted_streams *streams = muster_trace_writer_state(writer, sizeof *streams);
    const struct muster_record shown = muster_redact_record(redaction, streams, r, &m);
    muster_trace_record_whole(writer, w, &shown);
    muster_memory_free(&m);
}

static const char *verdict_word(const struct muster_verdict *v)
{
    if (v->expected_failure)
        return "expected_failure";
    switch (v->code) {
    case MUSTER_RUN_PASSED:
        return "passed";
    case MUSTER_RUN_SAFETY:
        return "violated";
    case MUSTER_RUN_UNMET:
        return "unmet";
    case MUSTER_RUN_INTERNAL:
        break;
    }
    return "internal";
}

int muster_trace_close(struct muster_trace_writer *t, const struct muster_verdict *v)
{
    struct muster_trace_end end = {.verdict = verdict_word(v),
                                   .hash = v->hash,
                                   .records = v->records,
                                   .property = v->property,
                                   .text = v->text,
                                   .failed_at = v->failed_at,
                                   .failed_record = v->failed_record,
                                   .evidence = v->evidence};
    return muster_trace_writer_close(t, &end);
}
