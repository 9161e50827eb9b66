/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the variables of a project's .env. Where python-dotenv and Node agree, so does this. Where
 * they differ, a `#` within a word is part of the value, and a quote may be escaped. */
#ifndef MUSTER_SIM_SCENARIO_ENV_FILE_H
#define MUSTER_SIM_SCENARIO_ENV_FILE_H

#include "config/yaml/memory.h"

struct muster_env_variable {
    const struct muster_env_variable *next;
    const char *name;  /* as it is written, so it may be empty or invalid; null: it is malformed */
    const char *value; /* decoded if it had quotes; references to variables stay */
    char quote;        /* around the value; 0: none */
    unsigned line;     /* on which it begins, from 1 */
};

/* The assignments in the text, in order, in *m; null if there are none. Any other line that is no
 * comment, such as one whose quote is never closed, is the value of an item without a name. */
const struct muster_env_variable *muster_env_file_parse(const char *text, struct muster_memory *m);

#endif
