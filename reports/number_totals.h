/* SPDX-License-Identifier: Apache-2.0 */
/* Totals of the numbers of all runs of a scenario. */
#ifndef MUSTER_REPORTS_NUMBER_TOTALS_H
#define MUSTER_REPORTS_NUMBER_TOTALS_H

#include "reports/report.h"

/* A percentile is the smallest value that so many percent of the runs do not exceed: p99 of 20 runs
 * is the largest one. */
struct muster_number_total {
    uint64_t runs; /* how many values the percentiles have; without any, they are 0 */
    uint64_t p50, p99;
    uint64_t worst; /* the largest value of any run … */
    uint64_t seed;  /* … and the first seed that has it */
};

/* Whether a failure has ended a run before its time, so that its numbers are too small. */
bool muster_run_is_cut_short(const struct muster_report_scenario *s, uint64_t run);

/* Sum a number (enum muster_number) up over the runs that have ended. The percentiles leave out the
 * runs that were cut short, unless all were. False: it is 0 in all runs, or nothing was counted. */
bool muster_number_sum(const struct muster_report_scenario *s, uint32_t number,
                       struct muster_number_total *ret_total);

/* Sort the values of a number, and set `runs` and the percentiles. A run in which no member was
 * unhealthy has no recovery time, so its 0 is left out. */
void muster_number_percentiles(uint32_t number, uint64_t *values, uint64_t count,
                               struct muster_number_total *total);
/* The value at a percentile (from 1) of values in ascending order; 0 if there are none. */
uint64_t muster_percentile(const uint64_t *sorted, uint64_t count, uint32_t percent);
/* Sort in ascending order. */
void muster_values_sort(uint64_t *values, uint64_t count);

/* Write a value as tables show it: "52.3 s", "12". */
void muster_number_text(const struct muster_number_type *type, uint64_t value, char *text,
                        size_t size);
/* Likewise p50 and p99, or "-" if there are none. */
void muster_percentiles_text(const struct muster_number_type *type,
                             const struct muster_number_total *total, char p50[static 32],
                             char p99[static 32]);

#endif
