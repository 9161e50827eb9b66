/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as the .env file of a Compose project. */
#include "tests/fuzz/fuzz_target.h"
#include "tools/muster/new/compose.h"

#include <assert.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct compose c = {.source = ""};
    char *text = strndup(size ? (const char *)data : "", size);
    assert(text);
    compose_consider_env_file(&c, text);
    for (const struct compose_secret *s = c.secrets; s; s = s->next) {
        assert(s->value[0] && strlen(s->value) < size);
        if (!strstr(s->value, "$$")) /* which Compose would have escaped */
            assert(strcmp(compose_text(&c, s->value), TEXT(&c, "${%s}", s->name)) == 0);
    }
    free(text);
    muster_memory_free(&c.memory);
    return 0;
}
