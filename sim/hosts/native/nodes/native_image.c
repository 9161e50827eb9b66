/* SPDX-License-Identifier: Apache-2.0 */
/* Completes configs from their container images, and starts commands as a container would. */
#include "sim/hosts/native/native_run.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/fields.h"
#include "sim/hosts/command/config/command_variables.h"
#include "sim/hosts/images/image.h"
#include "sim/hosts/native/nodes/native_lifecycle.h"
#include "sim/os/external_tool.h"
#include "sim/supervisor/containers.h"

#include <stdlib.h>
#include <string.h>

#define DEFAULT_PATH "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
#define MARKER       "/.dockerenv" /* by which programs choose their container defaults */

/* ---- before the first run ---- */

static void complete_command(struct muster_service_config *c, const struct muster_image *image,
                             struct muster_memory *m)
{
    const struct muster_doc *args = muster_field_value(c->keys, "args");
    const bool has_run = c->run.word[0];
    c->image.has_own_command = has_run || args;
    c->run.word = service_join_words(
        has_run ? c->run.word : image->entrypoint,
        c->image.has_own_command ? muster_service_command_of(args, m).word : image->command, m);
    if (!has_run)
        c->run.literal = (uint32_t)service_count_words(args ? image->entrypoint : c->run.word);
}

static void infer_readiness(struct muster_service_config *c, const struct muster_image *image)
{
    if (muster_field_value(c->keys, "ready") || c->protocol == MUSTER_SERVICE_MAELSTROM)
        return;
    c->ready.is_given = image->health_check[0] || image->exposes_port;
    c->ready.listens = !image->health_check[0] && image->exposes_port;
    c->ready.every = MUSTER_SERVICE_COMMAND_EVERY;
    c->ready.timeout = image->health_timeout;
    c->ready.command.file = c->run.file;
    c->ready.command.word = image->health_check;
    c->ready.command.literal = (uint32_t)service_count_words(image->health_check);
}

static const char *user_of(const struct muster_service_config *c, const struct muster_image *image)
{
    return c->image.user ? c->image.user->text : image->user;
}

const char *native_add_groups(const struct muster_service_config *c,
                              const struct muster_image *image, struct muster_supervisor_user *user,
                              struct muster_memory *m)
{
    struct muster_supervisor_groups *all = &user->groups;
    for (const struct muster_doc *name = c->image.added_groups; name; name = name->next) {
        struct muster_supervisor_user member;
        uint32_t i = 0;
        if (!muster_image_user(image, muster_tool_format(m, "0:%s", name->text), &member, m))
            return muster_tool_format(m, "'%.60s' of 'group_add' is not in its /etc/group",
                                      name->text);
        while (i < all->count && all->id[i] != member.gid)
            i++;
        if (i == sizeof all->id / sizeof *all->id)
            return muster_tool_format(m, "'group_add' gives its user more than %u groups", i);
        all->id[i] = member.gid;
        all->count += i == all->count;
    }
    return NULL;
}

/* Returns null or the error. */
static const char *complete(struct muster_service_config *config, struct muster_memory *m)
{
    struct muster_service_config c = *config;
    struct muster_supervisor_user user;
    const char *error;
    const struct muster_image *image =
        muster_image_get(c.image.name->text, muster_service_directory(&c, &c.run, m), &error);
    if (!image)
        return error;
    complete_command(&c, image, m);
    if (!c.is_idle)
        infer_readiness(&c, image);
    if (!c.run.word[0] && !c.is_idle)
        return "it has no entrypoint or command; add 'run'";
    if (!muster_image_user(image, user_of(&c, image), &user, m))
        return muster_tool_format(m, "'%.60s' is not in its /etc/passwd or /etc/group; set 'user'",
                                  user_of(&c, image));
    error = native_add_groups(&c, image, &user, m);
    if (error)
        return error;
    if (image->stop_signal[0] && !muster_field_value(c.keys, "stop_signal") &&
        !muster_service_set_stop_signal(&c, image->stop_signal))
        return muster_tool_format(m, "muster cannot send its stop signal, %.20s; set 'stop_signal'",
                                  image->stop_signal);
    c.root.lower = image->root;
    c.image.loaded = image;
    *config = c;
    return NULL;
}

bool native_images_load(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    const struct muster_service_config *c;
    struct muster_memory m = {s->memory};
    const char *error = NULL;
    for (uint32_t i = 0; !error && (c = muster_service_config_at(s, i)); i++) {
        if (c->image.name && !c->image.loaded)
            error = complete((struct muster_service_config *)c, &m);
        if (error)
            muster_refuse(d, c->image.name->mark, "cannot use image '%.60s': %s",
                          c->image.name->text, error);
    }
    ((struct muster_scenario *)s)->memory = m.newest; /* the completed commands live there */
    return !error;
}

static const struct muster_image *image_at(const struct muster_scenario *s, struct muster_mark mark)
{
    const struct muster_service_config *c;
    for (uint32_t i = 0; (c = muster_service_config_at(s, i)); i++)
        if (c->image.name && memcmp(&c->image.name->mark, &mark, sizeof mark) == 0)
            return c->image.loaded;
    return NULL;
}

/* Set `image_id` beside each `image`, in a copy of the document that nothing else refers to. */
static void record_ids(const struct muster_scenario *s, struct muster_doc *node,
                       struct muster_memory *m, struct muster_diagnostics *d)
{
    const struct muster_doc *name = muster_doc_get(node, "image");
    const struct muster_image *image = name ? image_at(s, name->mark) : NULL;
    struct muster_doc *id = (struct muster_doc *)muster_doc_get(node, "image_id");
    for (const struct muster_doc *child = node->first; child; child = child->next)
        record_ids(s, (struct muster_doc *)child, m, d);
    if (!image)
        return;
    if (!id) {
        muster_doc_append(node, "image_id", muster_doc_scalar(image->id, true, m), m);
        return;
    }
    if (!muster_doc_is_null(id) && strcmp(id->text, image->id) != 0)
        muster_complain(d, MUSTER_SEVERITY_NOTE, id->mark,
                        "'%.60s' has changed, and is now %.19s; to run the recorded image, make "
                        "this id the value of 'image'",
                        name->text, image->id);
    id->text = image->id;
}

bool native_images_prepare(struct muster_scenario *s, struct muster_diagnostics *d)
{
    bool has_image = false;
    for (uint32_t i = 0; muster_service_config_at(s, i); i++)
        has_image |= muster_service_config_at(s, i)->image.name != NULL;
    if (!has_image || !native_images_load(s, d))
        return !has_image;
    struct muster_memory m = {s->memory};
    s->root = muster_doc_copy(s->root, NULL, 0, &m);
    record_ids(s, (struct muster_doc *)muster_doc_get(s->root, "cluster"), &m, d);
    s->memory = m.newest;
    return true;
}

/* ---- starting a command ---- */

const char *native_image_directory(const struct muster_service_config *c, struct muster_memory *m)
{
    const char *path = c->image.workdir ? c->image.workdir->text : c->image.loaded->directory;
    return muster_tool_format(m, "/%s", path + (path[0] == '/'));
}

static bool make_directory(struct native_node *n, const char *path)
{
    const int error = path[0] == '/' ? muster_supervisor_make_directory((int)n->index, path) : 0;
    if (error)
        native_fail(n, "cannot create '%s' on %s: %s", path, n->name, strerror(error));
    return !error;
}

static bool set_up_container(struct native_node *n)
{
    const struct muster_service_config *c = n->config;
    const struct muster_supervisor_container container = {
        .is_like_docker = c->image.is_like_docker,
        .is_read_only = c->image.is_read_only,
        .writable = n->image->volumes,
        .domain = c->image.domain ? c->image.domain->text : NULL};
    int error = muster_supervisor_set_container((int)n->index, &container);
    if (!error && container.is_like_docker)
        error = muster_supervisor_write_file((int)n->index, MARKER, "", 0, false);
    if (!error && container.is_like_docker)
        error = muster_supervisor_set_permissions((int)n->index, MARKER, 0, 0, 0755);
    if (error)
        native_fail(n, "cannot set up the container of %s: %s", n->name, strerror(error));
    return !error;
}

bool native_image_mounted(struct native_node *n, struct muster_memory *m)
{
    const struct muster_image *image = n->config->image.loaded;
    if (n->image != image)
        native_note(n, MUSTER_SERVICE_EXECUTABLE,
                    muster_tool_format(m, "image of %s %s", n->name, image->id));
    n->image = image;
    for (const char *const *volume = image->volumes; *volume; volume++)
        if (!make_directory(n, *volume))
            return false;
    return make_directory(n, "/etc") && make_directory(n, native_image_directory(n->config, m)) &&
           set_up_container(n);
}

static bool is_unset(const struct muster_service_config *c, const char *assignment)
{
    const size_t size = strcspn(assignment, "=");
    for (const struct muster_doc *name = c->image.unset; name; name = name->next)
        if (strlen(name->text) == size && strncmp(name->text, assignment, size) == 0)
            return true;
    return false;
}

const struct muster_supervisor_user *native_image_environment(const struct native_node *n,
                                                              struct service_environment *e)
{
    struct muster_supervisor_user *user = muster_memory_take(&e->memory, sizeof *user);
    const char *home = muster_image_user(n->image, user_of(n->config, n->image), user, &e->memory);
    (void)native_add_groups(n->config, n->image, user, &e->memory); /* checked when loading */
    service_environment_set(e, "PATH", DEFAULT_PATH);
    service_environment_set(e, "HOSTNAME", n->name);
    service_environment_set(e, "HOME", home ? home : "/");
    for (const char *const *variable = n->image->environment; *variable; variable++)
        if (strchr(*variable, '=') && !is_unset(n->config, *variable))
            service_environment_put(e, *variable);
    return user;
}

/* ---- later starts ---- */

/* Compose hands the anonymous volumes of an image on to the next container. `files` are the
 * scenario's, not the program's data. */
static void replace_container(struct native_node *n)
{
    const struct muster_service_config *c = n->config;
    const struct muster_doc *files = n->rendered && !c->image.recreates ? n->rendered->files : NULL;
    struct muster_buffer spared = {0};
    const char *end = NULL, *marker = MARKER;
    if (c->image.is_like_docker)
        muster_buffer_append(&spared, &marker, sizeof marker);
    for (const char *const *volume = n->image->volumes; *volume; volume++)
        if (**volume == '/')
            muster_buffer_append(&spared, volume, sizeof *volume);
    for (const struct muster_doc *file = files ? files->first : NULL; file; file = file->next)
        if (file->key[0] == '/')
            muster_buffer_append(&spared, &file->key, sizeof file->key);
    muster_buffer_append(&spared, &end, sizeof end);
    const char *example = muster_supervisor_container_changes(
        (int)n->index, (const void *)spared.at, c->image.recreates);
    if (example && !muster_field_value(c->keys, "recreate"))
        service_warn(n->run->world, "unlike in Docker, %.38s%s outlived its image; use a volume, "
                                    "or set `recreate`", example, strlen(example) > 38 ? "…" : "");
    free(spared.at);
}

void native_container_start(struct native_node *n)
{
    const struct muster_image *next = n->config->image.loaded;
    if (!n->image || !next)
        return;
    if (n->first_program)
        muster_supervisor_restart_container((int)n->index, n->first_program);
    if (strcmp(n->image->id, next->id) != 0)
        replace_container(n);
}

/* ---- the first start ---- */

bool native_is_initializing(const struct native_node *n)
{
    const struct muster_service_config *c = n->config;
    return c->image.name && c->image.has_durable_start && c->ready.is_given && !n->is_initialized;
}
