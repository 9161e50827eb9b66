/* SPDX-License-Identifier: Apache-2.0 */
/* See damaged_files.h. */
#include "sim/supervisor/fs/damaged_files.h"

#include "sim/supervisor/fs/disk_state.h"
#include "sim/supervisor/node_files.h"

struct sv_damage {
    struct sv_damage *next; /* an earlier one */
    char *real, *text;
    bool is_replaced; /* the program has rewritten the file */
};

void sv_damage_add(struct sv_disk *d, const char *real, const char *text)
{
    struct sv_damage *x = sv_alloc(sizeof *x);
    assert(real && text);
    *x = (struct sv_damage){d->damage, sv_copy_text(real), sv_copy_text(text)};
    d->damage = x;
}

void sv_damage_see_open(struct sv_disk *d, const char *real, uint64_t flags)
{
    struct sv_damage *x = d->damage;
    while (x && strcmp(x->real, real) != 0)
        x = x->next;
    if (!x)
        return;
    x->is_replaced |= (flags & O_TRUNC) != 0;
    if (!x->is_replaced && (flags & O_ACCMODE) != O_WRONLY)
        d->damage_met = x->text;
}

const char *muster_supervisor_last_damage_met(int node)
{
    return sv_machine(node)->disk->damage_met;
}
