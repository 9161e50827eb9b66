/* SPDX-License-Identifier: Apache-2.0 */
/* The limits of an operator's reason: see reason_limit.h. */
#include "live/log/reason_limit.h"

#include "core/records/pause.h"
#include "core/recovery/history.h"

#include <string.h>

#define QUOTED(x)  #x
#define DIGITS(x)  QUOTED(x)
#define IN_THE_LOG "; the log has all of it"

static bool fits_history(const char *reason)
{
    size_t size = 0;
    while (reason[size] >= ' ' && reason[size] <= '~' && !strchr("\"\\", reason[size]))
        size++;
    return size <= MUSTER_HISTORY_TEXT_MAX && reason[size] == 0;
}

const char *muster_live_reason_warning(uint64_t verb, const char *text)
{
    static const char of_trigger[] = "the history and MUSTER_REASON keep only " DIGITS(
        MUSTER_HISTORY_TEXT_MAX) " plain ASCII characters of the reason" IN_THE_LOG;
    static const char of_pause[] =
        "pause_asked keeps only " DIGITS(MUSTER_PAUSE_REASON_MAX) " bytes of the reason" IN_THE_LOG;
    const char *after_action = text + strcspn(text, " ");
    if (verb == MUSTER_VERB_TRIGGER)
        return fits_history(after_action + strspn(after_action, " ")) ? NULL : of_trigger;
    const bool is_pause = verb == MUSTER_VERB_PAUSE || verb == MUSTER_VERB_RESUME;
    return is_pause && strlen(text) > MUSTER_PAUSE_REASON_MAX ? of_pause : NULL;
}
