/* SPDX-License-Identifier: Apache-2.0 */
/* Shortens paths: see shown_path.h. */
#include "reports/shown_path.h"
#include "config/yaml/memory.h"

#include <jansson.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* Characters that end a path in a text, unless it stands in quotes. */
#define ENDS " \t\n\r\"'\\,;:()[]{}<>|"

/* If a path lies below the current folder, return what stands behind that folder, else null. */
static const char *below_here(const char *path)
{
    char here[PATH_MAX];
    if (!getcwd(here, sizeof here))
        return NULL;
    size_t length = strlen(here);
    bool below = strncmp(path, here, length) == 0 && path[length] == '/' && path[length + 1];
    return below ? path + length + 1 : NULL;
}

static bool leaves_folder(const char *path)
{
    size_t length = strlen(path);
    return strncmp(path, "../", 3) == 0 || strstr(path, "/../") != NULL ||
           (length >= 3 && strcmp(path + length - 3, "/..") == 0);
}

const char *muster_shown_path(const char *path)
{
    const char *inside = path[0] == '/' ? below_here(path) : path;
    const char *slash = strrchr(path, '/');
    if (inside && !leaves_folder(inside))
        return inside;
    return slash && slash[1] ? slash + 1 : path;
}

/* True if this is the path of a file, or of a new file in a folder that is there. A name in the
 * root folder tells nothing. */
static bool is_on_machine(char *path)
{
    char *slash = strrchr(path, '/');
    if (slash == path)
        return false;
    if (access(path, F_OK) == 0)
        return true;
    *slash = 0;
    bool found = access(path, F_OK) == 0;
    *slash = '/';
    return found;
}

/* True if the text begins with an escape of JSON, as for a letter beyond ASCII. */
static bool is_escape(const char *text, size_t size)
{
    return size >= 6 && text[0] == '\\' && text[1] == 'u';
}

/* Copy a path, and turn the escapes of JSON into their letters. */
static void read_path(const char *text, size_t length, char path[static PATH_MAX])
{
    memcpy(path, text, length);
    path[length] = 0;
    if (!memchr(text, '\\', length))
        return;
    char quoted[PATH_MAX + 2];
    (void)snprintf(quoted, sizeof quoted, "\"%s\"", path);
    json_t *letters = json_loads(quoted, JSON_DECODE_ANY, NULL);
    if (json_is_string(letters))
        (void)snprintf(path, PATH_MAX, "%s", json_string_value(letters));
    json_decref(letters);
}

/* The length of the path at the front of a text; 0: there is none. quote: the character before. */
static size_t path_length(const char *text, size_t size, char quote, char path[static PATH_MAX])
{
    const char *ends[] = {(const char[]){quote, '\n', 0}, ENDS};
    for (size_t i = quote == '\'' || quote == '"' ? 0 : 1; i < 2; i++) {
        size_t length = 0;
        while (length < size && text[length] &&
               (!strchr(ends[i], text[length]) || is_escape(text + length, size - length)))
            length++;
        if (length < 2 || length >= PATH_MAX || text[1] == '/') /* http://… */
            continue;
        read_path(text, length, path);
        if (is_on_machine(path))
            return length;
    }
    return 0;
}

static struct kept_path {
    struct kept_path *next;
    char path[];
} *kept_paths;

void muster_shown_text_keep(const char *path)
{
    if (path[0] != '/')
        return;
    struct kept_path *one = muster_memory_need(sizeof *one + strlen(path) + 1);
    memcpy(one->path, path, strlen(path) + 1);
    one->next = kept_paths;
    kept_paths = one;
}

static bool is_kept(const char *path)
{
    for (const struct kept_path *one = kept_paths; one; one = one->next) {
        const size_t size = strlen(one->path);
        if (strncmp(path, one->path, size) == 0 &&
            (path[size] == 0 || path[size] == '/' || path[size - 1] == '/'))
            return true;
    }
    return false;
}

/* The length of what is not shown of a path, in the text that it was read from. */
static size_t hidden_length(const char *text, const char *path)
{
    const char *shown = muster_shown_path(path);
    size_t length = 0;
    if (shown != below_here(path) && is_kept(path))
        return 0;
    for (const char *at = path; at < shown; at++)
        while (*at == '/' && text[length++] != '/')
            continue;
    return length;
}

size_t muster_shown_text(char *text, size_t size)
{
    char path[PATH_MAX];
    size_t kept = 0;
    for (size_t i = 0; i < size;) {
        const char *slash = memchr(text + i, '/', size - i);
        size_t before = slash ? (size_t)(slash - text) - i : size - i;
        memmove(text + kept, text + i, before);
        kept += before;
        i += before;
        if (!slash)
            break;
        char last = kept > 0 ? text[kept - 1] : ' ';
        size_t length = strchr(ENDS "=", last) ? path_length(slash, size - i, last, path) : 0;
        if (length > 0) {
            const size_t hidden = hidden_length(slash, path);
            memmove(text + kept, slash + hidden, length - hidden);
            kept += length - hidden;
            i += length;
        } else {
            text[kept++] = text[i++];
        }
    }
    return kept;
}
