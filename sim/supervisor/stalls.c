/* SPDX-License-Identifier: Apache-2.0 */
/* Classifies system calls, and asks the caller whether to delay a thread at one. */
#include "sim/supervisor/code/stacks.h"
#include "sim/supervisor/fs/file_events.h"
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/tracee/tracee.h"

#include <assert.h>

void muster_supervisor_watch_calls(int node, unsigned calls)
{
    assert(node < sv.node_count && sv.options.callbacks.stall);
    sv_machine(node)->watched_calls = calls;
}

static bool splices_from_pipe(const struct sv_thread *t)
{
    return sv_syscall_of(t)->kind == CALL_SPLICE && sv_file_as(t, t->arg[0], &sv_pipe_type);
}

static int descriptor_of(const struct sv_thread *t)
{
    return (int)t->arg[splices_from_pipe(t) ? 2 : 0];
}

static enum muster_supervisor_call transfer_kind(const struct sv_thread *t, bool writes)
{
    const struct sv_file *served = sv_file_of(t, descriptor_of(t));
    if (!served)
        return writes ? MUSTER_CALL_WRITE : MUSTER_CALL_READ;
    if (served->type == &sv_socket_type)
        return writes ? MUSTER_CALL_SEND : MUSTER_CALL_RECEIVE;
    return MUSTER_CALL_OTHER;
}

static enum muster_supervisor_call kind_of(const struct sv_thread *t)
{
    switch (sv_syscall_of(t)->kind) {
    case CALL_READ:
        return transfer_kind(t, false);
    case CALL_WRITE:
        return transfer_kind(t, true);
    case CALL_SPLICE:
        return transfer_kind(t, splices_from_pipe(t));
    case CALL_TRUNCATE:
        return MUSTER_CALL_WRITE;
    case CALL_SYNC:
        return MUSTER_CALL_SYNC;
    case CALL_OPEN:
        return (sv_open_flags(t) & (O_CREAT | O_TRUNC)) ? MUSTER_CALL_CREATE : MUSTER_CALL_OTHER;
    case CALL_CREATE:
    case CALL_LINK:
        return MUSTER_CALL_CREATE;
    case CALL_RENAME:
        return MUSTER_CALL_RENAME;
    case CALL_REMOVE:
        return MUSTER_CALL_REMOVE;
    case CALL_SLEEP:
    case CALL_OTHER:
        break;
    }
    return MUSTER_CALL_OTHER;
}

static const char *look_up_argument(const struct sv_thread *t, int position)
{
    const int directory = (sv_syscall_of(t)->flags & AT) ? (int)t->arg[position - 2] : AT_FDCWD;
    const char *path = sv_peek_path(t, t->arg[position - 1]);
    const struct sv_place place = sv_find_at(t, directory, path, false);
    if (place.mount && place.mount->kind == MOUNT_OVERLAY)
        return place.name; /* the call has yet to copy it into the run's directory */
    return sv_event_path_of_entry(t, place.real);
}

static void find_paths(const struct sv_thread *t, struct muster_supervisor_site *site)
{
    if (setjmp(sv.on_rejection))
        return; /* the handler will reject the path, too */
    const uint8_t *positions = sv_syscall_of(t)->paths;
    if (!positions[0])
        site->path[0] = sv_event_path_of_descriptor(t, descriptor_of(t));
    for (int i = 0; i < 2 && positions[i] && !t->call.is_retry; i++)
        site->path[i] = look_up_argument(t, positions[i]);
}

struct muster_supervisor_site *sv_watched_site(struct sv_thread *t)
{
    const unsigned watched = t->node->watched_calls;
    if (!watched || !sv_syscall_of(t)->name || !(watched >> kind_of(t) & 1))
        return NULL;
    struct muster_supervisor_site *site = sv_scratch(sizeof *site);
    *site = (struct muster_supervisor_site){.node = t->node->index,
                                            .thread = t->id,
                                            .call = kind_of(t)};
    if (site->call >= MUSTER_CALL_READ) {
        find_paths(t, site);
        if (!site->path[0] && !site->path[1])
            site->call = MUSTER_CALL_OTHER;
    }
    return site;
}

static int64_t ask(struct sv_thread *t, const struct muster_supervisor_site *site)
{
    if (t->hook.place && t->call.number == SYS_futex)
        return 0; /* it is still releasing the locks of its runtime */
    const int64_t delay = sv.options.callbacks.stall(sv.options.cookie, site);
    assert(delay >= 0);
    if (delay == 0)
        return 0;
    const char *path = site->path[site->path[1] != NULL];
    const char *text = t->breakpoint || t->hook.place
                           ? sv_code_location(t)
                           : sv_format("%s %s%s%s", site->is_after ? "after" : "before",
                                       sv_syscall_of(t)->name, path ? " " : "", path ? path : "");
    t->call.has_stalled = true;
    sv_notify((struct muster_supervisor_event){.kind = MUSTER_SV_STALLED,
                                               .node = site->node,
                                               .thread = site->thread,
                                               .data = text,
                                               .size = strlen(text)});
    return delay;
}

int64_t sv_stall_before(struct sv_thread *t, const struct muster_supervisor_site *site)
{
    return t->call.is_retry || t->call.has_stalled ? 0 : ask(t, site);
}

int64_t sv_stall_after(struct sv_thread *t, struct muster_supervisor_site *site, long *result)
{
    if (site->call == MUSTER_CALL_OTHER || t->process->has_ended)
        return 0;
    *result = sv_execute(t, *result);
    site->is_after = true;
    return *result < 0 || t->process->has_ended ? 0 : ask(t, site);
}

int64_t sv_stall_at_failpoint(struct sv_thread *t)
{
    const struct muster_supervisor_site site = {.node = t->node->index, .thread = t->id};
    return t->node->watched_calls >> MUSTER_CALL_OTHER & 1 ? ask(t, &site) : 0;
}
