// SPDX-License-Identifier: Apache-2.0
// A process, a property and a wrapped library in C++, for the test of the public headers.
#include "sim/world.h"
#include "wrap/raft_properties.h"

namespace
{

void handle(void *, const muster_input *in, muster_effects *out)
{
    if (in->kind == MUSTER_IN_START)
        muster_put_note(out, MUSTER_NOTE_HEALTH, 1, 2);
}

void see(void *, muster_world *w, const muster_record *r)
{
    if (r->kind != MUSTER_EVENT_NOTE + MUSTER_NOTE_HEALTH)
        return;
    muster_judged(w);
    muster_violated(w, "%s has class %d", muster_world_scenario(w)->process->name,
                    static_cast<int>(r->health.class_));
}

} // namespace

int main(int argc, char **argv)
{
    muster_process plain{};
    plain.name = plain.summary = "plain";
    plain.size = [](const void *, const muster_place *) -> size_t { return 1; };
    plain.init = [](void *, const void *, const muster_place *) {};
    plain.handle = handle;
    plain.deadline = [](const void *) -> muster_time { return MUSTER_NEVER; };

    muster_wrapped wrapped{};
    wrapped.name = "wrapped";
    wrapped.start = [](void *) { muster_wrap_note(MUSTER_NOTE_HEALTH, 1, 3, 0, 0); };

    muster_property classless{};
    classless.name = classless.rule = classless.explain = "classless";
    classless.class_ = MUSTER_LIVENESS;
    classless.see = see;

    const muster_process *const processes[] = {&plain, muster_wrap_process(&wrapped), nullptr};
    const muster_property *const properties[] = {&classless, muster_raft_properties[0], nullptr};
    const muster_registry registry = {processes, properties};
    return muster_main(argc, argv, &registry);
}
