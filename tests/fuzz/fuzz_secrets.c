/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as a template, and as packets that surround one of its secrets. */
#include "sim/scenario/stored/credentials.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <string.h>

#define SECRET "q7-Zx9/k2+w"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct muster_memory m = {0};
    struct credential_search x = {NULL, muster_redaction_new(&m), &m};
    struct muster_redacted_streams *streams = muster_memory_take(&m, sizeof *streams);
    const size_t whole = size + strlen(SECRET), packet = size ? 1 + data[0] : 1;
    char *text = muster_memory_take(&m, whole + 1), *shown = muster_memory_take(&m, whole + 1);
    if (size > 0)
        memcpy(text, data, size);
    credentials_add_from(&x, text, true);
    credentials_add_stated(&x, SECRET);
    memcpy(text + size, SECRET, sizeof SECRET);
    for (size_t at = 0; at < whole; at += packet) {
        struct muster_record r = {.kind = MUSTER_EVENT_NET_SENT, .connection = 1, .offset = at};
        r.data = (struct muster_bytes){(const uint8_t *)text + at,
                                       whole - at < packet ? whole - at : packet};
        memcpy(shown + at, muster_redact_record(x.found, streams, &r, &m).data.at, r.data.size);
    }
    for (size_t i = 0; i < whole; i++)
        assert(shown[i] == '*' || (i < size + MUSTER_REDACTED_MIN - 1 && shown[i] == text[i]));
    muster_redact_failure(x.found, text);
    assert(!strstr(text, SECRET));
    muster_memory_free(&m);
    return 0;
}
