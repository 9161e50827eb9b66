/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the text format of Prometheus. */
#ifndef MUSTER_LIVE_ADMIN_EXPOSITION_H
#define MUSTER_LIVE_ADMIN_EXPOSITION_H

#include "live/admin/counters.h"

#include <stdio.h>

struct exposition {
    FILE *out;
    const char *family; /* the name of the samples that follow */
};

/* Begin a family. type: "gauge", "counter" or "untyped". */
void exposition_family(struct exposition *e, const char *name, const char *type, const char *help);

/* Add a sample to it. labels: name, value, name, value, …, null; any value is escaped. */
void exposition_sample(struct exposition *e, const char *const *labels, double value);
#define LABELS(...) ((const char *const[]){__VA_ARGS__, NULL})

/* Whole families without labels. */
void exposition_gauge(struct exposition *e, const char *name, const char *help, double value);
void exposition_counter(struct exposition *e, const char *name, const char *help, uint64_t value);
void exposition_histogram(struct exposition *e, const char *name, const char *help,
                          const struct admin_counters *c, enum admin_histogram_kind kind);

static inline double exposition_seconds(muster_dur duration)
{
    return (double)duration / MUSTER_SECOND;
}

#endif
