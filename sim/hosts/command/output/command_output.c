/* SPDX-License-Identifier: Apache-2.0 */
/* See command_output.h. */
#include "sim/hosts/command/output/command_output.h"

#include "core/base/text.h"
#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/command/output/crash_identity.h"
#include "sim/judge/allowed.h"
#include "sim/match/pattern.h"
#include "sim/supervisor/line_ends.h"
#include "sim/world/limit_reached.h"
#include "sim/world/observe/goals.h"
#include "sim/world/world_inside.h"

#include <signal.h>
#include <sys/wait.h>

#define BUILT_IN_PATTERNS 4
#define ABORT_DELAY_MAX   MUSTER_SECOND
#define STUCK_AFTER       MUSTER_SECOND
#define BUFFER_UNIT       1024 /* divides the size of every common output buffer */

#define PREMATURE   "a pattern matched half a line, but not the whole line; print lines at once"
#define UNNAMED_JOB "the first group of `acts` captured nothing; such jobs are not compared"

struct service_pattern {
    struct muster_pattern compiled; /* with its next match in the current line */
    uint16_t note;
    bool uses_captures;
    const char *line; /* the form of that line which it matches */
    regmatch_t place; /* of the match, without color codes; rm_so < 0: none is left */
    uint32_t known;   /* matches in that line that were reported while it was unfinished */
};

struct scanned_line {
    const char *raw, *plain; /* with and without color codes */
    regoff_t *to_plain;      /* by offset in `raw`; null: they are the same */
    bool is_unfinished, withholds;
};

static void add(struct service_matcher *m, const char *pattern, uint32_t note)
{
    if (!pattern)
        return;
    if (!muster_pattern_compile(&m->pattern[m->count].compiled, pattern))
        muster_memory_short(); /* the loader has compiled it, too */
    struct service_pattern *p = &m->pattern[m->count++];
    p->note = (uint16_t)note;
    p->uses_captures = note == MUSTER_SERVICE_JOB_DONE || note >= MUSTER_SERVICE_EVENT ||
                       (note == MUSTER_NOTE_LEADER_ELECTED && m->term > 0);
}

static void open_abort_notices(struct service_matcher *m, struct muster_world *w, uint32_t node)
{
    const struct muster_scenario *s = w->scenario;
    const struct muster_evidence *e =
        EVIDENCE(EXITED, .detail = "aborted", .node = muster_world_name(w, node));
    m->abort_notice =
        muster_memory_take(&m->memory, (s->allow_count + 1) * sizeof *m->abort_notice);
    for (uint32_t i = 0; i < s->allow_count; i++) {
        if (!allow_may_cover(s, &s->allow[i], e))
            continue;
        if (!s->allow[i].about)
            m->abort_allowed_until = MUSTER_NEVER;
        else if (!muster_pattern_compile(&m->abort_notice[m->abort_notices++], s->allow[i].about))
            muster_memory_short();
    }
}

static bool announces_abort(const struct service_matcher *m, const char *line)
{
    for (uint32_t i = 0; i < m->abort_notices; i++)
        if (muster_pattern_first(&m->abort_notice[i], line))
            return true;
    return false;
}

void service_matcher_open(struct service_matcher *m, const struct muster_service_config *config,
                          struct muster_world *w, uint32_t node)
{
    const struct muster_process *process = w->scenario->process;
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
    forbidden_lines_open(&m->forbidden, w, config, &m->memory);
    open_abort_notices(m, w, node);
}

void service_matcher_close(struct service_matcher *m)
{
    for (uint32_t i = 0; i < m->count; i++)
        muster_pattern_free(&m->pattern[i].compiled);
    forbidden_lines_close(&m->forbidden);
    for (uint32_t i = 0; i < m->abort_notices; i++)
        muster_pattern_free(&m->abort_notice[i]);
    for (size_t i = 0; i < SERVICE_UNFINISHED_MAX; i++)
        muster_memory_free(&m->stream[i].memory);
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
    size_t size = 0, room = 1;
    for (size_t i = 0; i < count; i++)
        room += captured(line, group[i]).size + 1;
    uint8_t *text = muster_memory_take(memory, room);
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
    if (m->term == 0 || muster_text_parse_u64(captured(line, group[m->term]), &term) == 0)
        return service_leader_record(true, term);
    return (struct muster_record){
        .kind = MUSTER_EVENT_NOTE + MUSTER_SERVICE_FAILED,
        .data = muster_text_bytes("the term that `leads` has captured is not a whole number")};
}

static struct muster_record record_of(const struct service_matcher *m,
                                      const struct service_pattern *p, struct muster_memory *memory)
{
    const regmatch_t *group = p->compiled.group;
    if (p->note == MUSTER_NOTE_LEADER_LOST)
        return service_leader_record(false, 0);
    if (p->note == MUSTER_NOTE_LEADER_ELECTED)
        return elected(m, p->line, group);
    return (struct muster_record){.kind = (uint16_t)(MUSTER_EVENT_NOTE + p->note),
                                  .data =
                                      p->note == MUSTER_SERVICE_JOB_DONE
                                          ? captured(p->line, group[1])
                                          : join(p->line, group + 1, p->compiled.groups, memory)};
}

/* ---- color codes ---- */

static void remove_escapes(struct scanned_line *line, struct muster_memory *memory)
{
    const size_t size = strlen(line->raw);
    char *plain = muster_memory_take(memory, size + 1);
    const char *visible = line->raw;
    regoff_t used = 0;
    line->to_plain = muster_memory_take(memory, (size + 1) * sizeof *line->to_plain);
    for (const char *at = line->raw; at <= line->raw + size; at++) {
        line->to_plain[at - line->raw] = used;
        if (*at == SERVICE_ESCAPE)
            visible = service_skip_escape(at);
        else if (at >= visible)
            plain[used++] = *at;
    }
    line->plain = plain;
}

/* ---- the matches of a line ---- */

static bool has_match(const struct service_pattern *p)
{
    return p->place.rm_so >= 0;
}

/* A pattern may be written for the color codes, so it gets them if it finds nothing without. */
static bool find_first(struct service_pattern *p, const struct scanned_line *line)
{
    p->line = line->plain;
    if (muster_pattern_first(&p->compiled, p->line))
        return true;
    p->line = line->raw;
    return line->to_plain && muster_pattern_first(&p->compiled, p->line);
}

static void search(struct service_pattern *p, struct scanned_line *line, bool is_first)
{
    p->place.rm_so = -1;
    if (!(is_first ? find_first(p, line) : muster_pattern_next(&p->compiled)))
        return;
    const regmatch_t match = p->compiled.group[0];
    if (line->is_unfinished && p->uses_captures && p->compiled.needs_more)
        line->withholds = true;
    else if (!line->to_plain || p->line == line->plain)
        p->place = match;
    else
        p->place = (regmatch_t){line->to_plain[match.rm_so], line->to_plain[match.rm_eo]};
}

static bool is_part_of(regmatch_t a, regmatch_t b)
{
    return a.rm_so >= b.rm_so && a.rm_eo <= b.rm_eo && a.rm_eo - a.rm_so < b.rm_eo - b.rm_so;
}

/* "no longer leader" overrides "leader" within it. Returns whether both patterns still match. */
static bool resolve_leads(struct service_matcher *m, struct scanned_line *line)
{
    struct service_pattern *output = NULL, *until = NULL;
    for (struct service_pattern *p = m->pattern; p < m->pattern + m->count; p++) {
        output = p->note == MUSTER_NOTE_LEADER_ELECTED ? p : output;
        until = p->note == MUSTER_NOTE_LEADER_LOST ? p : until;
    }
    while (output && until && has_match(output) && has_match(until)) {
        if (is_part_of(output->place, until->place))
            search(output, line, false);
        else if (is_part_of(until->place, output->place))
            search(until, line, false);
        else
            return true;
    }
    return false;
}

/* found: null only counts the matches, as known. */
static void report_matches(struct service_matcher *m, struct scanned_line *line,
                           service_found found, void *cookie)
{
    for (uint32_t i = 0; i < m->count; i++)
        search(&m->pattern[i], line, true);
    for (;;) {
        struct service_pattern *next = NULL;
        m->is_ambiguous |= resolve_leads(m, line);
        for (struct service_pattern *p = m->pattern; p < m->pattern + m->count; p++)
            if (has_match(p) && (!next || p->place.rm_so < next->place.rm_so))
                next = p;
        if (!next)
            return;
        if (!found) {
            next->known++;
        } else if (next->known > 0) {
            next->known--;
        } else {
            struct muster_memory memory = {0};
            const struct muster_record r = record_of(m, next, &memory);
            if (next->note == MUSTER_SERVICE_JOB_DONE && next->compiled.groups > 0 && !r.data.size)
                m->warning = UNNAMED_JOB;
            found(cookie, &r);
            muster_memory_free(&memory);
        }
        search(next, line, false);
    }
}

/* Returns whether a match is withheld. */
static bool scan(struct service_matcher *m, const char *text, bool is_unfinished,
                 service_found found, void *cookie)
{
    struct muster_memory memory = {0};
    struct scanned_line line = {.raw = text, .plain = text, .is_unfinished = is_unfinished};
    if (strchr(text, SERVICE_ESCAPE))
        remove_escapes(&line, &memory);
    forbidden_lines_read(&m->forbidden, line.plain);
    report_matches(m, &line, found, cookie);
    muster_memory_free(&memory);
    return line.withholds;
}

void service_matcher_read(struct service_matcher *m, struct service_line line, service_found found,
                          void *cookie)
{
    assert(line.stream < SERVICE_UNFINISHED_MAX);
    struct service_stream *s = &m->stream[line.stream];
    const size_t size = strlen(line.text);
    m->warning = NULL;
    if (size > MUSTER_LINE_MAX && m->count > 0 &&
        m->pattern[m->count - 1].note != MUSTER_SERVICE_READY)
        muster_limit_reached(m->forbidden.world,
                             "patterns cannot judge a line of more than %d MiB, such as '%.40s…'; "
                             "print shorter lines, or write that output to a file",
                             MUSTER_LINE_MAX >> 20, line.text);
    for (uint32_t i = 0; i < m->count; i++)
        m->pattern[i].known = 0;
    if (s->unfinished && strncmp(line.text, s->unfinished, strlen(s->unfinished)) == 0)
        (void)scan(m, s->unfinished, true, NULL, NULL);
    s->withholds = scan(m, line.text, line.is_unfinished, found, cookie);
    for (uint32_t i = 0; i < m->count && !s->withholds; i++)
        if (m->pattern[i].known > 0)
            m->warning = PREMATURE;
    if (line.stream > 0 && size > 0) {
        const size_t kept = size < sizeof m->last_line ? size : sizeof m->last_line - 1;
        *(char *)mempcpy(m->last_line, line.text, kept) = 0;
        m->last_line_at = line.time;
    }
    if (line.stream > 0 && announces_abort(m, line.text))
        m->abort_allowed_until =
            muster_time_max(m->abort_allowed_until, line.time + ABORT_DELAY_MAX);
    s->since = line.time;
    s->finished += line.is_unfinished ? 0 : size + 1;
    muster_memory_free(&s->memory);
    s->unfinished = line.is_unfinished ? muster_memory_copy(&s->memory, line.text, size) : NULL;
}

/* How long the faults so far can have held up a program. */
static muster_dur longest_delay(const struct muster_world *w)
{
    muster_dur sum = 0;
    for (uint32_t i = 0; i < w->scenario->entry_count; i++) {
        const struct muster_entry *e = &w->scenario->timeline[i];
        const bool is_open =
            e->verb == MUSTER_DO_STALL || (e->verb == MUSTER_DO_PAUSE && !e->lasts);
        if (w->entry[i].fired)
            sum = muster_time_add(sum, is_open ? MUSTER_NEVER : e->lasts * w->entry[i].rounds);
    }
    return sum;
}

/* Whether the time for an announced abort lasts. A fault may have delayed the program. */
static bool is_before(const struct muster_world *w, muster_time until)
{
    const muster_time delayed = muster_time_min(muster_time_add(until, longest_delay(w)),
                                                muster_world_calm_since(w) + ABORT_DELAY_MAX);
    return until > 0 && muster_world_now(w) < muster_time_max(until, delayed);
}

int service_matcher_status(const struct service_matcher *m, int status,
                           const struct service_crash *crash, const struct muster_world *w)
{
    const bool has_aborted = WIFSIGNALED(status) ? WTERMSIG(status) == SIGABRT
                                                 : WEXITSTATUS(status) == 128 + SIGABRT;
    const bool is_allowed = crash->is_assertion && m->abort_allowed_until != MUSTER_NEVER
                                ? announces_abort(m, crash->identity)
                                : is_before(w, m->abort_allowed_until);
    return has_aborted && is_allowed ? 1 << 8 : status;
}

const char *service_matcher_abort_notice(const struct service_matcher *m,
                                         const struct service_crash *crash,
                                         const struct muster_world *w)
{
    return crash->is_assertion                               ? crash->identity
           : is_before(w, m->last_line_at + ABORT_DELAY_MAX) ? m->last_line
                                                             : "";
}

static bool is_stuck(const struct service_stream *s, muster_time now)
{
    return s->withholds && now >= s->since + STUCK_AFTER;
}

bool service_matcher_is_stuck(const struct service_matcher *m, muster_time now)
{
    for (uint32_t i = 0; i < SERVICE_UNFINISHED_MAX; i++)
        if (is_stuck(&m->stream[i], now))
            return true;
    return false;
}

void service_matcher_flush(struct service_matcher *m, muster_time now, service_found found,
                           void *cookie)
{
    for (uint32_t i = 0; i < SERVICE_UNFINISHED_MAX; i++) {
        const struct service_stream *s = &m->stream[i];
        if (is_stuck(s, now) && (s->finished + strlen(s->unfinished)) % BUFFER_UNIT != 0)
            service_matcher_read(m, (struct service_line){s->unfinished, i, false, now}, found,
                                 cookie);
    }
}
