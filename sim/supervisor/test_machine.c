/* SPDX-License-Identifier: Apache-2.0 */
/* See test_machine.h. */
#include "sim/supervisor/test_machine.h"

#include "sim/supervisor/code/modules.h"

/* Leaves a millisecond on either side of the snapshot, since start-up varies with the seed. */
#define PAUSE (3 * MILLISECOND)

void muster_supervisor_prepare_tests(int node, const char *home, void (*on_begin)(int64_t at))
{
    struct sv_node *n = sv_machine(node);
    n->clock.reading_cost = MICROSECOND; /* tests assert that one timestamp follows another */
    n->test.home = home && home[0] == '/' && !strpbrk(home, ":\n") ? sv_copy_text(home) : NULL;
    n->test.on_begin = on_begin;
    n->test.runs_suite = n->test.is_starting = true;
}

/* The threads of a launcher or a server without debug information do not count. */
void sv_test_thread_created(const struct sv_thread *t)
{
    if (!t->node->test.is_starting || !t->node->test.on_begin)
        return;
    for (const struct sv_module *m = sv_modules(t); m; m = m->next)
        if (!m->binary->is_runtime && sv_module_map(m)->count->places > 0)
            t->node->test.on_begin = NULL;
}

int64_t sv_tests_begin(const struct sv_thread *t)
{
    struct sv_node *n = t->node;
    if (!n->test.is_starting)
        return 0;
    n->test.is_starting = false;
    if (n->test.on_begin)
        n->test.on_begin((sv_now() + PAUSE - MILLISECOND) / MILLISECOND * MILLISECOND);
    return PAUSE;
}
