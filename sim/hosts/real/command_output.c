/* SPDX-License-Identifier: Apache-2.0 */
/* See command_output.h. */
#include "sim/hosts/real/command_output.h"

#include "core/base/text.h"

#define BUILT_IN_PATTERNS 4
#define CAPTURES_MAX      128 /* more do not fit into a pattern */

struct service_pattern {
    regex_t compiled;
    uint16_t note;
};

static void add(struct service_matcher *m, const char *pattern, uint32_t note)
{
    if (!pattern)
        return;
    if (muster_service_pattern(&m->pattern[m->count].compiled, pattern) != 0)
        muster_memory_short(); /* the loader has compiled it, too */
    m->pattern[m->count++].note = (uint16_t)note;
}

void service_matcher_open(struct service_matcher *m, const struct muster_service_config *config,
                          const struct muster_process *process)
{
    const struct muster_doc *events = config->events;
    const size_t most = BUILT_IN_PATTERNS + (events ? events->children : 0);
    service_matcher_close(m);
    m->pattern = muster_memory_take(&m->memory, most * sizeof *m->pattern);
    m->term = config->leads.term;
    add(m, config->ready.output, MUSTER_SERVICE_READY);
    add(m, config->leads.until, MUSTER_NOTE_LEADER_LOST);
    add(m, config->leads.output, MUSTER_NOTE_LEADER_ELECTED);
    add(m, config->acts, MUSTER_SERVICE_JOB_DONE);
    for (const struct muster_doc *e = events ? events->first : NULL; e; e = e->next)
        for (uint32_t i = 0; process->note_names[i]; i++)
            if (strcmp(process->note_names[i], e->key) == 0 && !muster_doc_is_null(e))
                add(m, e->text, MUSTER_NOTE_CUSTOM + i);
}

void service_matcher_close(struct service_matcher *m)
{
    for (uint32_t i = 0; i < m->count; i++)
        regfree(&m->pattern[i].compiled);
    muster_memory_free(&m->memory);
    *m = (struct service_matcher){0};
}

struct muster_record service_leader_record(bool leads, uint64_t term)
{
    if (leads)
        return (struct muster_record){.kind = MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED,
                                      .leader_elected.epoch = term};
    return (struct muster_record){.kind = MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_LOST,
                                  .leader_lost = {.epoch = term, .reason = MUSTER_LOST_GAVE_UP}};
}

static struct muster_bytes captured(const char *line, regmatch_t group)
{
    if (group.rm_so < 0)
        return (struct muster_bytes){0};
    return (struct muster_bytes){(const uint8_t *)line + group.rm_so,
                                 (size_t)(group.rm_eo - group.rm_so)};
}

/* Tabs separate the groups, so a tab within one becomes a space. */
static struct muster_bytes join(const char *line, const regmatch_t *group, size_t count,
                                struct muster_memory *memory)
{
    uint8_t *text = muster_memory_take(memory, count * (strlen(line) + 1) + 1);
    size_t size = 0;
    for (size_t i = 0; i < count; i++) {
        const struct muster_bytes part = captured(line, group[i]);
        if (i > 0)
            text[size++] = '\t';
        for (size_t k = 0; k < part.size; k++)
            text[size++] = part.at[k] == '\t' ? ' ' : part.at[k];
    }
    return (struct muster_bytes){text, size};
}

static struct muster_record elected(const struct service_matcher *m, const char *line,
                                    const regmatch_t *group)
{
    uint64_t term = 0;
    if (m->term == 0 ||
        (muster_text_parse_u64(captured(line, group[m->term]), &term) == 0 && term > 0))
        return service_leader_record(true, term);
    return (struct muster_record){
        .kind = MUSTER_EVENT_NOTE + MUSTER_SERVICE_FAILED,
        .data = muster_text_bytes("the term that `leads` has captured is not a positive integer")};
}

void service_matcher_read(const struct service_matcher *m, const char *line,
                          void (*found)(void *cookie, const struct muster_record *r), void *cookie)
{
    struct muster_memory memory = {0};
    regmatch_t group[1 + CAPTURES_MAX];
    bool has_lost = false;
    for (uint32_t i = 0; i < m->count; i++) {
        const struct service_pattern *p = &m->pattern[i];
        struct muster_record r = {.kind = (uint16_t)(MUSTER_EVENT_NOTE + p->note)};
        if ((has_lost && p->note == MUSTER_NOTE_LEADER_ELECTED) ||
            regexec(&p->compiled, line, p->compiled.re_nsub + 2, group, 0) != 0)
            continue;
        has_lost |= p->note == MUSTER_NOTE_LEADER_LOST;
        if (p->note == MUSTER_NOTE_LEADER_LOST)
            r = service_leader_record(false, 0);
        else if (p->note == MUSTER_NOTE_LEADER_ELECTED)
            r = elected(m, line, group);
        else if (p->note == MUSTER_SERVICE_JOB_DONE)
            r.data = captured(line, group[1]);
        else
            r.data = join(line, group + 1, p->compiled.re_nsub, &memory);
        found(cookie, &r);
    }
    muster_memory_free(&memory);
}
