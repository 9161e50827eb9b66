/* SPDX-License-Identifier: Apache-2.0 */
/* Looks for a program as execvp does. */
#include "live/program_path.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

bool muster_live_is_program(const char *name)
{
    const char *path = getenv("PATH");
    char one[4096];
    if (strchr(name, '/'))
        return access(name, X_OK) == 0;
    while (path && *path) {
        size_t size = strcspn(path, ":");
        int n = snprintf(one, sizeof one, "%.*s/%s", (int)size, path, name);
        if (n < (int)sizeof one && access(one, X_OK) == 0)
            return true;
        path += size + (path[size] == ':');
    }
    return false;
}
