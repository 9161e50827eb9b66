/* SPDX-License-Identifier: Apache-2.0 */
/* See thread_states.h. */
#include "sim/supervisor/thread_states.h"

#include "sim/supervisor/code/stacks.h"
#include "sim/supervisor/fs/disk_state.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/tracee/tracee.h"

#define PYTHON_DUMP_SIGNAL 63 /* see muster_stalls.py */
#define DUMP_BYTES_MAX     (16U << 20)
#define DUMP_PAUSE_MAX     (20 * MILLISECOND) /* between two of its writes */
#define DUMP_TIME_MAX      SECOND
#define FRAME_SEPARATOR    " < "

/* Of each node: what its JVMs have printed from the start of a deadlock's report, as it stops. */
static struct parting_dump {
    bool is_awaited;
    size_t size;
    char text[64 << 10];
} parting[MUSTER_SUPERVISOR_NODES_MAX];

unsigned muster_supervisor_count_threads(int node)
{
    const struct sv_thread *t;
    unsigned count = 0;
    TAILQ_FOREACH (t, &sv_machine(node)->threads, in_node)
        count++;
    return count;
}

unsigned muster_supervisor_count_spawned(int node, int64_t born_by)
{
    const struct sv_thread *t;
    unsigned count = 0;
    TAILQ_FOREACH (t, &sv_machine(node)->threads, in_node)
        count += t->id != t->process->id && t->born <= born_by;
    return count;
}

int64_t muster_supervisor_thread_ran(int node, int thread)
{
    const struct sv_thread *t;
    TAILQ_FOREACH (t, &sv_machine(node)->threads, in_node)
        if (t->id == thread)
            return t->ran;
    return 0;
}

bool muster_supervisor_is_stuck(void)
{
    if (sv.suspended || sv.heap_size > (size_t)sv.node_count) /* this is asked at every step */
        return false;
    size_t writebacks = 0; /* those timers never end, and wake no thread */
    for (int i = 0; i < sv.node_count; i++)
        writebacks += sv.nodes[i]->disk->ticker.slot != 0;
    bool is_stuck = sv.heap_size == writebacks && STAILQ_EMPTY(&sv.notices) &&
                    TAILQ_EMPTY(&sv.changed_endpoints) && !sv.error[0];
    for (int i = 0; is_stuck && i < sv.node_count; i++)
        is_stuck = muster_supervisor_is_idle(i);
    return is_stuck;
}

static const char *name_of(const struct sv_process *p)
{
    return p->executable ? basename(p->executable) : "?";
}

/* 0: the process cannot print its stacks. */
static int dump_signal(const struct sv_process *p)
{
    int number = strstr(name_of(p), "py") ? PYTHON_DUMP_SIGNAL : 0;
    if (p->go.monitor || strcmp(name_of(p), "java") == 0)
        number = SIGQUIT;
    return (p->actions.caught & SIGNAL_BIT(number)) ? number : 0;
}

static void dump_thread(const struct sv_thread *t, void (*print)(void *, const char *),
                        void *cookie)
{
    const bool waits = t->wait != RUNNABLE && t->wait != FOR_CPU;
    print(cookie, sv_format("thread %d of %s %s%s%s", t->id, name_of(t->process),
                            waits ? "waits in " : "is running", waits ? sv_syscall_of(t)->name : "",
                            waits && t->timeout.slot ? ", with a timeout" : ""));
    for (const char *frame = sv_stack_of(t, ALL_FRAMES); frame;) {
        const char *end = strstr(frame, FRAME_SEPARATOR);
        print(cookie, sv_format("    %.*s", end ? (int)(end - frame) : INT_MAX, frame));
        frame = end ? end + strlen(FRAME_SEPARATOR) : NULL;
    }
}

static void request_dump(struct sv_process *p)
{
    parting[p->node->index].is_awaited = false;
    p->is_dumping = dump_signal(p) == SIGQUIT;
    sv_signal_send(p, NULL, (siginfo_t){.si_signo = dump_signal(p)});
}

void muster_supervisor_dump_threads(int node, void (*print)(void *cookie, const char *line),
                                    void *cookie)
{
    const struct sv_thread *t;
    struct sv_process *p;
    if (setjmp(sv.on_error))
        return;
    TAILQ_FOREACH (t, &sv_machine(node)->threads, in_node)
        if (!dump_signal(t->process))
            dump_thread(t, print, cookie);
    sv_bytes_drop(&sv.dump, sv.dump.size);
    TAILQ_FOREACH (p, &sv_machine(node)->processes, in_node)
        if (!p->has_ended && dump_signal(p))
            request_dump(p);
}

static bool is_jvms_own(const struct sv_thread *t)
{
    char name[16] = "";
    FILE *in = fopen(sv_format("/proc/%d/comm", t->real_id), "re");
    const bool has_name = in && fgets(name, sizeof name, in);
    if (in)
        (void)fclose(in);
    return has_name && (strcmp(name, "VM Thread\n") == 0 || strcmp(name, "Signal Dispatch") == 0);
}

/* The program's own output must pass, because the run goes on. */
static bool take_parting(const struct sv_thread *t, const char *text, size_t size)
{
    static const char start[] = "Found one Java-level";
    struct parting_dump *d = &parting[t->node->index];
    if (!is_jvms_own(t))
        return false;
    if (d->size > 0 || memmem(text, size, start, strlen(start))) {
        size = MIN(size, sizeof d->text - 1 - d->size);
        memcpy(d->text + d->size, text, size);
        d->size += size;
    }
    return true;
}

void muster_supervisor_request_parting_dump(int node)
{
    struct sv_process *p;
    TAILQ_FOREACH (p, &sv_machine(node)->processes, in_node)
        if (!p->has_ended && !p->go.monitor && dump_signal(p) == SIGQUIT)
            request_dump(p);
    parting[node].is_awaited = true;
    parting[node].size = 0;
}

const char *muster_supervisor_parting_dump(int node)
{
    parting[node].text[parting[node].size] = 0;
    return parting[node].text;
}

bool sv_take_dump(const struct sv_thread *t)
{
    const uint64_t stream = t->process->go.monitor ? STDERR_FILENO : STDOUT_FILENO;
    if (!t->process->is_dumping || t->call.number != SYS_write || t->arg[0] != stream ||
        t->arg[2] > DUMP_BYTES_MAX - sv.dump.size)
        return false;
    char *text = sv_scratch(t->arg[2]);
    const size_t size = sv_try_peek(t, t->arg[1], text, t->arg[2]);
    if (parting[t->node->index].is_awaited)
        return take_parting(t, text, size);
    sv_bytes_add(&sv.dump, text, size);
    return true;
}

char *muster_supervisor_dump(void)
{
    sv_bytes_add(&sv.dump, "", 1);
    return sv.dump.at + sv.dump.start;
}

static void await_dump(int node)
{
    const int64_t limit = sv_now() + DUMP_TIME_MAX;
    for (int i = 0; i < sv.node_count; i++)
        muster_supervisor_pause(i, i != node);
    muster_supervisor_watch_calls(node, 0);
    for (int64_t until = sv_now() + DUMP_PAUSE_MAX; sv_now() < MIN(until, limit);) {
        const size_t size = sv.dump.size;
        STAILQ_INIT(&sv.notices);
        sv_ignore_endpoints();
        sv_schedule(until);
        sv_collect(false);
        until = sv.dump.size > size ? sv_now() + DUMP_PAUSE_MAX : until;
    }
}

static void take_last_dump(int node, bool includes_go)
{
    struct sv_process *p;
    bool is_requested = false;
    TAILQ_FOREACH (p, &sv_machine(node)->processes, in_node) {
        if (p->has_ended || dump_signal(p) != SIGQUIT || (p->go.monitor && !includes_go))
            continue;
        request_dump(p);
        is_requested = true;
    }
    if (is_requested)
        await_dump(node);
}

const char *muster_supervisor_last_dump(int node, bool includes_go)
{
    if (sv.error[0])
        return "";
    sv_bytes_drop(&sv.dump, sv.dump.size);
    if (setjmp(sv.on_error) == 0)
        take_last_dump(node, includes_go);
    return muster_supervisor_dump();
}
