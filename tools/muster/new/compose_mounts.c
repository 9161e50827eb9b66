/* SPDX-License-Identifier: Apache-2.0 */
/* Converts a service's volumes, tmpfs, configs and secrets. */
#include "tools/muster/new/compose.h"

#include "config/yaml/path_beside.h"
#include "sim/scenario/stored/relocate.h"

#include <limits.h>
#include <sys/stat.h>

static void put_entry(struct compose *c, struct muster_doc *to, const char *target, const char *key,
                      const char *value)
{
    struct muster_doc *entry = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
    muster_doc_append(entry, key, compose_scalar(c, value), &c->memory);
    if (!muster_doc_get(to, target))
        compose_put_all(c, to, target, entry);
}

/* Add a key to an entry, if that exists and lacks it. */
static void amend_entry(struct compose *c, struct muster_doc *in, const char *target,
                        const char *key, const char *value)
{
    struct muster_doc *entry = (struct muster_doc *)muster_doc_get(in, target);
    if (entry && !muster_doc_get(entry, key))
        compose_put(c, entry, key, value);
}

const char *compose_mode(struct compose *c, const json_t *keys)
{
    const json_t *mode = json_object_get(keys, "mode");
    const long long bits =
        json_integer_value(mode) | strtoll(compose_string(keys, "mode"), NULL, 8);
    return json_is_integer(mode) || json_is_string(mode) ? TEXT(c, "%llo", bits & 07777) : NULL;
}

static void put_own_volume(struct compose *c, struct muster_doc *mounts, const char *target)
{
    put_entry(c, mounts, target, "volume", TEXT(c, "$(MUSTER_NODE).%u", mounts->children + 1));
}

/* Null if it does not exist. */
static const char *real_path(struct compose *c, const char *source)
{
    char real[PATH_MAX];
    return realpath(muster_path_beside(&c->memory, c->file, compose_unescape(c, source)), real)
               ? TEXT(c, "%s", real)
               : NULL;
}

/* The owner goes into the scenario, so that runs do not depend on who has checked the files out.
 * `volume` may be null. */
static void put_host(struct compose *c, struct muster_doc *mounts, const char *target,
                     const char *real, const char *volume)
{
    struct muster_doc *entry = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
    struct stat status;
    compose_put(c, entry, "volume", volume);
    compose_put(c, entry, "host", muster_path_from(c->path, real, &c->memory));
    if (stat(real, &status) == 0 && (status.st_uid || status.st_gid)) {
        compose_put(c, entry, "uid", TEXT(c, "%u", (unsigned)status.st_uid));
        compose_put(c, entry, "gid", TEXT(c, "%u", (unsigned)status.st_gid));
    }
    if (!muster_doc_get(mounts, target))
        compose_put_all(c, mounts, target, entry);
    compose_search_secrets(c, real);
}

/* The same name for all mounts of one source. */
static const char *volume_for(struct compose *c, const char *source)
{
    const char *key = TEXT(c, "/%s", source); /* which is no host name */
    if (!json_object_get(c->host_names, key))
        json_object_set_new(c->host_names, key,
                            json_string(TEXT(c, "bind.%zu", json_object_size(c->host_names))));
    return compose_string(c->host_names, key);
}

static bool contains(const char *directory, const char *path)
{
    const size_t size = directory[1] ? strlen(directory) : 0;
    return strncmp(path, directory, size) == 0 && (!path[size] || path[size] == '/');
}

/* How the project binds a path of the host. */
struct binds {
    int count;          /* of mounts with this source; at most 2 for a service's replicas */
    bool is_written;    /* one of them is not read-only */
    const char *nested; /* another service that may write to it through a parent or a part */
};

static struct binds find_binds(const struct compose_service *s, const char *real)
{
    struct binds b = {0};
    json_t *service, *volume;
    const char *name;
    size_t i;
    json_object_foreach (s->c->services, name, service) {
        json_array_foreach (json_object_get(service, "volumes"), i, volume) {
            const bool writes = !json_is_true(json_object_get(volume, "read_only"));
            if (strcmp(compose_string(volume, "type"), "bind") != 0)
                continue;
            const char *source = compose_string(volume, "source"), *other = real_path(s->c, source);
            other = other ? other : source;
            if (strcmp(other, real) == 0) {
                b.count += (compose_replicas(service) > 0) + (compose_replicas(service) > 1);
                b.is_written |= writes;
            } else if (writes && service != s->keys && other[0] && real[0] &&
                       (contains(other, real) || contains(real, other))) {
                b.nested = name;
            }
        }
    }
    return b;
}

/* Why a copy of this tree cannot serve as a volume, or null. Findings beside the scenario would
 * change it from run to run. */
static const char *why_not_copied(struct compose *c, const char *real)
{
    char directory[PATH_MAX];
    struct stat status;
    if (stat(real, &status) != 0 || !(S_ISREG(status.st_mode) || S_ISDIR(status.st_mode)))
        return "is a special file";
    if (realpath(muster_path_beside(&c->memory, c->path, "."), directory) &&
        contains(real, directory))
        return "contains the scenario";
    return compose_is_small(c, real) ? NULL : "is too large to copy for each run";
}

static void convert_bind(struct compose_service *s, const json_t *volume, struct muster_doc *mounts)
{
    struct compose *c = s->c;
    const char *source = compose_string(volume, "source"), *suffix = strrchr(source, '.');
    const char *target = compose_string(volume, "target"), *real = real_path(c, source);
    const struct binds binds = find_binds(s, real ? real : source);
    if (binds.nested)
        compose_warn(s, TEXT(c, "'volumes': %s does not show what %s writes through an overlapping "
                                "mount; if it must, give both one volume", target, binds.nested));
    if (suffix && strcmp(suffix, ".sock") == 0) {
        compose_warn(s, TEXT(c, "'volumes': dropped %s; nodes cannot reach sockets of the host",
                             target));
    } else if (!real) {
        compose_warn(s, TEXT(c, "'volumes': the source of %s does not exist, so it is a new "
                                "volume", target));
        put_entry(c, mounts, target, "volume", volume_for(c, source));
    } else {
        const bool is_shared = binds.count > 1 && binds.is_written;
        const char *problem = is_shared ? why_not_copied(c, real) : NULL;
        if (problem)
            compose_warn(s, TEXT(c, "'volumes': writes to %s are not shared, because its source %s;"
                                    " mount a volume where they must be", target, problem));
        else if (binds.is_written)
            compose_comment(s, TEXT(c, "Writes to %s do not reach the host.", target));
        if (compose_has_mixed_owners(c, real))
            compose_warn(s, TEXT(c, "'volumes': all files in %s get the owner of that directory; "
                                    "mount those of other users separately", target));
        put_host(c, mounts, target, real, is_shared && !problem ? volume_for(c, real) : NULL);
    }
}

/* Collect the options of all volumes among the keys that are not converted. */
static void leave_options(struct compose_service *s, const json_t *volume)
{
    json_t *options = json_deep_copy(volume);
    json_object_del(options, "type");
    json_object_del(options, "source");
    json_object_del(options, "target");
    json_object_del(options, "read_only");
    json_object_del(json_object_get(options, "tmpfs"), "size");
    json_object_del(json_object_get(options, "tmpfs"), "mode");
    json_object_del(json_object_get(options, "bind"), "create_host_path");
    json_object_update_recursive(options, json_object_get(s->rest, "volumes"));
    json_object_set_new(s->rest, "volumes", options);
}

static bool is_mounted_by_another_image(const struct compose_service *s, const char *source)
{
    const char *image = compose_string(s->keys, "image"), *name;
    json_t *service, *volume;
    size_t i;
    json_object_foreach (s->c->services, name, service)
        json_array_foreach (json_object_get(service, "volumes"), i, volume)
            if (service != s->keys && strcmp(compose_string(volume, "source"), source) == 0 &&
                (!image[0] || strcmp(compose_string(service, "image"), image) != 0))
                return true;
    return false;
}

static bool is_mounted_writable(const struct compose_service *s, const char *source)
{
    json_t *volume;
    size_t i;
    json_array_foreach (json_object_get(s->keys, "volumes"), i, volume)
        if (source[0] && strcmp(compose_string(volume, "source"), source) == 0 &&
            !json_is_true(json_object_get(volume, "read_only")))
            return true;
    return false;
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
    else if (strcmp(type, "tmpfs") == 0)
        compose_tmpfs_volume(s, volume, mounts);
    else if (strcmp(type, "volume") != 0)
        compose_warn(s, TEXT(c, "'volumes': dropped %s of type '%s'", target, type));
    else if (source[0])
        put_entry(c, mounts, target, "volume", source);
    else
        put_own_volume(c, mounts, target);
    if (json_is_true(json_object_get(volume, "read_only"))) {
        amend_entry(c, mounts, target, "read_only", "true");
        if (is_mounted_writable(s, source))
            compose_comment(s, TEXT(c, "Open files of %s can be changed, because its source is "
                                       "also mounted writable.", target));
    }
    if (strcmp(type, "volume") == 0 && source[0] && is_mounted_by_another_image(s, source))
        compose_comment(s, TEXT(c, "Volume %s gets an image's files and owner only when its "
                                   "service starts.", source));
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
        const char *real = file[0] ? real_path(c, file) : NULL;
        if (real)
            put_host(c, mounts, target, real, NULL);
        else if (variable[0])
            put_entry(c, files, target, "text", compose_reference(c, variable));
        else if (json_object_get(source, "content"))
            put_entry(c, files, target, "text", compose_text(c, compose_string(source, "content")));
        else
            compose_warn(s, TEXT(c, "'%s': '%s' is external or missing; add %s to 'files'", kind,
                                 name, target));
        if (muster_doc_get(files, target) && json_is_true(json_object_get(s->keys, "read_only")))
            compose_warn(s, TEXT(c, "'%s': Compose cannot copy '%s' into a read-only service; "
                                    "give it a 'file'", kind, name));
        /* Compose binds a file of the host, and copies the others into the container. */
        const char *mode = compose_mode(c, use);
        amend_entry(c, files, target, "mode", mode ? mode : "444");
        amend_entry(c, files, target, "uid", compose_string(use, "uid"));
        amend_entry(c, files, target, "gid", compose_string(use, "gid"));
        if (real)
            amend_entry(c, mounts, target, "read_only", "true");
        if (real && json_object_size(use) > 1 + (size_t) !!json_object_get(use, "target"))
            compose_comment(s, TEXT(c, "As in Compose, %s keeps the owner and mode of its file.",
                                    target));
    }
}

void compose_mounts_convert(struct compose_service *s)
{
    struct compose *c = s->c;
    struct muster_doc *mounts = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
    struct muster_doc *files = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
    const json_t *volumes = compose_take(s, "volumes");
    for (size_t i = 0; i < json_array_size(volumes); i++)
        convert_volume(s, json_array_get(volumes, i), mounts);
    compose_tmpfs_keys(s, mounts);
    convert_files(s, "configs", "", mounts, files);
    convert_files(s, "secrets", "/run/secrets", mounts, files);
    compose_put_all(c, s->group, "mounts", mounts);
    compose_put_all(c, s->group, "files", files);
}
