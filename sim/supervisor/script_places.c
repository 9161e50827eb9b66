/* SPDX-License-Identifier: Apache-2.0 */
/* See script_places.h. */
#include "sim/supervisor/script_places.h"

#include "sim/supervisor/code/breakpoints.h"
#include "sim/supervisor/test_machine.h"
#include "sim/supervisor/tracee/tracee.h"

#define PLACE_OPTION   0x6d757374
#define ASSUMED_PLACES 1024 /* an interpreter loads its code bit by bit */

enum { ANSWERED = 1, WANTED_AGAIN = 2, RESEEDED = 2 };

long sv_serve_script_place(const struct sv_thread *t)
{
    char text[2 * PATH_MAX], *at = text;
    if (t->call.number != SYS_prctl || (uint32_t)t->arg[0] != PLACE_OPTION)
        return 0;
    if (t->arg[1] == 0)
        return ANSWERED | (t->node->test.is_reseeded ? RESEEDED : 0) |
               sv_tests_begin(t) / MICROSECOND << 2;
    const struct muster_supervisor_place_callbacks *callbacks =
        t->node->code ? t->node->code->places : NULL;
    if (!callbacks)
        return ANSWERED;
    text[sv_try_peek(t, t->arg[1], text, sizeof text - 1)] = 0;
    struct muster_supervisor_place place = {.id = sv_hash(0, text, strlen(text)),
                                            .count = ASSUMED_PLACES};
    place.is_dependency = strtoul(at, &at, 10) != 0;
    place.line_rank = (uint32_t)strtoul(at, &at, 10);
    place.line = (uint32_t)strtoul(at, &at, 10);
    at += strspn(at, " ");
    place.function = strsep(&at, "\t");
    place.file = at;
    if (!place.file)
        return -EINVAL;
    bool keep = true;
    const int64_t delay =
        callbacks->reached(sv.options.cookie, t->node->index, t->id, &place, &keep);
    if (delay > 0)
        sv_notify((struct muster_supervisor_event){
            .kind = MUSTER_SV_STALLED, .node = t->node->index, .thread = t->id, .data = ""});
    return ANSWERED | (keep ? WANTED_AGAIN : 0) | MIN(delay / MICROSECOND, INT_MAX >> 2) << 2;
}
