/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a Procfile, in which each line is "NAME: COMMAND", a comment, or blank. */
#ifndef MUSTER_TOOLS_MUSTER_NEW_PROCFILE_H
#define MUSTER_TOOLS_MUSTER_NEW_PROCFILE_H

#include "config/yaml/memory.h"

#include <stdint.h>

#define MUSTER_PROCFILE_MAX 32 /* lines with a command */

struct muster_procfile {
    struct muster_procfile_line {
        const char *name;    /* unique; of letters, digits, '_' and '-' */
        const char *command; /* for a shell; not empty, and without blanks around it */
    } line[MUSTER_PROCFILE_MAX];
    uint32_t count;
    const char *error;   /* null: none. It quotes no command, which might have a credential. */
    uint32_t error_line; /* counted from 1 */
};

/* text: with "\n" line ends, and without a byte-order mark. The strings live in *m. */
struct muster_procfile muster_procfile_parse(const char *text, struct muster_memory *m);

/* The words of the first command in a line of shell or of a server's config file, without their
 * quotes. The array ends with null. It and the words live in *m. */
char **muster_procfile_words(const char *at, struct muster_memory *m);

#endif
