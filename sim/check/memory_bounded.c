/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a process writes nothing outside of its memory. */
#include "sim/check/handlers.h"

/* The last input of a process. */
struct process {
    uint64_t number; /* of the record; 0: there was none */
    uint16_t kind;
};

__attribute__((cold, noinline)) static void report_overrun(struct muster_world *w, uint32_t process,
                                                           const struct process *last)
{
    muster_violated(w, "%s has written outside of its memory, at the latest in record " U64 " (%s)",
                    muster_world_name(w, process), last->number,
                    muster_event_type(last->kind)->name);
}

static inline void judge_guards(struct muster_world *w, uint32_t process,
                                const struct process *last)
{
    if (last->number == 0)
        return;
    muster_judged(w);
    if (!muster_world_bounded(w, process))
        report_overrun(w, process, last);
}

HANDLER(on_input, struct process, p)
{
    judge_guards(w, r->process, p);
    *p = (struct process){r->number, r->kind};
}

static void end(void *self, struct muster_world *w)
{
    for (uint32_t p = 0; p < muster_world_members(w); p++)
        judge_guards(w, p, muster_state_of(w, p));
}

/* The last input is only named in the verdict. */
static void digest(const void *self, const struct muster_world *w, struct muster_digest *d)
{
    for (uint32_t p = 0; p < muster_world_members(w); p++)
        muster_digest_word(d, muster_world_bounded(w, p));
}

static const struct muster_on on[] = {ON_EACH_INPUT(on_input), {0}};

const struct muster_property muster_check_memory_bounded = {
    .name = "memory_bounded",
    .rule = "a process writes only within the memory that it requested",
    .explain =
        "A process requests its memory once, through size() (in core/, core/banned.h makes heap "
        "use a compile error). Each arena lies between two 64-byte guards, checked before each "
        "input and at the end. Writes that skip a guard are left to the sanitizers, and those "
        "inside the arena to assertions. A violation means that size() disagrees with what init() "
        "and handle() use.",
    .by_default = true,
    .per_process = sizeof(struct process),
    .on = on,
    .end = end,
    .digest = digest,
};
