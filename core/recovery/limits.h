/* SPDX-License-Identifier: Apache-2.0 */
/* Limits: at most so many actions an hour, and so many entries into safe mode a day, in sliding
 * windows. The rule that asks for them is check_limits in rules.c.
 *
 * An action that is counted at t is in its window from t until before t + window. A window with
 * `max` actions is full, and has room again when the oldest of the newest `max` leaves it. With max
 * 0 it is always full. Time is the lease clock. A member that has lost its memory takes a window
 * for fuller than it is, never for emptier (R16).
 *
 * The ledger has the age of each action, because the next leader has another clock:
 *   actions <count> <age> … safe_mode <count> <age> …
 * in decimal, ages in ms, rounded down, youngest first: "actions 2 0 1500 safe_mode 1 1500".
 */
#ifndef MUSTER_CORE_RECOVERY_LIMITS_H
#define MUSTER_CORE_RECOVERY_LIMITS_H

#include "core/base/text.h"
#include "core/types.h"

#define MUSTER_LIMIT_MAX       64   /* the greatest limit; what is older is forgotten */
#define MUSTER_LIMITS_TEXT_MAX 1152 /* bytes of an export with the final 0; about 150 by default */

enum muster_limit {
    MUSTER_LIMIT_ACTIONS,   /* window: 1 h */
    MUSTER_LIMIT_SAFE_MODE, /* window: 24 h */
    MUSTER_LIMIT_COUNT,
    MUSTER_LIMIT_NONE = MUSTER_LIMIT_COUNT, /* in an answer: no limit stops the action */
};

struct muster_limits_config {
    uint32_t max_actions_per_hour;          /* 10; 0..MUSTER_LIMIT_MAX */
    uint32_t max_safe_mode_entries_per_day; /* 5; 0..MUSTER_LIMIT_MAX */
};

struct muster_limit_answer {
    enum muster_limit limit; /* the one that stops it, or NONE */
    muster_time until;       /* stopped by it until then; 0: no time clears it */
};

/* Plain data, written by limits.c alone. */
struct muster_limits {
    struct muster_limits_config cfg;
    /* When each action leaves its window, the newest first; 0: none. Actions that have left stay
     * until newer ones push them out. */
    muster_time until[MUSTER_LIMIT_COUNT][MUSTER_LIMIT_MAX];
};

void muster_limits_defaults(struct muster_limits_config *cfg);
/* The first field whose value is out of its range; null when all are well. */
const char *muster_limits_check(const struct muster_limits_config *cfg);

/* Nothing counted. cfg is copied; muster_limits_check has found nothing (asserted). */
void muster_limits_init(struct muster_limits *l, const struct muster_limits_config *cfg);

/* The limit that stops an action now. safe_mode: it enters safe mode, so both limits apply; when
 * both stop it, the answer is the one that does so for longer. */
struct muster_limit_answer muster_limits_ask(const struct muster_limits *l, muster_time now,
                                             bool safe_mode);
/* Count an action that starts now, in both windows when it enters safe mode. */
void muster_limits_count(struct muster_limits *l, muster_time now, bool safe_mode);
/* Count, for one limit, an action that another member or an earlier life started `age` ago;
 * MUSTER_NEVER: nobody knows when, which counts as just now. */
void muster_limits_inherit(struct muster_limits *l, muster_time now, enum muster_limit limit,
                           muster_dur age);
/* How many actions are in the window. */
uint32_t muster_limits_used(const struct muster_limits *l, muster_time now,
                            enum muster_limit limit);

/* Append both windows as text; fits into MUSTER_LIMITS_TEXT_MAX. */
void muster_limits_export(const struct muster_limits *l, muster_time now, struct muster_text *t);
/* An action that was counted at `from` has never started: count it no more. */
void muster_limits_undo(struct muster_limits *l, muster_time from, bool safe_mode);
/* An action that was counted at `from` starts only now. */
void muster_limits_move(struct muster_limits *l, muster_time from, muster_time now, bool safe_mode);
/* Count no more than `other`, a better account of the same actions. */
void muster_limits_lower(struct muster_limits *l, const struct muster_limits *other);
/* Count no less than `other`, an account of some of the same actions. */
void muster_limits_raise(struct muster_limits *l, const struct muster_limits *other);
/* Count the actions of `other` too, which are not yet counted. */
void muster_limits_add(struct muster_limits *l, const struct muster_limits *other);
/* Forget the actions that have left their windows. True: there was one. */
bool muster_limits_expire(struct muster_limits *l, muster_time now);
/* The first time at which muster_limits_expire finds an action; MUSTER_NEVER: none is counted. */
muster_time muster_limits_next_expiry(const struct muster_limits *l);

/* Merge with a text that another member has written about the same actions and that was read
 * `passed` ago. An action with age 0 may have started after the text was written, so it counts as
 * just now. Of both youngest actions the younger one counts, and so on: so texts can come in any
 * order and more than once, and the fuller window wins. For other actions than those already
 * counted use muster_limits_inherit, which adds. False: the text is malformed, and both windows are
 * full. */
bool muster_limits_import(struct muster_limits *l, muster_time now, muster_dur passed,
                          struct muster_bytes text);

#endif
