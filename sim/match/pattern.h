/* SPDX-License-Identifier: Apache-2.0 */
/* Regular expressions on UTF-8: POSIX extended syntax with the common Perl additions
 * (docs/reference/programs.md). The longest of the leftmost matches wins, as in POSIX,
 * unless the pattern has a lazy quantifier. A byte that is no UTF-8 is read as Latin-1. Positions
 * count bytes.
 *
 * Without backreferences, finding all matches of a line takes time linear in its length. regexec is
 * quadratic, regcomp can take gigabytes for a short pattern, PCRE2 picks other matches than POSIX
 * does, and neither tells whether more text could change a capture. */
#ifndef MUSTER_SIM_MATCH_PATTERN_H
#define MUSTER_SIM_MATCH_PATTERN_H

#include "config/yaml/memory.h"
#include "config/yaml/utf8.h"

#include <regex.h>

#define MUSTER_PATTERN_MAX 8192 /* bytes; this bounds the parser's recursion */

struct muster_pattern {
    size_t groups;     /* capture groups */
    regmatch_t *group; /* the last match, its groups, and one more; rm_so < 0: unset */
    bool needs_more;   /* a capture has reached the end of the line, and could go on */
    char error[160];

    /* Private: */
    struct muster_memory memory, line_memory;
    struct pattern_step *step;
    uint32_t steps, branches;
    uint32_t referenced; /* a bit for each group that a backreference names */
    bool is_lazy;
    bool is_bytewise; /* it names a byte above \x7f, so each byte is a character */
    const char *line;
    size_t size;
    uint8_t *visited; /* a bit for each position and branch */
    uint64_t *state;  /* instead, with backreferences: a hash set of visits; 0 is unused */
    size_t states, state_room;
    regoff_t *slot;   /* start and end of each group on the current path */
    struct pattern_job *job;
    size_t jobs, job_room;
};

/* False, with p->error and nothing to free, if the text is invalid. */
bool muster_pattern_compile(struct muster_pattern *p, const char *text);
void muster_pattern_free(struct muster_pattern *p);

/* Whether every match would need a line break, so that no single line has one. */
bool muster_pattern_spans_lines(struct muster_pattern *p);

/* Find the first match of a line, which must outlive the search. Sets p->group. */
bool muster_pattern_first(struct muster_pattern *p, const char *line);
/* After a match, find the next. An empty one ends the search. */
bool muster_pattern_next(struct muster_pattern *p);

/* ---- the compiled form, for pattern_compile.c and pattern_match.c ---- */

#define PATTERN_REFERENCE_MAX 9
#define PATTERN_ASCII_END     0x80

struct pattern_set {
    bool begins[UINT8_MAX + 1]; /* whether a member may begin with a byte; exact for ASCII */
    /* The other characters: */
    struct pattern_range {
        const struct pattern_range *next;
        uint32_t low, high;
    } const *ranges;
    bool negates, ignores_case;
};

/* Store the character at the front of a text, and return its bytes. */
static inline int pattern_decode(const struct muster_pattern *p, const char *text, uint32_t *ret)
{
    const uint32_t size = p->is_bytewise ? 0 : muster_utf8_decode(text, ret);
    if (size == 0)
        *ret = (uint8_t)*text;
    return size > 0 ? (int)size : 1;
}

struct pattern_step {
    enum pattern_operation {
        PATTERN_SET,    /* consume a character that is in `set` */
        PATTERN_BRANCH, /* go on at `next`, and afterwards at `other` */
        PATTERN_JUMP,
        PATTERN_SAVE,   /* store the position in slot `argument` */
        PATTERN_ASSERT, /* `argument` is one of ^ $ b B < > */
        PATTERN_AGAIN,  /* consume the text of the group that starts at slot `argument` */
        PATTERN_AGAIN_ANY_CASE,
        PATTERN_MATCH,
    } operation;
    int next, other;   /* relative, so that steps can be copied */
    uint32_t argument; /* of a branch: its number */
    bool is_captured;
    const struct pattern_set *set;
};

#endif
