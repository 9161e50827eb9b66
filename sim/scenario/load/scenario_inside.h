/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of the scenario loader give one another. Not for others. */
#ifndef MUSTER_SIM_SCENARIO_LOAD_SCENARIO_INSIDE_H
#define MUSTER_SIM_SCENARIO_LOAD_SCENARIO_INSIDE_H

#include "config/yaml/fields.h"
#include "config/yaml/memory.h"
#include "sim/hosts.h"
#include "sim/system.h"

#define BINDINGS_MAX MUSTER_BINDINGS_MAX
#define ENTRIES_MAX  4096
#define POINTS_MAX   4096
#define TIME_MAX     (100 * 86400 * MUSTER_SECOND) /* a trace's integers end after 104 days */

struct loader {
    const struct muster_doc *cluster;
    const struct muster_doc *commands; /* `cluster.commands`; may be null */
    struct muster_scenario *s;
    struct muster_memory memory;
    const struct muster_registry *registry;
    struct muster_diagnostics *d;
    struct muster_sources *sources;
    const struct muster_doc *env;           /* what ${…} stands for; may be null */
    bool is_as_written;                     /* version 1 is not migrated */
    const char *lost_origin; /* the path of an `origin` that does not load; or null */
    const char *binding[BINDINGS_MAX + 1];  /* names given with `as`; ends with null */
    uint32_t bindings;
    const char *target_names[MUSTER_TARGETS_MAX + 1]; /* ends with null */
    struct muster_health_point *points;               /* the scenario's, until they are in order */
    struct health_change *changes; /* every change of health, in the order of the file */
    uint32_t change_count, change_capacity;
};

#define COMPLAIN(l, mark, ...) muster_complain((l)->d, MUSTER_SEVERITY_ERROR, mark, __VA_ARGS__)

/* ---- the keys of a scenario, each table in the file that reads it ---- */

extern const struct muster_field muster_network_fields[]; /* load_world.c */
extern const struct muster_field muster_link_fields[];    /* of struct muster_link_config */
extern const struct muster_field muster_clock_fields[];   /* of struct muster_clock_config */
extern const struct muster_field muster_store_fields[];
extern const struct muster_field muster_disk_fields[];
extern const struct muster_field muster_health_fields[]; /* load_health.c */
extern const struct muster_field muster_target_fields[]; /* load_targets.c */
extern const char *const muster_action_fates[];          /* … the words of `on_crash` */
extern const struct muster_field muster_targets_fields[];
extern const struct muster_field muster_expect_fields[]; /* load_expectations.c */
extern const struct muster_field muster_fuzz_fields[];   /* load_fuzz.c */
extern const struct muster_field muster_luck_fields[];   /* load_luck.c */

/* ---- loader_helpers.c ---- */

/* A number whose limits depend on the scenario. */
void take_count(struct loader *l, const struct muster_doc *mapping, const char *key, uint32_t min,
                uint32_t max, uint32_t *value);
/* "unknown WHAT 'x', did you mean 'y'?", or with the list of what there is. */
void complain_unknown(struct loader *l, const struct muster_doc *node, const char *what,
                      const char *const *candidates);
/* Whether any file of the scenario, including its script, contains a word. */
bool sources_mention(const struct loader *l, const char *word);
/* A node without the scenario's secrets, for whatever is only shown. node: may be null. */
const struct muster_doc *masked(struct loader *l, const struct muster_doc *node);
/* A node as one line of YAML in flow style, at most 255 bytes, with or without its secrets. */
const char *render_unmasked(struct loader *l, const struct muster_doc *node);
const char *render(struct loader *l, const struct muster_doc *node);

/* load_files.c: the file with its includes merged and its variables replaced; null after
 * complaints. */
const struct muster_doc *read_files(struct loader *l, const char *path,
                                    struct muster_sources *sources);
/* Its steps: merge includes and substitute variables; apply and remove `origin`; read templates. */
const struct muster_doc *read_merged(struct loader *l, const char *path,
                                     struct muster_sources *sources, bool takes_changes);
const struct muster_doc *follow_origin(struct loader *l, const struct muster_doc *root);
const struct muster_doc *embed_files(struct loader *l, const struct muster_doc *root);

/* replace_process.c: whether `--process` has given a script; if so, the scenario without its own
 * `script`. */
bool process_is_replaced(const struct muster_sources *sources);
const struct muster_doc *drop_replaced_script(struct loader *l, const struct muster_doc *root);

/* change_config.c: the scenario with the changes among its sources. The first function sets its
 * parameters, in *m. The second applies all else, and complains of errors in either. */
const struct muster_doc *change_parameters(const struct muster_doc *root,
                                           const struct muster_sources *sources,
                                           struct muster_memory *m);
const struct muster_doc *apply_changes(struct loader *l, const struct muster_doc *root,
                                       const struct muster_sources *sources);
/* exchange_cluster.c: whether a source of `--with` has a `cluster`; the scenario with that one. */
bool has_cluster(const struct muster_source *source);
const struct muster_doc *exchange_cluster(struct loader *l, const struct muster_doc *root,
                                          const struct muster_source *source);

/* load_fuzz.c: after the members. */
void load_fuzz(struct loader *l, const struct muster_doc *root);

/* load_luck.c: after the members. */
void load_luck(struct loader *l, const struct muster_doc *root);

/* load_electorate.c: after the members. */
void load_electorates(struct loader *l, const struct muster_doc *cluster);

/* load_config.c: after the members and the process. */
void load_groups(struct loader *l, const struct muster_doc *cluster);
void load_configs(struct loader *l, const struct muster_doc *cluster);
/* A stand-in for a mapping that is left out. It lives as long as the scenario. */
const struct muster_doc *empty_mapping(struct loader *l, struct muster_mark mark);
/* The document with the contents of the files that its configs include. */
const struct muster_doc *inline_configs(struct loader *l, const struct muster_doc *root,
                                        const struct muster_system *system);
/* The same for the default system, without complaints. root: may be null. */
const struct muster_doc *inline_configs_quietly(struct loader *l, const struct muster_doc *root);

/* load_script.c: a member's script, after the configs. */
void load_script(struct loader *l, const struct muster_doc *cluster);
/* What the table of processes calls it: "lua" for a file such as lock.lua. */
const char *script_process_name(const char *process);
bool is_script_file(const char *process);
/* The script beside the scenario that a wrong name of a process or of a file is nearest to; null:
 * none is near. */
const char *near_script(struct loader *l, const struct muster_doc *process);
/* The scenario with the text of its script in it; itself where it names no file. */
const struct muster_doc *inline_script(const struct muster_doc *root,
                                       struct muster_sources *sources, struct muster_memory *m,
                                       struct muster_diagnostics *d);

/* load_world.c: what the world is made of. */
void load_network(struct loader *l, const struct muster_doc *root);
void load_clocks(struct loader *l, const struct muster_doc *root);
void load_store(struct loader *l, const struct muster_doc *root);
void load_disk(struct loader *l, const struct muster_doc *root);
/* Overwrite what the mapping says of a link. `more`: keys that others read, ends with null. */
void load_link(struct loader *l, const struct muster_doc *mapping, struct muster_link_config *link);
/* roles: the complaint of an unknown end names roles, too. */
bool load_link_ends(struct loader *l, const char *name, struct muster_mark mark, bool roles,
                    struct muster_link_rule *rule);
/* The ends of a link of which the run has to find one, such as "leader-store". Null if there is no
 * such end. */
const struct muster_selection *load_link_roles(struct loader *l, const char *name);
/* What holds for a link before anything is said of it: a rule, or the default of its kind. */
struct muster_link_config link_before(const struct muster_scenario *s,
                                      const struct muster_link_rule *rule);

/* action_names.c */
/* Complain of an action that the system cannot know.
 * more: one further word that will do; may be null. */
void check_action(struct loader *l, const struct muster_doc *node, const char *more);

/* load_targets.c */
void load_targets(struct loader *l, const struct muster_doc *root);
void load_target(struct loader *l, const struct muster_doc *mapping,
                 struct muster_target_config *t);

/* load_health.c: changes are collected while points and timeline are read, then summed up per
 * member. */
void load_health(struct loader *l, const struct muster_doc *root);
/* Returns the change. member: MUSTER_ANY if the run selects it. sum_health sets *ret_text. */
const struct muster_health_state *add_health_change(struct loader *l, muster_time at, bool passing,
                                                    uint32_t member, const struct muster_doc *state,
                                                    const char **ret_text);
void sum_health(struct loader *l);

/* "1ms..5ms", with or without blanks around the dots, as two nodes; of a single value both are the
 * same. False if it is no scalar. */
bool split_range(struct loader *l, const struct muster_doc *node, struct muster_doc *ret_low,
                 struct muster_doc *ret_high);
/* Read "2ms" or "1ms..5ms". False after a complaint; then nothing is set. */
bool load_times(struct loader *l, const struct muster_doc *node, muster_dur most,
                muster_dur *ret_least, muster_dur *ret_most);
/* Complain of a time after the end of the scenario. */
void check_end(struct loader *l, const struct muster_doc *node, muster_time at);

/* load_selectors.c */
uint32_t find_member(const struct muster_scenario *s, const char *name); /* or MUSTER_ANY */
bool load_member(struct loader *l, const struct muster_doc *node, const char *name,
                 uint32_t *ret_index);
/* A member, a role such as `leader`, or a name given by `as`. */
bool find_selector(struct loader *l, const char *name, struct muster_selector *ret_one);
/* The same after loading. */
bool find_loaded_selector(const struct muster_scenario *s, const char *name,
                          struct muster_selector *ret_one);
bool load_selector(struct loader *l, const struct muster_doc *node,
                   struct muster_selector *ret_one);
/* A selector or a list of them; with `endpoints`, the store, targets and health sources as well. */
bool load_selection(struct loader *l, const struct muster_doc *node, bool endpoints,
                    struct muster_selection *ret_selection);
/* An empty selection with room for so many; one with a single selector. */
struct muster_selection new_selection(struct loader *l, size_t room);
struct muster_selection selection_of(struct loader *l, struct muster_selector one);
/* store, store.N, health, health.nX, a target's or a member's name. */
bool find_endpoint(struct loader *l, const char *name, struct muster_endpoint_ref *ret_endpoint);
uint32_t find_target(const struct loader *l, const char *name); /* or MUSTER_ANY */
void complain_of_target(struct loader *l, const struct muster_doc *name); /* an unknown one */
/* The kind of the record with this name, notes of the scenario's process included; 0 after a
 * complaint. */
uint16_t load_event(struct loader *l, const struct muster_doc *node);

/* load_timeline.c */
void load_bindings(struct loader *l, const struct muster_doc *root);
void load_timeline(struct loader *l, const struct muster_doc *root);

/* warnings.c */
bool selections_overlap(const struct muster_selection *a, const struct muster_selection *b);
/* Streams lose nothing; only links between nodes carry datagrams. */
bool link_is_stream(const struct muster_link_rule *rule);
void lint_link(const struct muster_link_rule *rule, struct muster_mark mark,
               struct muster_diagnostics *d);

/* broken_assumptions.c: warnings. */
void lint_assumptions(const struct muster_scenario *s, struct muster_diagnostics *d);

/* Whether a clock may not drift so much, by the config that allows most of those with which its
 * member (MUSTER_ANY: some member) is started. */
bool drifts_too_far(const struct muster_scenario *s, uint32_t member, int32_t ppm);
/* The assumption that such a target breaks, or 0. */
uint32_t target_breaks(const struct muster_target_config *t);

/* lint_keys.c */
void lint_keys(const struct muster_scenario *s, struct muster_diagnostics *d);

/* lint_expectations.c */
void lint_expectation(const struct muster_scenario *s, const struct muster_expectation *x,
                      struct muster_diagnostics *d);

/* load_expected_numbers.c */
extern const struct muster_field muster_leaderless_fields[], muster_recovery_fields[];
/* The number (enum muster_number) of the counter with this name; 0 after a complaint. */
uint32_t load_counter(struct loader *l, const struct muster_doc *value);
/* `leaderless` and `recovery`: fill an expectation for each limit in `value`. Returns how many. */
uint32_t load_time_limits(struct loader *l, const struct muster_doc *node,
                          const struct muster_doc *value, struct muster_expectation *x);

/* load_expectations.c, load_properties.c */
void load_expectations(struct loader *l, const struct muster_doc *root);
void load_properties(struct loader *l, const struct muster_doc *root);

#endif
