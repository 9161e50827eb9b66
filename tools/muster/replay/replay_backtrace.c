/* SPDX-License-Identifier: Apache-2.0 */
/* The stack of a program that has crashed; see replay_inspect.h. */
#include "config/yaml/inert_text.h"
#include "sim/hosts.h"
#include "sim/match/call_stack.h"
#include "tools/muster/replay/replay_inspect.h"

#include <inttypes.h>
#include <limits.h>
#include <string.h>

#define FRAMES_MAX 30

void muster_replay_print_backtrace(FILE *out, const struct muster_trace *t,
                                   const struct muster_scenario *s)
{
    if (!t->property || !muster_host_of(s)->inspect)
        return;
    const uint64_t number = muster_replay_last_crash(t, MUSTER_NOBODY, 0).number;
    const struct muster_record *crash = number ? muster_trace_at(t, number - 1) : NULL;
    if (!crash)
        return;
    muster_inert_printf(out,
                        "\n    Backtrace of process %d on %s (%s at %" PRIu64 ".%03" PRIu64
                        " s), up to %d frames:\n",
                        (int)crash->process_exited.pid, t->names[crash->process],
                        strsignal((int)crash->process_exited.signal), crash->time / MUSTER_SECOND,
                        crash->time / MUSTER_MILLISECOND % 1000, FRAMES_MAX);
    const char *frame = crash->stack;
    if (!frame)
        fputs("      no symbols; try `muster replay TRACE --at crash --gdb`\n", out);
    for (int i = 0; i < FRAMES_MAX && frame && *frame; i++) {
        const int length = muster_stack_length(frame, 1, INT_MAX);
        muster_inert_printf(out, "      #%-2d %.*s\n", i, length, frame);
        frame += length + strspn(frame + length, " <");
    }
}
