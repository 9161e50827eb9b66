/* SPDX-License-Identifier: Apache-2.0 */
/* Looks for a program as execvp does. */
#include "live/os/program_path.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static bool is_executable(const char *path)
{
    return access(path, X_OK) == 0;
}

static bool is_executable_file(const char *path)
{
    struct stat s;
    return stat(path, &s) == 0 && S_ISREG(s.st_mode) && is_executable(path);
}

static bool find(const char *name, bool (*fits)(const char *path), char found[PATH_MAX])
{
    const char *path = getenv("PATH");
    if (strchr(name, '/'))
        return snprintf(found, PATH_MAX, "%s", name) < PATH_MAX && fits(found);
    while (path && *path) {
        size_t size = strcspn(path, ":");
        int n = snprintf(found, PATH_MAX, "%.*s/%s", (int)size, path, name);
        if (n < PATH_MAX && fits(found))
            return true;
        path += size + (path[size] == ':');
    }
    return false;
}

bool muster_live_is_program(const char *name)
{
    char found[PATH_MAX];
    return find(name, is_executable, found);
}

static bool is_absolute_executable_file(const char *path)
{
    return path[0] == '/' && is_executable_file(path);
}

bool muster_live_locate_program(const char *name, char found[PATH_MAX])
{
    return find(name, is_absolute_executable_file, found);
}

/* As for the kernel, a carriage return is part of the word before it. */
static const char *interpreter_problem(char *line)
{
    static const char crlf[] = "its #! line ends in CRLF; save it with LF line endings";
    char *rest = NULL;
    const bool has_return = strchr(line, '\r') != NULL;
    const char *interpreter = strtok_r(line, " \t\n", &rest);
    if (!interpreter)
        return NULL;
    const char *argument = strtok_r(NULL, " \t\n", &rest), *base = strrchr(interpreter, '/');
    const bool uses_env = base && strcmp(base, "/env") == 0 && argument && argument[0] != '-';
    if (!is_executable_file(interpreter) || (uses_env && !muster_live_is_program(argument)))
        return has_return ? crlf : "the interpreter in its #! line is missing";
    const bool is_shell = base && (strcmp(base, "/sh") == 0 || strcmp(base, "/bash") == 0);
    return has_return && is_shell ? crlf : NULL;
}

const char *muster_live_program_problem(const char *name)
{
    char path[PATH_MAX], line[256];
    if (!find(name, is_executable_file, path))
        return muster_live_is_program(name) ? "it is not a regular file"
                                            : "it is missing or not executable";
    FILE *file = fopen(path, "re");
    if (!file)
        return NULL; /* a binary need not be readable */
    const bool is_script = fgets(line, sizeof line, file) && strncmp(line, "#!", 2) == 0;
    (void)fclose(file);
    return is_script ? interpreter_problem(line + 2) : NULL;
}
