/* SPDX-License-Identifier: Apache-2.0 */
/* Builds a node's file system from its config: the root, the project and the mounts. */
#include "sim/hosts/native/native_run.h"

#include "sim/hosts/images/image.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const char *join(const char *a, const char *b, const char *c, struct muster_memory *m)
{
    char *text = muster_memory_take(m, strlen(a) + strlen(b) + strlen(c) + 1);
    stpcpy(stpcpy(stpcpy(text, a), b), c);
    return text;
}

static const char *absolute(const char *directory, const char *path, struct muster_memory *m)
{
    return path[0] == '/' ? path : join(directory, "/", path, m);
}

/* The parent of "/a" is "". */
static const char *parent_of(const char *path, struct muster_memory *m)
{
    return path[0] ? muster_memory_copy(m, path, (size_t)(strrchr(path, '/') - path)) : path;
}

/* The longest series of "../" in a text, or `most` if that is more. */
static int levels_up(const char *text, int most)
{
    for (const char *at = text; (at = strstr(at, ".."));) {
        const bool starts_path = at == text || strchr(" =:'\"", at[-1]);
        int levels = 0;
        for (; strncmp(at, "../", 3) == 0; at += 3)
            levels++;
        if (strncmp(at, "..", 2) == 0) {
            at += 2;
            levels += !*at || *at == ':';
        }
        most = starts_path && levels > most ? levels : most;
    }
    return most;
}

/* The enclosing Git checkout, or else the directory itself; and at least as much as the config's
 * relative paths reach, so that "../bin/server" works. */
static const char *project_of(const struct muster_service_config *c,
                              const struct muster_service_command *command, const char *directory,
                              struct muster_memory *m)
{
    const struct muster_service_command *const commands[] = {command, &c->run, &c->setup};
    int levels = 0;
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++)
        for (const char *const *word = commands[i]->word; *word; word++)
            levels = levels_up(*word, levels);
    for (uint32_t i = 0; i < c->env_count; i++)
        if (c->env[i].value->text)
            levels = levels_up(c->env[i].value->text, levels);
    for (; levels > 0; levels--)
        directory = parent_of(directory, m);
    for (const char *top = directory; top[0]; top = parent_of(top, m))
        if (access(absolute(top, ".git", m), F_OK) == 0)
            return top;
    return directory;
}

const char *native_search_path(const struct native_node *n, const struct native_view *view,
                               const char *list, struct muster_memory *m)
{
    const char *result = NULL;
    if (!view->project)
        return list;
    const size_t size = strlen(view->project);
    do {
        const char *path = muster_memory_copy(m, list, strcspn(list, ":"));
        list += strlen(path);
        if (size > 1 && strncmp(path, view->project, size) == 0 && strchr("/", path[size]))
            path = join(view->project_on_node, path + size, "", m);
        else /* a class path may end with a wildcard */
            muster_supervisor_expose((int)n->index,
                                     muster_memory_copy(m, path, strcspn(path, "*")));
        result = result ? join(result, ":", path, m) : path;
    } while (*list++);
    return result;
}

/* Such as LD_LIBRARY_PATH, PERL5LIB and JAVA_HOME. */
static bool is_search_path(const char *variable)
{
    static const char *const endings[] = {"PATH", "LIB", "LIBS", "_HOME", "USERBASE", NULL};
    const size_t size = strlen(variable);
    for (const char *const *end = endings; *end; end++)
        if (size >= strlen(*end) && strcmp(variable + size - strlen(*end), *end) == 0)
            return true;
    return false;
}

/* Files that the config names are input. A directory may be a stale data directory. */
static void expose_if_file(const struct native_node *n, const char *word)
{
    struct stat status;
    const char *path = word[0] != '/' && strchr(word, '=') ? strchr(word, '=') + 1 : word;
    if (path[0] == '/' && stat(path, &status) == 0 && S_ISREG(status.st_mode))
        muster_supervisor_expose((int)n->index, path);
}

static const char *volume_of(const struct native_node *n, const char *name, struct muster_memory *m)
{
    static const char variable[] = "$(MUSTER_NODE)";
    const char *at = strstr(name, variable);
    return at ? join(muster_memory_copy(m, name, (size_t)(at - name)), n->name,
                     at + strlen(variable), m)
              : name;
}

static bool add_mount(struct native_node *n, const struct muster_service_mount *mount,
                      const char *directory, const struct native_view *view,
                      struct muster_memory *m)
{
    char real[PATH_MAX];
    if (mount->host && !realpath(absolute(directory, mount->host, m), real)) {
        native_fail(n, "cannot mount '%s': %s; 'host' is relative to the working directory",
                    mount->host, strerror(errno));
        return false;
    }
    n->collects |= mount->is_collected;
    const enum muster_supervisor_mount kind = mount->is_collected  ? MUSTER_MOUNT_OUTPUT
                                              : mount->is_tmpfs    ? MUSTER_MOUNT_TMPFS
                                              : mount->volume      ? MUSTER_MOUNT_VOLUME
                                              : mount->is_writable ? MUSTER_MOUNT_WRITABLE
                                                                   : MUSTER_MOUNT_COPY;
    const char *path = absolute(view->directory, mount->path, m);
    while (path[1] && path[strlen(path) - 1] == '/')
        path = parent_of(path, m);
    const char *volume = mount->volume ? volume_of(n, mount->volume, m) : NULL;
    const uint32_t mode = mount->mode < 0 ? 0 : S_IFDIR | (uint32_t)mount->mode;
    const struct muster_supervisor_source source = {.kind = kind,
                                                    .host = mount->host ? real : NULL,
                                                    .volume = volume,
                                                    .is_shared = mount->is_shared,
                                                    .uid = mount->uid,
                                                    .gid = mount->gid,
                                                    .is_read_only = mount->is_read_only,
                                                    .mode = mode,
                                                    .size = (uint64_t)mount->size_kib << 10};
    const int error = muster_supervisor_mount((int)n->index, path, &source);
    if (error)
        native_fail(n, "cannot mount anything at '%s': %s", mount->path, strerror(error));
    return !error;
}

static void mount_project(const struct native_node *n, const struct muster_service_command *command,
                          const char *directory, struct native_view *view, struct muster_memory *m)
{
    view->project = project_of(n->config, command, directory, m);
    const char *path =
        muster_supervisor_mount_project((int)n->index, view->project[0] ? view->project : "/");
    view->project_on_node = muster_memory_copy(m, path, strlen(path));
    view->directory = n->image ? native_image_directory(n->config, m)
                               : join(path, directory + strlen(view->project), "", m);
    view->state = MUSTER_SUPERVISOR_STATE;
}

/* The root and the mounts are relative to the directory of `run`, whichever command starts. */
static bool mount_config(struct native_node *n, struct muster_memory *m)
{
    const struct muster_service_config *c = n->config;
    char directory[PATH_MAX], lower[PATH_MAX];
    struct native_view view;
    if (!realpath(muster_service_directory(c, &c->run, m), directory) ||
        !realpath(join(absolute(directory, c->root.lower, m), "/", "", m), lower)) {
        native_fail(n, "cannot use '%s' as its root: %s", c->root.lower, strerror(errno));
        return false;
    }
    muster_supervisor_set_root((int)n->index, lower,
                               c->image.loaded ? &c->image.loaded->files : NULL);
    if (c->image.loaded && !native_image_mounted(n, m))
        return false;
    mount_project(n, &c->run, directory, &view, m);
    for (uint32_t i = 0; i < c->root.mount_count; i++)
        if (!add_mount(n, &c->root.mount[i], directory, &view, m))
            return false;
    return true;
}

bool native_mount(struct native_node *n, const struct muster_service_command *command,
                  const char *directory, struct native_view *view, struct muster_memory *m)
{
    const struct muster_service_config *c = n->machine->config;
    *view = (struct native_view){.directory = directory, .state = MUSTER_SUPERVISOR_DIRECTORY};
    if (n->has_started && n->has_private_root != (c->root.lower != NULL)) {
        native_fail(n, "cannot switch between a shared and a private root; give all its configs "
                       "the same 'root'");
        return false;
    }
    if (n->has_started && !n->image != !c->image.loaded) {
        native_fail(n, "cannot switch between an image and the host's files; give all its configs "
                       "an 'image'");
        return false;
    }
    n->has_started = true;
    n->has_private_root = c->root.lower != NULL;
    if (!n->has_private_root)
        return true;
    if (!mount_config(n->machine, m))
        return false;
    mount_project(n, command, directory, view, m);
    return true;
}

void native_expose_inputs(const struct native_node *n, const struct native_view *view,
                          const struct muster_supervisor_program *p, struct muster_memory *m)
{
    for (const char *const *word = p->arguments; *word; word++)
        expose_if_file(n, *word);
    for (const char *const *variable = p->environment; *variable; variable++) {
        const char *name = muster_memory_copy(m, *variable, strcspn(*variable, "="));
        expose_if_file(n, *variable);
        if (is_search_path(name))
            (void)native_search_path(n, view, *variable + strlen(name) + 1, m);
    }
}
