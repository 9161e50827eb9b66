/* SPDX-License-Identifier: Apache-2.0 */
/* Any text as a file with certificates. */
#include "sim/scenario/certificate_dates.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define LATEST 4000000000

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct muster_validity newest = {0};
    char *text = calloc(size + 1, 1);
    assert(text);
    if (size > 0)
        memcpy(text, data, size);
    muster_certificates_read(&newest, text, LATEST);
    assert(newest.from == 0 || (newest.from <= LATEST && newest.from < newest.until));
    free(text);
    return 0;
}
