/* SPDX-License-Identifier: Apache-2.0 */
/* Matches by backtracking, but takes each branch at most once per position. A second visit could
 * only find what the first one did, even from a later start or in the search for the next match.
 * With backreferences, that holds only while the groups that they name are the same. */
#include "sim/match/pattern.h"

#include "sim/match/letter_case.h"
#include "trace/inline_xxhash.h"

#include <assert.h>
#include <string.h>

/* A path to try later, or, if `step` is negative, the value to restore in slot ~step. */
struct pattern_job {
    int step;
    regoff_t at;
};

static void push(struct muster_pattern *p, int step, regoff_t at)
{
    if (p->jobs == p->job_room) {
        p->job_room = 2 * p->job_room + 64;
        struct pattern_job *larger = muster_memory_take(&p->memory, p->job_room * sizeof *larger);
        p->job = p->jobs > 0 ? memcpy(larger, p->job, p->jobs * sizeof *larger) : larger;
    }
    p->job[p->jobs++] = (struct pattern_job){step, at};
}

static size_t row_size(const struct muster_pattern *p)
{
    return (p->branches + 7) / 8;
}

/* False if the set has this hash already. */
static bool add_state(struct muster_pattern *p, uint64_t hash)
{
    if (p->states == p->state_room / 2) {
        const uint64_t *old = p->state;
        const size_t old_room = p->state_room;
        p->state_room = old_room > 0 ? 4 * old_room : 64;
        p->state = muster_memory_take(&p->line_memory, p->state_room * sizeof *p->state);
        p->states = 0;
        for (size_t i = 0; i < old_room; i++)
            if (old[i])
                (void)add_state(p, old[i]);
    }
    size_t i = (size_t)(hash >> 1) & (p->state_room - 1);
    for (; p->state[i]; i = (i + 1) & (p->state_room - 1))
        if (p->state[i] == hash)
            return false;
    p->state[i] = hash;
    p->states++;
    return true;
}

static bool visit_with_groups(struct muster_pattern *p, uint32_t branch, regoff_t at)
{
    regoff_t state[2 + 2 * PATTERN_REFERENCE_MAX] = {(regoff_t)branch, at};
    size_t size = 2;
    for (size_t slot = 2; p->referenced >> slot / 2; slot++)
        if (p->referenced >> slot / 2 & 1)
            state[size++] = p->slot[slot];
    return add_state(p, XXH3_64bits(state, size * sizeof *state) | 1);
}

/* False if the branch was taken here before. */
static bool visit(struct muster_pattern *p, uint32_t branch, regoff_t at)
{
    if (p->referenced)
        return visit_with_groups(p, branch, at);
    if (!p->visited)
        p->visited = muster_memory_take(&p->line_memory, (p->size + 1) * row_size(p));
    uint8_t *byte = &p->visited[(size_t)at * row_size(p) + branch / 8];
    const uint8_t before = *byte;
    *byte |= (uint8_t)(1U << branch % 8);
    return *byte != before;
}

static bool is_word(char c)
{
    return c == '_' || (c >= '0' && c <= '9') || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z');
}

static bool holds(uint32_t assertion, const char *line, regoff_t at)
{
    const bool before = at > 0 && is_word(line[at - 1]), after = is_word(line[at]);
    switch (assertion) {
    case '^':
        return at == 0;
    case '$':
        return !line[at];
    case '<':
        return !before && after;
    case '>':
        return before && !after;
    default:
        return (before != after) == (assertion == 'b');
    }
}

static bool is_within(const struct muster_pattern *p, uint32_t c, uint32_t low, uint32_t high,
                      bool ignores_case)
{
    return (c >= low && c <= high) ||
           (ignores_case && !(p->is_bytewise && c >= PATTERN_ASCII_END) &&
            muster_any_case_is_within(c, low, high));
}

/* The bytes of the member of a set that is at the front of a text; 0 if none is. */
static int member_size(const struct muster_pattern *p, const struct pattern_set *set,
                       const char *text)
{
    const uint8_t byte = (uint8_t)*text;
    if (byte < PATTERN_ASCII_END || !set->begins[byte])
        return byte != 0 && set->begins[byte];
    uint32_t c;
    const int size = pattern_decode(p, text, &c);
    const struct pattern_range *r = set->ranges;
    while (r && !is_within(p, c, r->low, r->high, set->ignores_case))
        r = r->next;
    return (r != NULL) != set->negates ? size : 0;
}

/* Move `at` past the text of a backreference. False if it is not there, or its group is unset. */
static bool take_again(struct muster_pattern *p, const struct pattern_step *s, regoff_t *at)
{
    const regoff_t *group = &p->slot[s->argument];
    for (regoff_t i = group[0]; i < group[1];) {
        uint32_t wanted, c;
        p->needs_more |= !p->line[*at] && s->is_captured;
        i += pattern_decode(p, p->line + i, &wanted);
        *at += pattern_decode(p, p->line + *at, &c);
        if (!is_within(p, c, wanted, wanted, s->operation == PATTERN_AGAIN_ANY_CASE))
            return false;
    }
    return group[1] >= 0;
}

/* Follow one path, and leave its alternatives as jobs. Returns whether it matches. */
static bool follow(struct muster_pattern *p, const struct pattern_step *s, regoff_t at)
{
    for (;; s += s->next) {
        switch (s->operation) {
        case PATTERN_SET:
            p->needs_more |= !p->line[at] && s->is_captured;
            const int size = member_size(p, s->set, p->line + at);
            if (size == 0)
                return false;
            at += size;
            break;
        case PATTERN_BRANCH:
            if (!visit(p, s->argument, at))
                return false;
            push(p, (int)(s - p->step) + s->other, at);
            break;
        case PATTERN_JUMP:
            break;
        case PATTERN_SAVE:
            push(p, ~(int)s->argument, p->slot[s->argument]);
            p->slot[s->argument] = at;
            break;
        case PATTERN_ASSERT:
            p->needs_more |= !p->line[at] && p->groups > 0;
            if (!holds(s->argument, p->line, at))
                return false;
            break;
        case PATTERN_AGAIN:
        case PATTERN_AGAIN_ANY_CASE:
            if (!take_again(p, s, &at))
                return false;
            break;
        case PATTERN_MATCH:
            p->slot[1] = at;
            return true;
        }
    }
}

static bool match_at(struct muster_pattern *p, regoff_t start)
{
    bool found = false;
    p->slot[0] = start;
    p->jobs = 0;
    if (p->referenced) { /* later starts rarely meet the same groups */
        muster_memory_free(&p->line_memory);
        p->states = p->state_room = 0;
    }
    for (push(p, 0, start); p->jobs > 0 && !(found && p->is_lazy);) {
        const struct pattern_job job = p->job[--p->jobs];
        if (job.step < 0) {
            p->slot[~job.step] = job.at;
        } else if (follow(p, &p->step[job.step], job.at) &&
                   (!found || p->slot[1] > p->group[0].rm_eo)) {
            found = true;
            for (size_t i = 0; i < p->groups + 2; i++)
                p->group[i] = (regmatch_t){.rm_so = p->slot[2 * i], .rm_eo = p->slot[2 * i + 1]};
        }
    }
    return found;
}

static bool search(struct muster_pattern *p, regoff_t from)
{
    assert(from >= 0 && (size_t)from <= p->size);
    const struct pattern_step *step = p->step;
    while (step->operation == PATTERN_ASSERT && p->groups == 0)
        step++;
    const struct pattern_set *first = step->set; /* a match begins with a member; may be null */
    for (size_t i = 0; i < 2 * (p->groups + 2); i++)
        p->slot[i] = -1;
    if (p->visited) /* branches here led to the previous match; all later ones lead nowhere */
        memset(p->visited + (size_t)from * row_size(p), 0, row_size(p));
    for (regoff_t at = from; (size_t)at <= p->size;) {
        uint32_t c = (uint8_t)p->line[at];
        if ((!first || first->begins[c]) && match_at(p, at))
            return true;
        at += c < PATTERN_ASCII_END ? 1 : pattern_decode(p, p->line + at, &c);
    }
    return false;
}

bool muster_pattern_first(struct muster_pattern *p, const char *line)
{
    muster_memory_free(&p->line_memory);
    p->visited = NULL;
    p->line = line;
    p->size = strlen(line);
    p->needs_more = false;
    return search(p, 0);
}

bool muster_pattern_next(struct muster_pattern *p)
{
    return search(p, p->group[0].rm_eo) && p->group[0].rm_so < p->group[0].rm_eo;
}
