/* SPDX-License-Identifier: Apache-2.0 */
/* The command line of `muster explore`. */
#ifndef MUSTER_TOOLS_MUSTER_EXPLORE_EXPLORE_OPTIONS_H
#define MUSTER_TOOLS_MUSTER_EXPLORE_EXPLORE_OPTIONS_H

#include "core/base/text.h"
#include "sim/explore/walk.h"
#include "tools/muster/cli/shared_options.h"

struct muster_explore_options {
    struct muster_shared_options shared; /* its times are MUSTER_NEVER if there is no limit */
    const char *input;
    const char *output, *progress; /* null: not given */
    const char *node;              /* likewise */
    const char *for_models;        /* an option that programs have no use for, or null */
    struct muster_bound bound;     /* `until` is MUSTER_NEVER where it was not given */
    uint32_t faults;
    bool has_faults, has_kinds, has_lengths, merges;
    uint64_t seed;
    uint64_t states; /* UINT64_MAX: no limit */
    uint64_t draws;  /* runs to draw instead of a search; 0: none */
    uint64_t memory_mib;
    size_t memory;   /* bytes for the table of states */
};

extern const struct muster_option muster_explore_option_list[];

/* The names of the kinds of faults, by the number of their bit; ends with null. */
extern const char *const muster_explore_kinds[];

/* Returns 0, or an exit code after a message. */
int muster_explore_options_read(struct muster_options *o, struct muster_explore_options *ret);

/* Set what depends on the scenario, and check the bound against it. Returns as above. */
int muster_explore_options_fit(const struct muster_options *o, const struct muster_scenario *s,
                               struct muster_explore_options *x);

/* Write the options on which the states of a search depend, as a command line has them. */
void muster_explore_options_write(const struct muster_explore_options *x, struct muster_text *t);

#endif
