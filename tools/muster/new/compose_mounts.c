/* SPDX-License-Identifier: Apache-2.0 */
/* Converts a service's volumes, tmpfs, configs and secrets. */
#include "tools/muster/new/compose.h"

#include "config/yaml/path_beside.h"
#include "sim/scenario/relocate.h"

#include <limits.h>

static void put_entry(struct compose *c, struct muster_doc *to, const char *target, const char *key,
                      const char *value)
{
    struct muster_doc *entry = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
    muster_doc_append(entry, key, compose_scalar(c, value), &c->memory);
    if (!muster_doc_get(to, target))
        compose_put_all(c, to, target, entry);
}

static void put_own_volume(struct compose *c, struct muster_doc *mounts, const char *target)
{
    put_entry(c, mounts, target, "volume", TEXT(c, "$(MUSTER_NODE).%u", mounts->children + 1));
}

/* As seen from the scenario; null if it does not exist. */
static const char *host_path(struct compose *c, const char *source)
{
    char real[PATH_MAX];
    return realpath(muster_path_beside(&c->memory, c->file, compose_unescape(c, source)), real)
               ? muster_path_from(c->path, real, &c->memory)
               : NULL;
}

/* Each source that does not exist is one volume, as Docker would create one directory. */
static const char *volume_for(struct compose *c, const char *source)
{
    const char *key = TEXT(c, "/%s", source); /* which is no host name */
    if (!json_object_get(c->host_names, key))
        json_object_set_new(c->host_names, key,
                            json_string(TEXT(c, "bind.%zu", json_object_size(c->host_names))));
    return compose_string(c->host_names, key);
}

static void convert_bind(struct compose_service *s, const json_t *volume, struct muster_doc *mounts)
{
    struct compose *c = s->c;
    const char *source = compose_string(volume, "source"), *suffix = strrchr(source, '.');
    const char *target = compose_string(volume, "target");
    if (suffix && strcmp(suffix, ".sock") == 0) {
        compose_warn(s, TEXT(c, "'volumes': dropped %s; nodes cannot reach sockets of the host",
                             target));
    } else if (!host_path(c, source)) {
        compose_warn(s, TEXT(c, "'volumes': the source of %s does not exist, so it is an empty "
                                "volume", target));
        put_entry(c, mounts, target, "volume", volume_for(c, source));
    } else {
        if (!json_is_true(json_object_get(volume, "read_only")))
            compose_comment(s, TEXT(c, "Writes to %s stay on the node; a volume would share them.",
                                    target));
        put_entry(c, mounts, target, "host", host_path(c, source));
    }
}

/* Collect the options of all volumes among the keys that are not converted. */
static void leave_options(struct compose_service *s, const json_t *volume)
{
    json_t *options = json_deep_copy(volume);
    json_object_del(options, "type");
    json_object_del(options, "source");
    json_object_del(options, "target");
    json_object_del(json_object_get(options, "bind"), "create_host_path");
    json_object_update_recursive(options, json_object_get(s->rest, "volumes"));
    json_object_set_new(s->rest, "volumes", options);
}

static void convert_volume(struct compose_service *s, json_t *volume, struct muster_doc *mounts)
{
    struct compose *c = s->c;
    const char *type = compose_string(volume, "type"), *source = compose_string(volume, "source");
    const char *target = compose_string(volume, "target"), *key;
    json_t *value;
    if (target[0] != '/')
        compose_warn(s, TEXT(c, "'volumes': the target '%s' is not absolute; Compose reads a "
                                "one-letter volume name as a Windows drive", target));
    if (strcmp(type, "bind") == 0)
        convert_bind(s, volume, mounts);
    else if (!compose_is_one_of(c, type, " volume tmpfs "))
        compose_warn(s, TEXT(c, "'volumes': dropped %s of type '%s'", target, type));
    else if (source[0])
        put_entry(c, mounts, target, "volume", source);
    else
        put_own_volume(c, mounts, target);
    if (strcmp(type, "tmpfs") == 0)
        compose_warn(s, TEXT(c, "'tmpfs': %s keeps its files across restarts", target));
    leave_options(s, volume);
    json_t *declared = json_object_get(json_object_get(c->project, "volumes"), source);
    json_object_foreach (declared, key, value)
        if (strcmp(key, "name") != 0)
            compose_comment(s, TEXT(c, "Volume %s starts empty; dropped its '%s'.", source, key));
}

/* `kind`: "configs" or "secrets". */
static void convert_files(struct compose_service *s, const char *kind, const char *directory,
                          struct muster_doc *mounts, struct muster_doc *files)
{
    struct compose *c = s->c;
    const json_t *list = compose_take(s, kind);
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *use = json_array_get(list, i);
        const char *name = compose_string(use, "source"), *target = compose_string(use, "target");
        const json_t *source = json_object_get(json_object_get(c->project, kind), name);
        const char *file = compose_string(source, "file");
        const char *variable = compose_string(source, "environment");
        if (target[0] != '/')
            target = TEXT(c, "%s/%s", directory, target[0] ? target : name);
        if (file[0] && host_path(c, file))
            put_entry(c, mounts, target, "host", host_path(c, file));
        else if (variable[0])
            put_entry(c, files, target, "text", compose_reference(c, variable));
        else if (json_object_get(source, "content"))
            put_entry(c, files, target, "text", compose_text(c, compose_string(source, "content")));
        else
            compose_warn(s, TEXT(c, "'%s': '%s' is external or missing; add %s to 'files'", kind,
                                 name, target));
        if (json_object_size(use) > 1 + (size_t) !!json_object_get(use, "target"))
            compose_comment(s, TEXT(c, "Dropped 'uid', 'gid' and 'mode' of %s.", target));
    }
}

void compose_mounts_convert(struct compose_service *s)
{
    struct compose *c = s->c;
    struct muster_doc *mounts = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
    struct muster_doc *files = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
    const json_t *volumes = compose_take(s, "volumes"), *tmpfs = compose_take(s, "tmpfs");
    for (size_t i = 0; i < json_array_size(volumes); i++)
        convert_volume(s, json_array_get(volumes, i), mounts);
    for (size_t i = 0; i < json_array_size(tmpfs); i++) {
        const char *path = compose_unescape(c, json_string_value(json_array_get(tmpfs, i)));
        json_t *volume = json_pack("{ss,ss%}", "type", "tmpfs", "target", path, strcspn(path, ":"));
        convert_volume(s, volume, mounts);
        json_decref(volume);
    }
    convert_files(s, "configs", "", mounts, files);
    convert_files(s, "secrets", "/run/secrets", mounts, files);
    compose_put_all(c, s->group, "mounts", mounts);
    compose_put_all(c, s->group, "files", files);
}
