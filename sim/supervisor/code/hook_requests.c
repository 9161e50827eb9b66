/* SPDX-License-Identifier: Apache-2.0 */
/* Answers the requests of hook_protocol.h. */
#include "sim/supervisor/code/hooks.h"

#include "sim/supervisor/code/breakpoints.h"
#include "sim/supervisor/hook_protocol.h"
#include "sim/supervisor/test_machine.h"
#include "sim/supervisor/tracee/tracee.h"

#define TEXT_MAX (16 << 20)

static long with_delay(int64_t delay)
{
    return HOOK_ANSWERED |
           MIN(delay / MICROSECOND, INT_MAX >> HOOK_DELAY_SHIFT) << HOOK_DELAY_SHIFT;
}

/* The caller frees it. */
static char *peek_text(const struct sv_thread *t)
{
    const size_t size = MIN((uint32_t)t->arg[3], TEXT_MAX);
    char *text = sv_alloc(size + 1);
    (void)sv_try_peek(t, t->arg[2], text, size);
    return text;
}

static int64_t stall_at(struct sv_thread *t, const struct sv_hook_place *p, uint64_t mark_address)
{
    const struct muster_supervisor_place_callbacks *c =
        t->node->code ? t->node->code->places : NULL;
    bool keep = c != NULL;
    uint8_t marks;
    const int64_t delay =
        c ? c->reached(sv.options.cookie, t->node->index, t->id, &p->place, &keep) : 0;
    if (!keep && sv_try_peek(t, mark_address, &marks, 1) == 1)
        sv_write_code(t, mark_address, &(uint8_t){marks & ~HOOK_MAY_STALL}, 1);
    return delay;
}

/* The events wait for the stack. At a failpoint, the fault then lands on the hook's short sleep. */
static long reach(struct sv_thread *t, uint32_t id, uint8_t marks)
{
    const struct sv_hook_place *p = sv_hook_place_at(t, id);
    if (!p)
        return -EINVAL;
    const int64_t delay =
        marks & HOOK_MAY_STALL ? stall_at(t, p, t->process->code.hook.marks + id) : 0;
    t->hook.marks = (marks & (HOOK_AT_ENTRY | HOOK_AT_LINE)) | (delay > 0 ? HOOK_MAY_STALL : 0);
    t->hook.place = t->hook.marks ? p : NULL;
    return with_delay(t->hook.marks ? MAX(delay, MICROSECOND) : 0);
}

static void notify(const struct sv_thread *t, enum muster_supervisor_event_kind kind,
                   const char *text)
{
    sv_notify((struct muster_supervisor_event){
        .kind = kind, .node = t->node->index, .thread = t->id, .data = text, .size = strlen(text)});
}

static void notify_failpoints(const struct sv_thread *t, bool is_entry)
{
    const char *name;
    for (unsigned i = 0; (name = sv_hook_failpoint(t, t->hook.place, is_entry, i)); i++)
        notify(t, MUSTER_SV_ENTERED, name);
}

/* Records refer to a stack, so it stays until the end of the run. */
static void take_stack(struct sv_thread *t)
{
    if (t->arg[2] == 0) {
        memset(&t->hook, 0, sizeof t->hook);
        return;
    }
    t->hook.stack = (uint32_t)t->arg[3] > 0 ? peek_text(t) : NULL;
    if (t->hook.marks & HOOK_AT_ENTRY)
        notify_failpoints(t, true);
    if (t->hook.marks & HOOK_AT_LINE)
        notify_failpoints(t, false);
    if (t->hook.marks & HOOK_MAY_STALL)
        notify(t, MUSTER_SV_STALLED, "");
    t->hook.marks = 0;
}

long sv_hook_serve(struct sv_thread *t)
{
    char *text = NULL;
    if (t->call.number != SYS_prctl || (uint32_t)t->arg[0] != HOOK_OPTION) {
        sv_hook_read_log(t);
        return 0;
    }
    switch ((uint32_t)t->arg[1]) {
    case HOOK_BEGIN_TESTS:
        return with_delay(sv_tests_begin(t)) | (t->node->test.is_reseeded ? HOOK_FLAG : 0);
    case HOOK_REACH:
        return reach(t, (uint32_t)t->arg[2], (uint8_t)t->arg[3]);
    case HOOK_ATTACH:
        t->process->code.hook = (struct sv_process_hook){.marks = t->arg[2], .log = t->arg[3]};
        break;
    case HOOK_DECLARE:
        sv_hook_declare(t, text = peek_text(t));
        break;
    case HOOK_STACK:
        take_stack(t);
        break;
    case HOOK_WARN:
        text = peek_text(t);
        sv_notify((struct muster_supervisor_event){
            .kind = MUSTER_SV_NOTED, .node = t->node->index, .data = text, .size = strlen(text)});
        break;
    default:
        return -EINVAL;
    }
    sv_free(text);
    return HOOK_ANSWERED;
}
