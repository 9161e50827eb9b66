/* SPDX-License-Identifier: Apache-2.0 */
/* Patterns for places in a program's code, and for the call stacks in records.
 *
 * A stack is "wal.WAL.cut (wal.go:612) < main.main (main.go:9)"; a frame may lack its line. A place
 * is FILE:LINE, or a glob for a function's name, which may leave out qualifiers: "cut", "WAL.cut",
 * "wal.cut" and "wal.(*WAL).cut" all select the first of those frames. */
#ifndef MUSTER_SIM_MATCH_CALL_STACK_H
#define MUSTER_SIM_MATCH_CALL_STACK_H

#include <stddef.h>
#include <stdint.h>

#define MUSTER_PLACE_BYTES 512

struct muster_code_place {
    char name[MUSTER_PLACE_BYTES]; /* of the function, or with `line` of the file */
    uint32_t line;
};

/* Read the first of a list of places that "<" separates. Returns the rest; null after the last.
 * The name is empty if it is missing or too long. */
const char *muster_place_read(const char *list, struct muster_code_place *place);
bool muster_place_is_function(const struct muster_code_place *place, const char *name, size_t size);

/* Whether the stack, which may be null, has the listed places in order, with any frames between. */
bool muster_stack_matches(const char *list, const char *stack);
/* Write the list of a stack's functions, as many of the innermost as fit; "" for null. It needs no
 * escapes between double quotes, and still matches after lines have moved. */
void muster_stack_pattern(const char *stack, char *list, size_t size);
/* The length of the innermost frames that fit both limits; of a part, if not even one does. */
int muster_stack_length(const char *stack, int frames, int bytes);

#endif
