/* SPDX-License-Identifier: Apache-2.0 */
/* See python_group.h. */
#include "sim/hosts/command/output/python_group.h"

#include "sim/hosts/command/output/command_excerpt.h"

#include <fnmatch.h>

const char *python_group_flatten(bool *in_group, const char *line)
{
    const char *margin = line + strspn(line, " ");
    if (*margin != '|' && *margin != '+') {
        *in_group &= !strstr(line, PYTHON_TRACEBACK);
        return line;
    }
    /* A member may lack a traceback of its own, so the rule with its number counts as one. */
    if (strstr(margin, PYTHON_TRACEBACK) || fnmatch("+-*- [1-9]* ---*", margin, 0) == 0) {
        *in_group = true;
        return PYTHON_TRACEBACK;
    }
    if (!*in_group)
        return line;
    *in_group = *margin == '|';
    if (!*in_group || strstr(margin, " sub-exception"))
        return "";
    return margin + (margin[1] == ' ' ? 2 : 1);
}
