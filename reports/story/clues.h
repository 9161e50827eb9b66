/* SPDX-License-Identifier: Apache-2.0 */
/* The likely causes of a program's failure, which summaries show first: a missing dependency, dead
 * threads, a lost item, damaged files, peers that do not reply, refused connections, failed
 * lookups, and the way of an id. Repetitions are folded, and a port or name that worked afterwards
 * is left out. */
#ifndef MUSTER_REPORTS_STORY_CLUES_H
#define MUSTER_REPORTS_STORY_CLUES_H

#include "config/yaml/memory.h"
#include "sim/trace/trace.h"

#include <stdio.h>

/* A few sentences about a verified trace, ending with null; none if the run has passed. They live
 * in *m, and contain user text. */
const char *const *muster_clues_find(const struct muster_trace *t, struct muster_memory *m);
/* Print each as an indented line. */
void muster_clues_print(FILE *out, const struct muster_trace *t);
/* Whether a program has exited while a server that it needs was unavailable. */
bool muster_clues_blame_dependency(const struct muster_trace *t);

#endif
