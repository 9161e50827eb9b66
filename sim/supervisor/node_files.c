/* SPDX-License-Identifier: Apache-2.0 */
/* See node_files.h. */
#include "sim/supervisor/node_files.h"

#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"

int muster_supervisor_program_of(int node, int thread)
{
    const struct sv_thread *t = sv_thread_of(sv_machine(node), thread);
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
    return open_file(sv_machine(node), path);
}

static struct muster_supervisor_file find_file(const struct sv_thread *t, const char *path)
{
    const char *start = path[0] == '/' ? "" : sv_name_of_descriptor(t, AT_FDCWD);
    struct stat s;
    if (!start)
        sv_reject(ENOENT);
    const struct sv_place p = sv_find(t->node, sv_join(start, path), true);
    if (!p.mode || stat(p.real, &s) != 0)
        sv_reject(ENOENT);
    sv_inode_virtualize(t->node, &s, p.real, NULL);
    return (struct muster_supervisor_file){p.mode, p.name, p.real, !sv_below(p.real, sv.directory),
                                           s.st_mtime};
}

struct muster_supervisor_file muster_supervisor_find_file(int node, int pid, const char *path)
{
    static const struct muster_supervisor_file missing = {0};
    const struct sv_thread *t = sv_thread_of(sv_machine(node), pid);
    if (!t || sv.error[0])
        return missing;
    if (setjmp(sv.on_error))
        return missing;
    if (setjmp(sv.on_rejection))
        return missing;
    return find_file(t, path ? path : t->process->executable);
}

const char *muster_supervisor_real_root(int node)
{
    return sv_source_path(sv_machine(node)->mounts, "");
}

void muster_supervisor_set_file_time(const char *real, long seconds)
{
    struct stat s;
    if (sv.error[0] || stat(real, &s) != 0)
        return;
    sv_inode_copied(NULL, NULL, real);
    sv_inode_set_times(&s, (const struct timespec[]){{seconds, 0}, {seconds, 0}});
}

void muster_supervisor_lend_file(int node, const char *path, const char *real)
{
    struct sv_node *n = sv_machine(node);
    struct sv_mount *m = (struct sv_mount *)sv_mount_of(n, path);
    if (strcmp(m->name, path) != 0) {
        struct sv_mount *added = sv_alloc(sizeof *added);
        *added = (struct sv_mount){.next = m->next, .kind = MOUNT_DIRECT, .is_unlisted = true,
                                   .name = sv_copy_text(path), .device = m->device};
        m = m->next = added;
    }
    m->source = sv_copy_text(real);
    muster_supervisor_set_file_time(real, sv.options.epoch / SECOND);
}
