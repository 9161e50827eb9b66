/* SPDX-License-Identifier: Apache-2.0 */
/* A work item as one line of text, the same in the store and in the journal.
 *
 *   <state> <number> <epoch> <life> <assignee> <grant> <result>;<intent> <submitter> <y|n> <id>
 *   <action> [<params>]
 *
 * The part before the semicolon changes, the part behind it never does. Numbers, epochs and grants
 * are decimal, lives and intents hexadecimal; the assignee is "-" while there is none.
 */
#ifndef MUSTER_CORE_WORK_WORK_RECORD_H
#define MUSTER_CORE_WORK_WORK_RECORD_H

#include "core/base/effect_ids.h"
#include "core/base/text.h"
#include "core/config.h"
#include "core/port.h"

#define MUSTER_WORK_PARAMS_MAX 255 /* bytes, without the final 0 */
#define MUSTER_WORK_RECORD_MAX 544 /* bytes of a record, with the final 0 */
#define MUSTER_WORK_HEAD_MAX   160 /* of its changing part with the intent */

/* If two records have the same number, the one with the later state is newer. */
enum muster_work_state {
    MUSTER_WORK_OFFERED,  /* no member has it */
    MUSTER_WORK_ASSIGNED, /* the leader has named a member; it must not run yet */
    MUSTER_WORK_RUNNING,  /* the submitter's journal has the assignment: it may run */
    MUSTER_WORK_DONE,     /* it has a result, which may be UNKNOWN for good */
};

struct muster_work_record {
    enum muster_work_state state;
    uint64_t number; /* raised by each offer and assignment; a target refuses lower ones */
    uint64_t epoch;  /* of the leader that assigned it; 0 while OFFERED */
    uint64_t life;   /* lower half of the assignee's incarnation; 0 while OFFERED */
    uint64_t grant;  /* RUNNING: the version of the submitter's journal that has it; rises.
                      * ASSIGNED: at least `number` once the assignee has confirmed. The
                      * submitter's next grant is above any that an assignee writes here. */
    uint64_t intent; /* drawn by the submitter, one for all attempts */
    enum muster_result result; /* DONE: SUCCESS … UNKNOWN */
    bool idempotent;
    char assignee[MUSTER_NODE_NAME_MAX + 1]; /* OFFERED: empty, or it has handed it back */
    char submitter[MUSTER_NODE_NAME_MAX + 1];
    char id[MUSTER_NAME_MAX + 1];
    char action[MUSTER_NAME_MAX + 1];
    char params[MUSTER_WORK_PARAMS_MAX + 1]; /* last, for muster_work_record_copy */
};

/* Errors: MUSTER_E_INVALID for anything but exactly such a line; then *r must not be used. */
int muster_work_record_parse(struct muster_work_record *r, struct muster_bytes text);
/* The two steps of that, for a text that has a 0 behind it. Each leaves the other's fields alone.
 * The first returns the size of the changing part with its semicolon; 0: it is malformed. The
 * second reads the text behind the semicolon. Errors: MUSTER_E_INVALID. */
size_t muster_work_record_parse_changing(struct muster_work_record *r, struct muster_bytes text);
int muster_work_record_parse_fixed(struct muster_work_record *r, struct muster_bytes text);

void muster_work_record_write(const struct muster_work_record *r, struct muster_text *t);
/* The beginning of the line, up to the blank behind the intent: the part that a script compares and
 * replaces. */
void muster_work_record_head(const struct muster_work_record *r, struct muster_text *t);

/* Copy a record without the unused room for parameters, which is more than half of it. */
static inline void muster_work_record_copy(struct muster_work_record *to,
                                           const struct muster_work_record *from)
{
    memcpy(to, from, offsetof(struct muster_work_record, params) + strlen(from->params) + 1);
}

/* Whether a is older than b; both have the same intent. */
static inline bool muster_work_record_older(const struct muster_work_record *a,
                                            const struct muster_work_record *b)
{
    return a->number != b->number ? a->number < b->number : a->state < b->state;
}

/* Read a submission: the tokens id=ID action=NAME [idempotent=yes|no] in any order, then the
 * parameters as they are. Fills id, action, idempotent and params of a zeroed record. Errors:
 * MUSTER_E_INVALID when a token is missing, doubled or malformed, or the parameters are too long or
 * have control characters. */
int muster_work_record_submit(struct muster_work_record *r, struct muster_bytes text);

#endif
