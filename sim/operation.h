/* SPDX-License-Identifier: Apache-2.0 */
/* Client operations for processes written in C (docs/reference/histories.md). */
#ifndef MUSTER_SIM_OPERATION_H
#define MUSTER_SIM_OPERATION_H

#include "core/port.h"

#include <inttypes.h>

#ifdef __cplusplus
extern "C" {
#endif

/* An operation of a built-in model. The input's data has the whole operation as JSON. */
struct muster_operation {
    uint64_t id;
    char f[32];        /* such as "read" */
    uint64_t key;      /* 1 for "k1", and so on; 0: none */
    uint64_t value;    /* the integer to write, add or enqueue, never 0; 0: none */
    uint64_t expected; /* of cas; it may be 0, which must not match a missing value */
};

/* Decode an input. False if it is not an operation of the workload. */
bool muster_operation_read(const struct muster_input *in, struct muster_operation *ret);

/* Report an invocation or completion: one JSON object, formatted as by printf. Asserts that it fits
 * into the effects. A wrapped library uses muster_wrap_report instead. */
void muster_operation_report(struct muster_effects *out, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Formats for completions. Their arguments are the id and, for VALUE, a uint64_t. */
#define MUSTER_OPERATION_OK    "{\"id\":%" PRIu64 ",\"type\":\"ok\"}"
#define MUSTER_OPERATION_VALUE "{\"id\":%" PRIu64 ",\"type\":\"ok\",\"value\":%" PRIu64 "}"
#define MUSTER_OPERATION_FAIL  "{\"id\":%" PRIu64 ",\"type\":\"fail\"}"
#define MUSTER_OPERATION_INFO  "{\"id\":%" PRIu64 ",\"type\":\"info\"}"

#ifdef __cplusplus
}
#endif

#endif
