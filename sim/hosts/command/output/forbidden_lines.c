/* SPDX-License-Identifier: Apache-2.0 */
/* See forbidden_lines.h. */
#include "sim/hosts/command/output/forbidden_lines.h"

#include "config/yaml/fields.h"
#include "sim/judge/expect/forbidden_events.h"
#include "sim/match/pattern.h"
#include "sim/supervisor/line_ends.h"
#include "sim/world/observe/goals.h"

#define OWNER_SIZE 64

struct foreign_pattern {
    struct foreign_pattern *next;
    struct muster_pattern compiled;
    const char *event;
    uint32_t group;
    bool has_matched;
};

/* The config's pattern for a note of the process, if `never` forbids that; else null. */
static const struct muster_doc *forbidden_pattern(const struct muster_scenario *s,
                                                  const struct muster_service_config *c,
                                                  uint32_t note)
{
    if (!muster_event_is_forbidden(s, (uint16_t)(MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM + note)))
        return NULL;
    return muster_field_value(c->events, s->process->note_names[note]);
}

static const char *name_group(const struct muster_scenario *s, uint32_t group,
                              char text[OWNER_SIZE])
{
    if (!s->groups[group].name)
        return "`cluster.nodes`";
    (void)snprintf(text, OWNER_SIZE, "group '%.48s'", s->groups[group].name);
    return text;
}

bool forbidden_lines_apply(const struct muster_scenario *s, const struct muster_service_config *c)
{
    for (uint32_t note = 0; s->process->note_names[note]; note++)
        if (forbidden_pattern(s, c, note))
            return true;
    return false;
}

static bool has_match(const char *pattern, FILE *in)
{
    struct muster_pattern compiled;
    struct muster_memory memory = {0};
    char *line = muster_memory_take(&memory, MUSTER_LINE_MAX + 1);
    size_t size = 0;
    bool found = false;
    if (!muster_pattern_compile(&compiled, pattern))
        muster_memory_short(); /* the loader has compiled it, too */
    for (int byte = '\n'; !found && byte != EOF && (byte = getc(in)) != 0;) {
        const bool is_text = byte != EOF && muster_line_keeps((char)byte);
        if (is_text)
            line[size++] = (char)byte;
        if (!is_text || size == MUSTER_LINE_MAX) {
            line[size] = 0;
            found = size > 0 && muster_pattern_first(&compiled, line);
            size = 0;
        }
    }
    muster_pattern_free(&compiled);
    muster_memory_free(&memory);
    return found;
}

const char *forbidden_lines_find(const struct muster_scenario *s,
                                 const struct muster_service_config *c, FILE *in)
{
    const off_t start = ftello(in);
    for (uint32_t note = 0; s->process->note_names[note]; note++) {
        const struct muster_doc *pattern = forbidden_pattern(s, c, note);
        if (pattern && fseeko(in, start, SEEK_SET) == 0 && has_match(pattern->text, in))
            return pattern->key;
    }
    return NULL;
}

static void note_silence(struct muster_world *w, const struct muster_service_config *c,
                         bool is_refuted)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    char owner[OWNER_SIZE];
    if (forbidden_lines_apply(s, c))
        muster_remark(w, is_refuted,
                      "%s printed nothing, so its patterns under `never` saw no line; they "
                      "read standard output and error, but no log file",
                      name_group(s, c->group, owner));
}

void forbidden_lines_expect(struct muster_world *w, const struct muster_service_config *config)
{
    note_silence(w, config, false);
}

static void add_foreign(struct forbidden_lines *f, const struct muster_service_config *other,
                        struct muster_memory *memory)
{
    const struct muster_scenario *s = muster_world_scenario(f->world);
    for (uint32_t note = 0; s->process->note_names[note]; note++) {
        const struct muster_doc *pattern = forbidden_pattern(s, other, note);
        if (!pattern || muster_field_value(f->config->events, pattern->key))
            continue;
        struct foreign_pattern *p = muster_memory_take(memory, sizeof *p);
        *p = (struct foreign_pattern){
            .next = f->foreign, .event = pattern->key, .group = other->group};
        if (!muster_pattern_compile(&p->compiled, pattern->text))
            muster_memory_short(); /* the loader has compiled it, too */
        f->foreign = p;
    }
}

void forbidden_lines_open(struct forbidden_lines *f, struct muster_world *w,
                          const struct muster_service_config *config, struct muster_memory *memory)
{
    const struct muster_service_config *other;
    *f = (struct forbidden_lines){.world = w, .config = config};
    for (uint32_t i = 0; (other = muster_service_config_at(muster_world_scenario(w), i)); i++)
        if (other->group != config->group)
            add_foreign(f, other, memory);
}

void forbidden_lines_close(struct forbidden_lines *f)
{
    for (struct foreign_pattern *p = f->foreign; p; p = p->next)
        muster_pattern_free(&p->compiled);
    *f = (struct forbidden_lines){0};
}

void forbidden_lines_read(struct forbidden_lines *f, const char *line)
{
    if (!f->world)
        return;
    const struct muster_scenario *s = muster_world_scenario(f->world);
    char owner[OWNER_SIZE], printer[OWNER_SIZE];
    if (!f->has_printed)
        note_silence(f->world, f->config, true);
    f->has_printed = true;
    for (struct foreign_pattern *p = f->foreign; p; p = p->next) {
        if (p->has_matched || !muster_pattern_first(&p->compiled, line))
            continue;
        p->has_matched = true;
        muster_remark(f->world, false,
                      "%s printed a line that matches `events.%s`, which is only forbidden for %s",
                      name_group(s, f->config->group, printer), p->event,
                      name_group(s, p->group, owner));
    }
}
