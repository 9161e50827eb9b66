/* SPDX-License-Identifier: Apache-2.0 */
/* The coverage of the musterd configs of a command's scenarios, by file and line. Scenarios that
 * include the same file share its rules. In a coverage file it is the list "config":
 *
 *   {"file": "config/policies.yaml", "checksum": 123, "line": 12, "rule": "policy power_fault",
 *    "covered_by": "scenario"}
 *
 * "covered_by" may also be "search". Without it, "missing" and perhaps "reason" describe the gap,
 * and "advice" says how to close it.
 */
#ifndef MUSTER_REPORTS_CONFIG_COVERAGE_H
#define MUSTER_REPORTS_CONFIG_COVERAGE_H

#include "reports/json_text.h"
#include "sim/musterd/coverage/config_rules.h"

/* The runs in which a rule has taken effect. Bits. */
enum muster_rule_reach {
    MUSTER_BY_SCENARIO = 1, /* of a file that the user has */
    MUSTER_BY_SEARCH = 2,   /* of a scenario that was not saved */
};

struct muster_covered_rule {
    const char *file; /* its real path */
    const char *path; /* in reports: see muster_project_path */
    uint32_t checksum, line;
    const char *name;
    enum muster_rule_kind kind;
    uint32_t parent;    /* as in struct muster_config_rule, but among these */
    const char *reason; /* why it is not covered; null: unknown */
    const char *advice; /* what to do about that; null until it is explained */
};

/* The rules of a scenario, and the index of each among the covered ones. That is MUSTER_ANY if it
 * has none, like a rule from the command line. */
struct muster_scenario_rules {
    struct muster_config_rules rules;
    uint32_t *index;
};

struct muster_config_coverage {
    struct muster_covered_rule *at; /* by file and line */
    uint8_t *reach;                 /* of each; shared with processes that are forked later */
    uint32_t count;
    struct muster_scenario_rules *scenarios;
    uint32_t scenario_count;
    json_t *others;  /* stored rules of files that these scenarios do not use */
    bool is_outdated; /* stored rules were dropped, because a file has changed */
    struct muster_memory memory;
};

/* Begin with nothing covered. The scenarios, of which any may be null, must outlive the result. */
struct muster_config_coverage *muster_config_coverage_open(
    const struct muster_scenario *const *scenarios, uint32_t count);
/* c may be null. */
void muster_config_coverage_close(struct muster_config_coverage *c);

/* Look up the rules of a further scenario. The result lives in *m. */
struct muster_scenario_rules muster_config_coverage_match(const struct muster_config_coverage *c,
                                                          const struct muster_scenario *s,
                                                          struct muster_memory *m);
/* In any process. rule: may be MUSTER_ANY. */
void muster_config_coverage_add(struct muster_config_coverage *c, uint32_t rule,
                                enum muster_rule_reach reach);
/* Add a stored list, which may be null. If one of the files has changed since, nothing is added. */
void muster_config_coverage_read(struct muster_config_coverage *c, const json_t *stored);
/* After the last run: find the reasons and the advice. */
void muster_config_coverage_explain(struct muster_config_coverage *c);

/* A new list. with_others: as it is to be stored. */
json_t *muster_config_coverage_json(const struct muster_config_coverage *c, bool with_others);
/* Print the total, and a line for each rule that is not covered; nothing if there are no rules. */
void muster_config_coverage_print(FILE *out, const struct muster_config_coverage *c);
/* Whether at least this many percent of the rules are covered. If not, or if there are no rules,
 * *ret_why is a sentence in c's memory. */
bool muster_config_coverage_reaches(struct muster_config_coverage *c, uint32_t percent,
                                    const char **ret_why);
/* cobertura.c: write Cobertura XML. A line has a hit only if all its rules are covered. */
void muster_config_coverage_cobertura(FILE *out, const struct muster_config_coverage *c);

#endif
