/* SPDX-License-Identifier: Apache-2.0 */
/* See test_outcome.h. */
#include "sim/hosts/command/output/test_outcome.h"

#include "sim/hosts/command/output/command_excerpt.h"

#define SOLE_MEMBER ") [single exception in " /* pytest's summary of an exception group */

enum test_outcome test_outcome_of_exception(const char *text)
{
    static const char *const types[] = {"Assertion", "ComparisonFailure", "MultipleFailuresError"};
    static const char *const starts[] = {"assert ", "assert(",        "assert.",
                                         "expect(", "Error: expect(", "Failed: "};
    const size_t type_size = strcspn(text, " :(");
    if (service_text_after(text, "Failed: Timeout") || strstr(text, ").resolves."))
        return TEST_ERROR;
    for (size_t i = 0; i < sizeof starts / sizeof *starts; i++)
        if (service_text_after(text, starts[i]))
            return TEST_ASSERTION;
    const bool is_type = text[type_size] != '(' || strstr(text, SOLE_MEMBER);
    for (size_t i = 0; is_type && i < sizeof types / sizeof *types; i++)
        if (memmem(text, type_size, types[i], strlen(types[i])))
            return TEST_ASSERTION;
    return TEST_ERROR;
}

enum test_outcome test_outcome_of_message(const char *text)
{
    static const char *const errors[] = {
        "connection refused", "connection reset", "connection closed", "broken pipe",
        "is unreachable", "no route to host", "no such host", "server misbehaving", "i/o timeout",
        "deadline exceeded", "timed out", "ECONNRE", ": EOF", "unexpected EOF", "bad connection",
        "closed network connection", "Received unexpected error", "on an `Err` value",
        "Os { code: ", SOLE_MEMBER};
    if (test_outcome_of_exception(text) == TEST_ASSERTION)
        return TEST_ASSERTION;
    for (size_t i = 0; i < sizeof errors / sizeof *errors; i++)
        if (strcasestr(text, errors[i]))
            return TEST_ERROR;
    /* An exception of a module, such as "requests.exceptions.ReadTimeout: …". */
    const size_t word = strcspn(text, " :");
    const bool is_qualified = memchr(text, '.', word) && service_text_after(text + word, ": ");
    return is_qualified || service_names_exception(text) ? TEST_ERROR : TEST_ASSERTION;
}
