/* SPDX-License-Identifier: Apache-2.0 */
/* What test runners say about their own runs: how many tests ran, how many failed, and whether
 * anything failed outside a test. A command may run several, so the totals are sums. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_TEST_TOTALS_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_TEST_TOTALS_H

#include <stdint.h>

struct test_counts {
    uint32_t reports;     /* summaries, or XML suites, that were complete */
    uint64_t ran, failed; /* a skipped test is neither */
    /* A runner has counted a skipped test, or said that it found none. Without that, a `ran` of 0
     * may come from a script's own output, or omit the tests of a custom harness. */
    bool is_explained;
};

/* Empty when zeroed. */
struct test_totals {
    struct test_counts printed, xml;
    char trouble[160]; /* the first line about a failure outside a test; else empty */
    uint32_t unfinished; /* runners that have announced themselves, and not their totals */
    uint64_t untotaled;  /* failed tests of a Go binary that has not ended */
    struct {
        uint32_t named, empty; /* test binaries that it has announced, and that had no test */
        bool has_other_output; /* after the first of those, as of a custom harness */
    } cargo;
    struct test_counts tap; /* the points before a plan, unless Node's totals replace them */
};

/* The best evidence of all sources. `reports` is 0 if no runner has given totals. */
struct test_counts test_totals_sum(const struct test_totals *t);
/* Null if the totals show that nothing but so many named tests has failed. Else a clause that says
 * why not, which lives as long as *t. */
const char *test_totals_find_gap(const struct test_totals *t, uint64_t named);

#endif
