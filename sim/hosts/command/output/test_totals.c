/* SPDX-License-Identifier: Apache-2.0 */
/* See test_totals.h. */
#include "sim/hosts/command/output/test_totals.h"

#include <stddef.h>

/* A runner may report the same tests in text and in XML. */
struct test_counts test_totals_sum(const struct test_totals *t)
{
    struct test_counts sum = t->printed;
    sum.reports += t->tap.reports + t->xml.reports;
    sum.is_explained |= t->xml.reports > 0 || (t->cargo.empty > 0 && !t->cargo.has_other_output &&
                                               t->cargo.empty >= t->cargo.named);
    if (t->tap.reports > 0) {
        sum.ran += t->tap.ran;
        sum.failed += t->tap.failed;
    }
    sum.ran = t->xml.ran > sum.ran ? t->xml.ran : sum.ran;
    sum.failed = t->xml.failed > sum.failed ? t->xml.failed : sum.failed;
    return sum;
}

const char *test_totals_find_gap(const struct test_totals *t, uint64_t named)
{
    const struct test_counts sum = test_totals_sum(t);
    if (t->trouble[0])
        return t->trouble;
    if (sum.reports == 0 || t->unfinished > 0 || t->untotaled > 0)
        return "a test runner ended without its totals";
    return sum.failed > named ? "the totals have more failures than were named" : NULL;
}
