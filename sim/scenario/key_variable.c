/* SPDX-License-Identifier: Apache-2.0 */
/* See key_variable.h. */
#include "sim/scenario/key_variable.h"

#include "sim/document/mentioned_variables.h"

#include <string.h>

#define SEPARATORS " \t\n;()"

/* Whether a shell command has a word KEY=VALUE, other than one that passes $KEY on. */
static bool assigns_key(const struct muster_doc *command)
{
    for (const char *at = command->text; at && (at = strstr(at, "KEY=")); at++) {
        const char *use = strstr(at, "$KEY");
        if ((at == command->text || strchr(SEPARATORS, at[-1])) &&
            (!use || use >= at + strcspn(at, SEPARATORS)))
            return true;
    }
    return false;
}

bool muster_commands_use_keys(const struct muster_doc *write, const struct muster_doc *read)
{
    return service_mentions_variable(write, "KEY") && service_mentions_variable(read, "KEY") &&
           !service_mentions_variable(read, "ID") && !assigns_key(write) && !assigns_key(read);
}
