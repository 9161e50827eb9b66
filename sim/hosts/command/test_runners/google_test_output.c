/* SPDX-License-Identifier: Apache-2.0 */
/* The parser for GoogleTest and CTest, of which only the totals count. */
#include "sim/hosts/command/test_runners/test_reading.h"

static const struct summary summaries[] = {
    {"\\[  PASSED  ] [0-9]* test*", TOTALS, {" test"}},
    {"\\[  FAILED  ] [0-9]* test*, listed below:", TOTALS, {NULL}, {" test"}},
    {"No tests were found!!!", TOTALS},
    {"[0-9]*% tests passed, * out of *", TOTALS, {"out of "}, {" tests failed"}},
    {NULL},
};

static const char *const explanations[] = {
    "\\[  PASSED  ] 0 tests.",
    "No tests were found!!!",
    NULL,
};

const struct test_runner test_runner_google = {NULL, summaries, explanations};
