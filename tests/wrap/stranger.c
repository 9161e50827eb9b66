/* SPDX-License-Identifier: Apache-2.0 */
/* A process and properties as a newcomer writes them, with a bug for each way in which the fuzzer
 * could break its word. With MENDED in the environment, the program is the one without the bugs. */
#include "sim/process.h"

#include <stdlib.h>
#include <string.h>

enum bug { UNLUCKY, USURPS, SULKS, HOARDS, WARMS_UP, LEAKS_ADDRESS, LEAKS_LATE, REMEMBERS };
static const char *const bugs[] = {"unlucky",       "usurps",     "sulks",     "hoards", "warms_up",
                                   "leaks_address", "leaks_late", "remembers", NULL};
enum note { ALIVE = MUSTER_NOTE_CUSTOM, WRONG };

static bool mended;

struct member {
    uint32_t bug, index;
    bool restarted;
    uint64_t seed, ticks;
    muster_time next;
};

static int config_load(void *config, const struct muster_doc *mapping, struct muster_diagnostics *d)
{
    const struct muster_doc *word = muster_doc_get(mapping, "bug");
    return word ? muster_doc_word(word, bugs, config, d) : 0;
}

static size_t size(const void *config, const struct muster_place *place)
{
    (void)config, (void)place;
    return sizeof(struct member);
}

static void init(void *self, const void *config, const struct muster_place *place)
{
    *(struct member *)self = (struct member){.bug = *(const uint32_t *)config,
                                             .index = place->index,
                                             .next = MUSTER_NEVER};
}

static void send_address(struct member *m, struct muster_effects *out)
{
    uint8_t message[3000] = {0};
    const uintptr_t address = (uintptr_t)m >> 40;
    message[2900] = m->bug == LEAKS_ADDRESS || m->ticks == 7000 ? (uint8_t)address : 0;
    muster_effects_data(out, muster_effects_add(out, MUSTER_OUT_SEND), message, sizeof message);
}

/* True if the member does wrong at this tick. */
static bool misbehave(struct member *m, muster_time now, struct muster_effects *out)
{
    static uint64_t ticks_of_all_runs;
    ticks_of_all_runs++;
    if (m->bug == USURPS && m->index == 0 && m->ticks == 1)
        muster_put_note(out, MUSTER_NOTE_LEADER_ELECTED, 1, 0, now);
    if (m->bug == WARMS_UP && m->ticks == 1)
        muster_put_note(out, ALIVE, ticks_of_all_runs == 1 ? 111 : 222);
    if (m->bug == LEAKS_ADDRESS || m->bug == LEAKS_LATE)
        send_address(m, out);
    return (m->bug == UNLUCKY && m->ticks == 15 && m->seed % 64 == 0) ||
           (m->bug == USURPS && m->restarted && m->index == 0) ||
           (m->bug == HOARDS && m->ticks == 3) || (m->bug == REMEMBERS && ticks_of_all_runs > 200);
}

static void handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct member *m = self;
    if (in->kind == MUSTER_IN_START) {
        m->restarted = !(in->start.flags & MUSTER_START_BOOTSTRAP);
        m->seed = in->start.seed;
    } else if (in->kind != MUSTER_IN_TIMER) {
        return;
    }
    m->next = in->now + MUSTER_SECOND;
    m->ticks++;
    if (!mended && misbehave(m, in->now, out))
        muster_put_note(out, WRONG, 0);
    if (mended || m->bug != SULKS || !m->restarted)
        muster_put_note(out, ALIVE, 0);
    if (m->bug == HOARDS && m->ticks == 3) {
        struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_DISK);
        e->disk.operation = MUSTER_DISK_WRITE;
        e->disk.offset = 100000;
        muster_effects_data(out, e, "x", 1);
    }
}

static muster_time deadline(const void *self)
{
    return ((const struct member *)self)->next;
}

static const struct muster_process stranger = {
    .name = "stranger",
    .summary = "says every second that it is alive",
    .config_size = sizeof(uint32_t),
    .config_load = config_load,
    .size = size,
    .init = init,
    .handle = handle,
    .deadline = deadline,
    .note_names = (const char *const[]){"alive", "wrong", NULL},
};

/* Without the bug it is never put to the test. */
static void on_wrong(void *own, struct muster_world *w, const struct muster_record *r)
{
    (void)own;
    muster_judged(w);
    muster_violated(w, "%s does wrong", muster_world_name(w, r->process));
}

static const struct muster_property sane = {
    .name = "sane",
    .rule = "no member does wrong",
    .explain = "",
    .class = MUSTER_SAFETY,
    .on = (const struct muster_on[]){{MUSTER_EVENT_NOTE + WRONG, on_wrong}, {0}},
};

static void on_alive(void *own, struct muster_world *w, const struct muster_record *r)
{
    (void)w;
    *(muster_time *)own = r->time;
}

/* It takes for granted that the faults are long over. */
static void check_all_alive(void *self, struct muster_world *w)
{
    (void)self;
    muster_judged(w);
    for (uint32_t p = 0; p < muster_world_members(w); p++)
        if (*(muster_time *)muster_state_of(w, p) + 2 * MUSTER_SECOND < muster_world_now(w))
            muster_violated(w, "%s is silent", muster_world_name(w, p));
}

static const struct muster_property all_alive = {
    .name = "all_alive",
    .rule = "in the end all members are alive",
    .explain = "",
    .class = MUSTER_LIVENESS,
    .end = check_all_alive,
    .on = (const struct muster_on[]){{MUSTER_EVENT_NOTE + ALIVE, on_alive}, {0}},
    .per_process = sizeof(muster_time),
};

int main(int argc, char **argv)
{
    static const struct muster_process *const processes[] = {&stranger, NULL};
    static const struct muster_property *const properties[] = {&sane, &all_alive, NULL};
    static const struct muster_registry registry = {processes, properties};
    mended = getenv("MENDED") != NULL;
    return muster_main(argc, argv, &registry);
}
