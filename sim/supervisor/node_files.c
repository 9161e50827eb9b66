/* SPDX-License-Identifier: Apache-2.0 */
/* See node_files.h. */
#include "sim/supervisor/node_files.h"

#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"

int muster_supervisor_program_of(int node, int thread)
{
    const struct sv_thread *t = sv_thread_of(sv.nodes[node], thread);
    return t ? t->process->program : 0;
}

static FILE *open_file(struct sv_node *n, const char *path)
{
    const char *in_state = n->has_private_root ? NULL : sv_below(path, MUSTER_SUPERVISOR_DIRECTORY);
    const char *real = in_state ? sv_upper_path(n, in_state) : sv_find(n, path, true).real;
    struct stat st;
    return real && lstat(real, &st) == 0 && S_ISREG(st.st_mode) ? fopen(real, "re") : NULL;
}

FILE *muster_supervisor_open_file(int node, const char *path)
{
    if (sv.error[0])
        return NULL;
    if (setjmp(sv.on_error))
        return NULL;
    if (setjmp(sv.on_rejection))
        return NULL;
    return open_file(sv.nodes[node], path);
}
