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
    const char *rule;   /* the property of histories that it turns off as a whole; null: none */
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
/* Whether an entry is for such a failure on that node, whatever it is about. */
bool allow_may_cover(const struct muster_scenario *s, const struct muster_allowance *a,
                     const struct muster_evidence *e);
/* Whether an entry turns off this property of histories. */
bool allow_drops_rule(const struct muster_scenario *s, const char *property);

/* The kinds of failure that are about a workload command or final check. */
enum allow_command_failure { ALLOW_REQUESTS_FAIL, ALLOW_MOSTLY_FAILS, ALLOW_ERROR_REPLIES };
/* What `allow` knows of such a failure. The subject is a name such as "workload command 2", and the
 * quote is the command as it is written; it may be null, and so may the node. */
struct muster_evidence allow_command_evidence(enum allow_command_failure failure, const char *name,
                                              const char *text, const char *node);
/* Whether such a failure of a workload command is allowed on all the nodes that run it. */
struct muster_workload_command;
bool allow_covers_command(const struct muster_scenario *s, enum allow_command_failure failure,
                          const struct muster_workload_command *c, uint32_t index);

struct allow_advice {
    char text[384];
};
/* The end of a failure's message, with the narrowest entry that covers it: "; to allow it, add
 * `allow: [{reason: throwing, of: app, about: '^LockError$'}]`". The entry names the node's group,
 * and the subject or else the quote. The text is empty if no entry can allow the failure, and
 * for the rules of histories, which name their entries themselves. */
struct allow_advice allow_advice(const struct muster_scenario *s, const struct muster_evidence *e);
/* The same for a command or operation, by its name. */
struct allow_advice allow_advice_for_command(const struct muster_scenario *s,
                                             enum allow_command_failure failure, const char *name);
/* A pattern for exactly that text, as it stands between single quotes in YAML. */
struct allow_advice allow_pattern(const char *text);

#endif
