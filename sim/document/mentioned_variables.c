/* SPDX-License-Identifier: Apache-2.0 */
/* See mentioned_variables.h. */
#include "sim/document/mentioned_variables.h"

#include <string.h>

#define NAME_CHARS "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

bool service_mentions_variable(const struct muster_doc *node, const char *name)
{
    const char *text = node && node->text ? node->text : "";
    for (const char *at = strchr(text, '$'); at; at = strchr(at, '$')) {
        at += at[1] == '(' || at[1] == '{' ? 2 : 1;
        if (strspn(at, NAME_CHARS) == strlen(name) && strncmp(at, name, strlen(name)) == 0)
            return true;
    }
    for (const struct muster_doc *child = node ? node->first : NULL; child; child = child->next)
        if (service_mentions_variable(child, name))
            return true;
    return false;
}
