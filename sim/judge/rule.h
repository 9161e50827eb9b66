/* SPDX-License-Identifier: Apache-2.0 */
/* A rule is a function from constant facts, and the answers of other runs, to a decision. It
 * changes nothing but its result, so it can be tested without a run. A rule that asks returns at
 * once, and is called again from its start when the answer is there. rows.c lists all rules. */
#ifndef MUSTER_SIM_JUDGE_RULE_H
#define MUSTER_SIM_JUDGE_RULE_H

#include "config/yaml/memory_format.h"
#include "sim/judge/facts.h"
#include "sim/judge/question.h"
#include "sim/world/observe/goals.h"

enum judge_decision : uint8_t { JUDGE_PASS, JUDGE_FAIL, JUDGE_NOT_JUDGED, JUDGE_ASK };

/* A message that leaves the run's decision as it is. */
struct judge_note {
    struct judge_note *next;
    bool is_warning; /* of this run alone, which `strict` turns into a failure. Or else: */
    enum muster_goal_kind kind;
    bool is_reached; /* as in goals.h */
    const char *text;
};

/* Zeroed: the run passes. */
struct judge_result {
    enum judge_decision decision;
    const struct muster_question *question; /* JUDGE_ASK */

    /* JUDGE_FAIL and JUDGE_NOT_JUDGED. If `node` is set, only `evidence` and `text` count: the
     * failure is recorded as one of that node's program, and violates `service_runs`. */
    enum muster_failure_cause cause;
    const char *property, *text;
    struct muster_evidence evidence;
    struct muster_mark mark;
    const char *identity; /* may be null */
    const struct node_facts *node;
    bool cannot_start;

    struct judge_note *notes;
    bool is_expected;          /* the failure so far is the one that `expect_failure` names */
    const char *caveat;        /* to append to a failure at the end of the run; may be null */
    enum recovery_wait_waiver waivers;
    uint8_t shortcuts;         /* on which the decision rests */
    uint32_t spent_commands;   /* as in the facts, with those that a control run has shown */
    uint32_t second_violation; /* the next source of requests that fails; 0: none */
    const struct census *usual; /* of this scenario without faults; may be null */
    const char *abstention;     /* see judge_abstain */
};

/* What a rule is called with. The texts and lists of the result live in *memory. */
struct judge_case {
    const struct judge_facts *facts;
    const struct muster_question *const *answers; /* by topic; null: it has not been asked */
    struct muster_memory *memory;
    struct judge_result *result;
};

#define JUDGE_TEXT(c, ...) muster_tool_format((c)->memory, __VA_ARGS__)

/* Returns the settled question on the topic of *q. Null: the rule now asks it, and must return.
 * *q is copied, with its data, which is zeroed if it is null. */
[[nodiscard]] const struct muster_question *judge_ask(const struct judge_case *c,
                                                      const struct muster_question *q);
/* Decide, unless the rule has done so already: JUDGE_FAIL if the cause says that a check has
 * failed, and otherwise JUDGE_NOT_JUDGED. Returns whether this call counts. */
bool judge_fail(const struct judge_case *c, enum muster_failure_cause cause, const char *property,
                const struct muster_evidence *e, const char *text);
/* The same for a failure of a node's program. */
void judge_fail_node(const struct judge_case *c, const struct node_facts *n,
                     const struct muster_evidence *e, const char *text);
/* The same for a mistake in the test, which makes any search useless until it is corrected. */
void judge_reject(const struct judge_case *c, const char *property, const struct muster_evidence *e,
                  const char *text, struct muster_mark mark);
/* A text that names a problem as the possible cause of a failure, and quotes that. */
const char *judge_blame(const struct judge_case *c, const char *problem, const char *failed,
                        const char *text);
/* Add a note. The text must live as long as *c->memory. */
void judge_note(const struct judge_case *c, enum muster_goal_kind kind, bool is_reached,
                const char *text);
void judge_warn(const struct judge_case *c, const char *text);
/* The rule could not decide, for the reason that the text gives. Unless another check fails, the
 * run ends with a warning, and a search counts its input and its cell as not judged. */
void judge_abstain(const struct judge_case *c, const char *text);

#endif
