/* SPDX-License-Identifier: Apache-2.0 */
/* See health_report.h. */
#include "live/health/health_report.h"

#include "live/health/health_json.h"
#include "live/os/saved_json.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

/* Whether "numbers" stands before a colon anywhere. */
static bool mentions_key(struct muster_bytes output)
{
    static const char key[] = "\"numbers\"";
    const uint8_t *at = output.at, *end = output.at + output.size;
    while ((at = memmem(at, (size_t)(end - at), key, sizeof key - 1))) {
        for (at += sizeof key - 1; at < end && isspace(*at);)
            at++;
        if (at < end && *at == ':')
            return true;
    }
    return false;
}

bool muster_health_is_report(struct muster_bytes output, char *why, size_t size)
{
    char problem[200] = "larger than 1 MiB";
    why[0] = 0;
    if (output.size == 0 || !mentions_key(output) || !muster_health_begins_like_object(output))
        return false;
    json_t *root = output.size <= MUSTER_HEALTH_FILE_MAX
                       ? muster_saved_json_parse(output, problem, sizeof problem)
                       : NULL;
    if (!root)
        (void)snprintf(why, size, "the output cannot be read, so its numbers are unknown: %s",
                       problem);
    const bool is_report = json_object_get(root, "numbers") != NULL;
    json_decref(root);
    return is_report;
}
