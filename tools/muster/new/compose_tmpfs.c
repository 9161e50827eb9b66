/* SPDX-License-Identifier: Apache-2.0 */
/* Converts a service's mounts in memory, with their options. */
#include "tools/muster/new/compose.h"

#include <ctype.h>

static struct muster_doc *new_tmpfs(struct compose *c)
{
    struct muster_doc *entry = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
    compose_put(c, entry, "tmpfs", "true");
    return entry;
}

/* `size`: bytes, with an optional k, m, g or t. "" and "0" set no limit. */
static void put_size(struct compose_service *s, struct muster_doc *entry, const char *target,
                     const char *size)
{
    static const char units[] = "kmgt";
    char *end;
    const unsigned long long number = strtoull(size, &end, 10);
    const char *unit = *end ? strchr(units, tolower((unsigned char)*end)) : NULL;
    const int shift = unit ? 10 * (int)(unit - units + 1) : 0;
    if (end[unit != NULL] || number > (uint64_t)UINT32_MAX << 10 >> shift)
        compose_warn(s, TEXT(s->c, "dropped the size '%s' of %s; set its 'size_kib'", size,
                             target));
    else if (number)
        compose_put(s->c, entry, "size_kib", TEXT(s->c, "%llu", ((number << shift) + 1023) >> 10));
}

/* Versions of Compose write a number or a string. */
static const char *size_text(struct compose *c, const json_t *size)
{
    return json_is_integer(size) ? TEXT(c, "%lld", (long long)json_integer_value(size))
                                 : compose_unescape(c, json_string_value(size));
}

static void put_tmpfs(struct compose_service *s, struct muster_doc *mounts, const char *target,
                      const struct muster_doc *entry, bool allows_programs)
{
    if (muster_doc_get(mounts, target))
        return;
    if (!allows_programs)
        compose_comment(s, TEXT(s->c, "The tmpfs %s is not noexec.", target));
    if (muster_doc_get(entry, "size_kib"))
        compose_comment(s, TEXT(s->c, "The size of %s does not limit writes through mmap.",
                                target));
    compose_put_all(s->c, mounts, target, entry);
}

void compose_tmpfs_volume(struct compose_service *s, const json_t *volume,
                          struct muster_doc *mounts)
{
    const json_t *options = json_object_get(volume, "tmpfs");
    const char *target = compose_string(volume, "target");
    struct muster_doc *entry = new_tmpfs(s->c);
    put_size(s, entry, target, size_text(s->c, json_object_get(options, "size")));
    compose_put(s->c, entry, "mode", compose_mode(s->c, options));
    put_tmpfs(s, mounts, target, entry, false);
}

/* "PATH[:OPTION,…]". As for mount(8), the last of contradicting options wins. */
static void convert_item(struct compose_service *s, char *rest, struct muster_doc *mounts)
{
    struct compose *c = s->c;
    struct muster_doc *entry = new_tmpfs(c);
    const char *target = strsep(&rest, ":");
    json_t *values = json_object();
    bool allows_programs = false, is_read_only = false;
    for (char *value; (value = strsep(&rest, ","));) {
        const char *key = strsep(&value, "=");
        if (value && compose_is_one_of(c, key, " size mode uid gid "))
            json_object_set_new(values, key, json_string(value));
        else if (compose_is_one_of(c, key, " exec noexec "))
            allows_programs = strcmp(key, "exec") == 0;
        else if (compose_is_one_of(c, key, " ro rw "))
            is_read_only = strcmp(key, "ro") == 0;
        else if (key[0] && !compose_is_one_of(c, key, " nosuid nodev noatime "))
            compose_comment(s, TEXT(c, "Dropped the option '%s' of tmpfs %s.", key, target));
    }
    put_size(s, entry, target, compose_string(values, "size"));
    for (const char *const *key = (const char *[]){"mode", "uid", "gid", NULL}; *key; key++)
        compose_put(c, entry, *key, TEXT(c, "%s", compose_string(values, *key)));
    compose_put(c, entry, "read_only", is_read_only ? "true" : NULL);
    put_tmpfs(s, mounts, target, entry, allows_programs);
    json_decref(values);
}

void compose_tmpfs_keys(struct compose_service *s, struct muster_doc *mounts)
{
    struct compose *c = s->c;
    const json_t *list = compose_take(s, "tmpfs");
    const char *size = size_text(c, compose_take(s, "shm_size"));
    for (size_t i = 0; i < json_array_size(list); i++) {
        const char *item = compose_unescape(c, json_string_value(json_array_get(list, i)));
        convert_item(s, TEXT(c, "%s", item), mounts);
    }
    if (size[0] && strcmp(size, "0") != 0)
        convert_item(s, TEXT(c, "/dev/shm:size=%s", size), mounts);
}
