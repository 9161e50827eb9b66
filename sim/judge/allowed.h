/* SPDX-License-Identifier: Apache-2.0 */
/* The scenario's list `allow`: the failures that do not fail a run. A check builds its evidence,
 * asks allow_covers before it reports that, and ends its message with allow_advice. */
#ifndef MUSTER_SIM_JUDGE_ALLOWED_H
#define MUSTER_SIM_JUDGE_ALLOWED_H

#include "sim/scenario.h"
#include "trace/failure_evidence.h"

/* A value of `reason`, and the evidence that it stands for. */
struct allow_word {
    const char *name;
    enum muster_reason reason;
    const char *detail; /* null: any */
    bool numbers_vary;  /* from run to run, in what the failure is about */
};
extern const struct allow_word allow_words[]; /* ends with a row without a name */

/* An entry of `allow`. */
struct muster_allowance {
    const struct allow_word *word;
    struct muster_group of; /* the nodes; a count of 0: any, also for evidence without a node */
    const char *about;      /* a valid pattern for the evidence's subject or quote; null: any */
};

/* Whether an entry of the scenario allows a failure. It compiles patterns, so it is not cheap. */
bool allow_covers(const struct muster_scenario *s, const struct muster_evidence *e);

struct allow_advice {
    char text[384];
};
/* The end of a failure's message, with the narrowest entry that covers it: "; to allow it, add
 * `allow: [{reason: throwing, of: app, about: '^LockError$'}]`". The entry names the node's group,
 * and the subject or else the quote. The text is empty if no entry can allow the failure. */
struct allow_advice allow_advice(const struct muster_scenario *s, const struct muster_evidence *e);
/* A pattern for exactly that text, as it stands between single quotes in YAML. */
struct allow_advice allow_pattern(const char *text);

#endif
