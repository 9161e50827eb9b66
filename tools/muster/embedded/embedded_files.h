/* SPDX-License-Identifier: Apache-2.0 */
/* The text files of docs/ and examples/, compiled into the program `muster` so that it is complete
 * wherever it is copied. The library does not have them. */
#ifndef MUSTER_TOOLS_EMBEDDED_FILES_H
#define MUSTER_TOOLS_EMBEDDED_FILES_H

struct muster_embedded_file {
    const char *path; /* relative to docs/ or examples/ */
    const char *text;
    bool is_executable;
};

/* The files of a directory are adjacent. Each table ends with a null path. */
extern const struct muster_embedded_file muster_embedded_docs[], muster_embedded_examples[];

extern const struct muster_command muster_command_docs;

#endif
