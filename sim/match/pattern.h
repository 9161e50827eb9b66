/* SPDX-License-Identifier: Apache-2.0 */
/* Regular expressions on bytes: POSIX extended syntax with the common Perl additions
 * (docs/reference/programs.md). The longest of the leftmost matches wins, as in POSIX,
 * unless the pattern has a lazy quantifier.
 *
 * Without backreferences, finding all matches of a line takes time linear in its length. regexec is
 * quadratic, regcomp can take gigabytes for a short pattern, PCRE2 picks other matches than POSIX
 * does, and neither tells whether more text could change a capture. */
#ifndef MUSTER_SIM_MATCH_PATTERN_H
#define MUSTER_SIM_MATCH_PATTERN_H

#include "config/yaml/memory.h"

#include <regex.h>

#define MUSTER_PATTERN_MAX 8192 /* bytes; this bounds the parser's recursion */

struct muster_pattern {
    size_t groups;     /* capture groups */
    regmatch_t *group; /* the last match, its groups, and one more; rm_so < 0: unset */
    bool needs_more;   /* a capture has reached the end of the line, and could go on */
    char error[128];

    /* Private: */
    struct muster_memory memory, line_memory;
    struct pattern_step *step;
    uint32_t steps, branches;
    uint32_t referenced; /* a bit for each group that a backreference names */
    bool is_lazy;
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

struct pattern_step {
    enum pattern_operation {
        PATTERN_BYTE,   /* consume a byte that is in `set` */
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
    const bool *set; /* by byte */
};

#endif
