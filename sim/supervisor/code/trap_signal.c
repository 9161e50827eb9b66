/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps breakpoints from changing a program's handling of SIGTRAP.
 *
 * At a trap while the signal is blocked, the kernel unblocks it and removes its handler. Changes of
 * the mask do not stop, so only the lost handler tells that it was blocked. A program without a
 * handler therefore gets a marker in its place, which never runs. */
#include "sim/supervisor/code/breakpoints.h"
#include "sim/supervisor/tracee/frozen_process.h"

#define MARKER   2 /* above SIG_DFL and SIG_IGN */
#define TRAP_BIT SIGNAL_BIT(SIGTRAP)

/* The action that the kernel is to have. */
static uint64_t share_marked(const struct sv_process *p)
{
    struct sv_trap_action action = p->code.trap_action;
    action.handler = MAX(action.handler, MARKER);
    action.flags &= ~(uint64_t)SA_RESETHAND;
    return sv_share(&action, sizeof action);
}

void sv_trap_signal_exec(struct sv_thread *t)
{
    struct sv_process *p = t->process;
    p->code.trap_action.handler = (uint64_t)((p->actions.ignored & TRAP_BIT) ? SIG_IGN : SIG_DFL);
    KERNEL(t, rt_sigaction, SIGTRAP, share_marked(p), 0, sizeof(uint64_t));
}

long sv_trap_signal_action(struct sv_thread *t)
{
    struct sv_trap_action *action = &t->process->code.trap_action;
    const struct sv_trap_action old = *action;
    t->call.is_free = true;
    if (t->arg[3] != sizeof old.mask)
        return -EINVAL;
    if (t->arg[1]) {
        PEEK(t, t->arg[1], *action);
        action->mask &= ~(SIGNAL_BIT(SIGKILL) | SIGNAL_BIT(SIGSTOP));
        KERNEL(t, rt_sigaction, SIGTRAP, share_marked(t->process), 0, sizeof old.mask);
    }
    return POKE(t, t->arg[2], old);
}

bool sv_trap_signal_deliver(struct sv_process *p)
{
    struct sv_trap_action *action = &p->code.trap_action;
    if (action->handler < MARKER)
        return false;
    if (action->flags & SA_RESETHAND) {
        action->handler = (uint64_t)SIG_DFL;
        p->actions.caught &= ~TRAP_BIT;
    }
    return true;
}

bool sv_trap_signal_block(const struct sv_thread *t, bool blocks)
{
    uint64_t mask = 0;
    ptrace(PTRACE_GETSIGMASK, t->real_id, sizeof mask, &mask);
    const bool was_blocked = mask & TRAP_BIT;
    if (was_blocked != blocks)
        ptrace(PTRACE_SETSIGMASK, t->real_id, sizeof mask, &(uint64_t){mask ^ TRAP_BIT});
    return was_blocked;
}

void sv_trap_signal_restore(struct sv_thread *t)
{
    struct sv_registers r = {0};
    if (strtoull(sv_real_status(t->real_id, "SigCgt"), NULL, 16) & TRAP_BIT)
        return;
    sv_get_registers(t->real_id, &r);
    INJECT(t->real_id, rt_sigaction, SIGTRAP, share_marked(t->process), 0, sizeof(uint64_t));
    CALL_OF(r) = NO_CALL;
    sv_set_registers(t->real_id, &r);
    (void)sv_trap_signal_block(t, true);
}
