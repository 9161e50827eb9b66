/* SPDX-License-Identifier: Apache-2.0 */
/* What happens when a thread reaches a breakpoint. See breakpoints.h. */
#include "sim/supervisor/code/breakpoints.h"
#include "sim/supervisor/code/covered_code.h"

static int compare_point(const void *point, const void *place)
{
    const uint32_t a = *(const uint32_t *)point, b = ((const struct sv_code_place *)place)->point;
    return (a > b) - (a < b);
}

static void stop_with(struct sv_thread *t, struct muster_supervisor_event event)
{
    event.node = t->node->index;
    event.thread = t->id;
    sv_deferred_serve(t);
    t->call.is_native = false;
    sv_notify(event);
}

static struct muster_supervisor_place place_at(const struct sv_binary *b, uint32_t point)
{
    const struct sv_code_place *found =
        bsearch(&point, b->map.places, b->map.count->places, sizeof *found, compare_point);
    assert(found);
    return sv_place_of(b, (uint32_t)(found - b->map.places));
}

/* Returns whether the place is still wanted. */
static bool reach_place(struct sv_thread *t, const struct sv_binary *b, uint32_t point)
{
    assert(t->node->code->places);
    const struct muster_supervisor_place p = place_at(b, point);
    bool keep = true;
    t->place_delay =
        t->node->code->places->reached(sv.options.cookie, t->node->index, t->id, &p, &keep);
    if (t->place_delay > 0) {
        const char *line = p.line ? sv_format(" (%s:%u)", basename(p.file), p.line) : "";
        const char *text = sv_format("at %s%s", p.function, line);
        stop_with(t, (struct muster_supervisor_event){
                         .kind = MUSTER_SV_STALLED, .data = text, .size = strlen(text)});
    }
    return keep;
}

/* Take the points at one address. Returns whether the breakpoint is still wanted. */
static bool reach_points(struct sv_thread *t, const struct sv_module *m, uint32_t first)
{
    const struct sv_binary *b = m->binary;
    const uint32_t address = b->map.points[first].address;
    uint8_t *marks = sv_marks_of(t->node, b);
    bool stays = false, was_needed = false;
    for (uint32_t i = first; i < b->map.count->points && b->map.points[i].address == address; i++) {
        was_needed |= sv_coverage_count(b, i);
        if (!marks || !marks[i])
            continue;
        was_needed = true;
        if (marks[i] & MARK_LINE) {
            const struct muster_supervisor_place p = place_at(b, i);
            t->node->code->lines.reached(t->node->code->lines.cookie, t->node->index, &p);
            marks[i] &= ~MARK_LINE;
        }
        if (marks[i] & MARK_FAILPOINT) {
            t->is_at_failpoint = true;
            stop_with(t, (struct muster_supervisor_event){.kind = MUSTER_SV_ENTERED,
                                                          .code = {&b->map, i}});
        }
        if ((marks[i] & MARK_PLACE) && !reach_place(t, b, i))
            marks[i] &= ~MARK_PLACE;
        stays |= marks[i] != 0;
    }
    const uint64_t page = (m->bias + address) / PAGE_BYTES * PAGE_BYTES;
    if (!was_needed) /* then probably neither are its neighbors */
        sv_breakpoints_update(t, m, page, page + PAGE_BYTES);
    return stays;
}

/* The first point at an address, if that has ever had a breakpoint; else UINT32_MAX. */
static uint32_t breakpoint_at(const struct sv_module *m, uint64_t address)
{
    if (!m || !m->binary->replaced)
        return UINT32_MAX;
    const struct sv_code_map *map = &m->binary->map;
    const uint32_t i = sv_code_point_from(map, address - m->bias);
    const bool exists = i < map->count->points && map->points[i].address == address - m->bias;
    return exists && m->binary->replaced[i] ? i : UINT32_MAX;
}

static void remove_breakpoint(const struct sv_thread *t, const struct sv_module *m, uint32_t point)
{
    const TRAP_WORD code = m->binary->replaced[point] ^ TRAP_CODE;
    sv_write_code(t, m->bias + m->binary->map.points[point].address, &code, sizeof code);
}

int sv_trap_take(struct sv_thread *t, int status)
{
    struct sv_registers r = {0};
    siginfo_t info = {0};
    ptrace(PTRACE_GETSIGINFO, t->real_id, 0, &info);
    sv_get_registers(t->real_id, &r);
    PC_OF(r) -= TRAP_ADVANCE;
    const bool is_instruction = info.si_code > 0 && info.si_code != TRAP_TRACE;
    const struct sv_module *m = is_instruction ? sv_module_at(t, PC_OF(r)) : NULL;
    const uint32_t point = breakpoint_at(m, PC_OF(r));
    if (!m || point == UINT32_MAX)
        return status;
    sv_set_registers(t->real_id, &r);
    const struct sv_code_counts *map = m->binary->map.count;
    if (PC_OF(r) - m->bias < map->go_start || PC_OF(r) - m->bias >= map->go_end)
        sv_trap_signal_restore(t); /* Go never runs the user's code with the signal blocked */
    const bool stays = reach_points(t, m, point), waits = t->is_at_failpoint || t->place_delay > 0;
    if (stays || waits)
        t->breakpoint = PC_OF(r);
    else
        remove_breakpoint(t, m, point);
    return stays && !waits ? sv_trap_leave(t) : 0;
}

/* After an injected call, the first step only leaves the kernel. */
static int step(struct sv_thread *t)
{
    for (siginfo_t info = {0}; info.si_code != TRAP_TRACE;) {
        const int status = sv_resume(t, PTRACE_SINGLESTEP);
        ptrace(PTRACE_GETSIGINFO, t->real_id, 0, &info);
        if (status >> 8 != SIGTRAP && info.si_code > 0 && info.si_signo != SIGCHLD)
            return status;
        if (status >> 8 != SIGTRAP) /* a signal that the program would not get anyway */
            info.si_code = 0;
    }
    return 0;
}

/* Where the step over a breakpoint has led, if that was a marked jump and is taken; else 0. */
static uint64_t loop_start(const struct sv_thread *t, const struct sv_module *m, uint64_t address)
{
    const uint8_t *marks = sv_marks_of(t->node, m->binary);
    const uint32_t last = sv_code_point_from(&m->binary->map, address - m->bias + 1) - 1;
    struct sv_registers r;
    const bool is_marked = marks && (marks[last] & MARK_LOOP);
    return is_marked && sv_get_registers(t->real_id, &r) == 0 && PC_OF(r) < address ? PC_OF(r) : 0;
}

/* No other thread runs meanwhile, so none can slip through. */
int sv_trap_leave(struct sv_thread *t)
{
    const uint64_t address = t->breakpoint;
    const struct sv_module *m = sv_module_at(t, address);
    const uint32_t point = breakpoint_at(m, address);
    t->breakpoint = 0;
    if (!m || point == UINT32_MAX) /* another thread has unloaded the code */
        return 0;
    remove_breakpoint(t, m, point);
    const bool was_blocked = sv_trap_signal_block(t, false);
    const int status = step(t);
    if (was_blocked)
        (void)sv_trap_signal_block(t, true);
    sv_breakpoints_update(t, m, address, address + 1);
    t->breakpoint = status ? 0 : loop_start(t, m, address);
    return t->breakpoint ? sv_trap_leave(t) : status;
}
