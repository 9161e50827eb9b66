/* SPDX-License-Identifier: Apache-2.0 */
/* The switch of a build with many changes. tools/mutate forces this header into each changed file.
 *
 * The environment of a program says what it does:
 *   MUTATE_CHANGE=N       change N is on; they count from 1
 *   MUTATE_CPU_SECONDS=N  the program is killed when one of its processes has computed for so long
 *   MUTATE_REACHED=FILE   append a line with the number of each change that would make a
 *                         difference, and a line `run SEED` when a simulated run begins */
#ifndef MUSTER_TOOLS_MUTATION_SWITCH_H
#define MUSTER_TOOLS_MUTATION_SWITCH_H

#include <stdbool.h>
#include <stdint.h>

/* The change that is on; 0: none. */
extern int mutate_change;

/* A change of Lua replaces a script, or its SHA-1. */
struct mutate_text {
    int change;
    const char *before, *after;
};

/* tools/mutate writes these three for each build. */
extern const int mutate_count;
extern unsigned char mutate_is_watched[];       /* by change: this run has not yet reported it */
extern const struct mutate_text mutate_texts[]; /* ends with change 0 */

/* Report a change if the condition is true. Without MUTATE_REACHED it is not evaluated. */
#define MUTATE_PROBE(change, ...)                                                                  \
    (mutate_is_watched[change] && (__VA_ARGS__) ? mutate_report(change) : (void)0)
void mutate_report(int change);

/* Report the seed of a new run, and watch all changes again. */
void mutate_begin_run(uint64_t seed);

/* The text, or what the change that is on makes of it. Reports the changes that replace it. */
const char *mutate_script(const char *text);

#endif
