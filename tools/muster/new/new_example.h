/* SPDX-License-Identifier: Apache-2.0 */
/* `muster new --example` writes files that are embedded in the program. */
#ifndef MUSTER_TOOLS_NEW_EXAMPLE_H
#define MUSTER_TOOLS_NEW_EXAMPLE_H

#include "tools/muster/embedded/embedded_files.h"

/* Provide the examples; the table must stay valid. Without this call there are none. */
void muster_new_examples_use(const struct muster_embedded_file *table);
/* That table, or null. */
const struct muster_embedded_file *muster_new_examples(void);

/* Write the directory or file `name` of examples/ into `directory`, with what it refers to by
 * "../". Writes nothing if one of these files exists with other contents. Returns 0, or an exit
 * code after a message. */
int muster_new_example(const char *name, const char *directory);

#endif
