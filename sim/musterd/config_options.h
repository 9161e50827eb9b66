/* SPDX-License-Identifier: Apache-2.0 */
/* The options that generated clusters combine. An option is a key of a member's config with one
 * value. The keys come from the tables that load a config, and so do the values of booleans and
 * words. config_samples.c has the rest: one mechanism with config_options.c.
 *
 * A key is named by its path, such as "advanced.max_actions_per_hour". The path of a mapping ends
 * with a full stop, and its only value is "{}", which means that the config has it. */
#ifndef MUSTER_SIM_MUSTERD_CONFIG_OPTIONS_H
#define MUSTER_SIM_MUSTERD_CONFIG_OPTIONS_H

#include "core/base/field.h"
#include "sim/fuzz/plan/plan_inside.h"

#define MUSTERD_KEYS_MAX   160
#define MUSTERD_VALUES_MAX 5

/* What a table of fields cannot tell about a key. */
struct musterd_sample {
    const char *path;
    const char *values[MUSTERD_VALUES_MAX]; /* YAML; `*` stands for all members but the first */
    const char *rare;     /* these values, separated by blanks, leave little else to test */
    bool always;          /* its default does not suit a run of a minute */
    uint32_t members;     /* the fewest for which it makes sense */
    const char *names[2]; /* of a mapping by name: each gets the same keys */
    const char *beside;   /* of a mapping by name, or a list: further entries, as YAML */
    const char *left_out; /* why it is never set */
};
extern const struct musterd_sample musterd_samples[]; /* ends with a null path */

/* An option is dropped unless the config meets a condition. Both are written "PATH" or
 * "PATH=VALUE", and a condition may begin with "!". */
struct musterd_option_rule {
    const char *option, *needs;
};
extern const struct musterd_option_rule musterd_option_rules[]; /* ends with a null option */

struct musterd_key {
    char path[64];
    const struct muster_field *field;
    struct musterd_sample sample; /* with the values that the field gives */
    uint32_t value_count;         /* 0: it is left out, or lacks a sample */
    uint32_t parent;              /* the index of its mapping; MUSTERD_KEYS_MAX: it has none */
    bool is_enhanced;             /* only the enhanced orchestrator reads it */
    uint32_t chosen;              /* 1 + the index of its value; 0: the config does not have it */
};

/* Every key that has an effect, each mapping before its keys. */
struct musterd_options {
    uint32_t count;
    struct musterd_key key[MUSTERD_KEYS_MAX];
};

/* List the keys, with nothing chosen. */
void musterd_options_init(struct musterd_options *o);
/* Choose each key's value independently, then drop what does not go with the rest. */
void musterd_options_draw(struct musterd_options *o, uint32_t members, struct muster_random *r);
/* Append the chosen options as the line `cluster: {…}` of a scenario. */
void musterd_options_write(const struct musterd_options *o, const struct muster_plan_frame *f,
                           struct plan_line *line);

/* The index of the key in "PATH" or "PATH=VALUE", which must exist. */
uint32_t musterd_options_find(const struct musterd_options *o, const char *option);
/* Whether the chosen options meet a condition, written as in a rule. */
bool musterd_options_meet(const struct musterd_options *o, const char *condition);

#endif
