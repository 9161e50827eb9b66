/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as the file of a known server. It is added exactly if there is no error, and then its
 * optional keys have the forms that their readers expect. */
#include "tests/fuzz/fuzz_target.h"
#include "tools/muster/new/known_servers.h"

#include <assert.h>
#include <string.h>

static const char base[] = "{title: A, group: a, port: 1, program: a, install: a, keys: a}";

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct muster_diagnostics d;
    struct muster_memory m = {0};
    struct muster_sources sources = {0};
    struct known_servers all = {};
    const char *text = size ? (const char *)data : "";
    memset(&d, 0, sizeof d);
    known_servers_add(&all, 0, muster_source_add(&sources, "base", base, strlen(base)), &m, &d);
    known_servers_add(&all, 0, muster_source_add(&sources, "x", text, size), &m, &d);
    muster_sources_free(&sources);
    const struct known_server *s = all.at;
    assert(all.count == 1U + (d.errors == 0) && s->port > 0 && s->group[0] && s->keys[0]);
    assert(known_text(s, "socket", "output") && known_text(s, "user", "default"));
    for (const struct muster_doc *v = known_first(s, "variables", NULL); v; v = v->next)
        assert(v->key && v->text);
    for (const struct muster_doc *w = known_first(s, "procfile", "programs"); w; w = w->next)
        assert(known_lists(s, "procfile", "programs", w->text));
    muster_memory_free(&m);
    return 0;
}
