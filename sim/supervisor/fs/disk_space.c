/* SPDX-License-Identifier: Apache-2.0 */
/* The space on a full disk: what programs have deleted since the fault began, less what they have
 * used again. Truncating frees nothing, so that rewriting a file in place still meets the fault. */
#include "sim/supervisor/fs/disk_state.h"
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/fs/open_files.h"

/* The blocks of a deleted file. They are free once it is closed. */
struct sv_freed {
    struct sv_freed *next;
    uint64_t fault;
    uint64_t open_inode; /* virtual; 0: closed */
    off_t bytes;
};

static uint64_t fault_for(const struct sv_disk *d, const char *name)
{
    const struct muster_supervisor_callbacks *c = &sv.options.callbacks;
    return c->full_disk ? c->full_disk(sv.options.cookie, d->node->index, name ? name : "") : 0;
}

void sv_disk_free_space(struct sv_disk *d, const struct sv_target *x, off_t bytes)
{
    const uint64_t fault = bytes > 0 ? fault_for(d, x->name) : 0;
    if (!fault)
        return;
    struct sv_freed *f = sv_alloc(sizeof *f);
    *f = (struct sv_freed){d->freed, fault, sv_inode_number(&x->status), bytes};
    d->freed = f;
}

off_t sv_disk_space(struct sv_disk *d, const char *name)
{
    const uint64_t fault = d->freed ? fault_for(d, name) : 0;
    off_t total = 0;
    for (struct sv_freed *f = d->freed; f && fault; f = f->next) {
        if (f->fault == fault && !(f->open_inode && sv_inode_is_open(d->node, f->open_inode))) {
            f->open_inode = 0;
            total += f->bytes;
        }
    }
    return total;
}

void sv_disk_use_space(struct sv_disk *d, const char *name, off_t bytes)
{
    const uint64_t fault = d->freed ? fault_for(d, name) : 0;
    for (struct sv_freed **at = &d->freed, *f; fault && bytes > 0 && (f = *at);) {
        const off_t part = f->fault == fault && !f->open_inode ? MIN(bytes, f->bytes) : 0;
        bytes -= part;
        f->bytes -= part;
        if (f->bytes > 0) {
            at = &f->next;
        } else {
            *at = f->next;
            sv_free(f);
        }
    }
}
