/* SPDX-License-Identifier: Apache-2.0 */
/* See command_mounts.h. */
#include "sim/hosts/command/config/command_mounts.h"

#include "config/yaml/fields.h"
#include "sim/scenario.h"

#include <stdlib.h>
#include <string.h>

#define VOLUME_NAME_MAX 100

const struct muster_field muster_service_mount_fields[] = {
    FIELD("volume", TEXT, "the name of a directory that nodes share during a run"),
    FIELD("host", TEXT, "a file or directory on the host, relative to `directory`"),
    FIELD("writable", BOOLEAN, "changes reach the host", INTO(muster_service_mount, is_writable)),
    FIELD("collect", BOOLEAN, "an empty directory that `muster run --collect` saves",
          INTO(muster_service_mount, is_collected)),
    FIELD("tmpfs", BOOLEAN, "an empty directory in memory", INTO(muster_service_mount, is_tmpfs)),
    FIELD("shared", BOOLEAN, "the volume is on a file server, which crashes and disk faults spare",
          INTO(muster_service_mount, is_shared)),
    FIELD("uid", NUMBER, "in an image: the user who owns a tmpfs or the files from `host`",
          INTO(muster_service_mount, uid), .most = UINT32_MAX - 1),
    FIELD("gid", NUMBER, "… and their group", INTO(muster_service_mount, gid),
          .most = UINT32_MAX - 1),
    FIELD("read_only", BOOLEAN, "changes fail with EROFS",
          INTO(muster_service_mount, is_read_only)),
    FIELD("size_kib", NUMBER, "the capacity of a tmpfs", INTO(muster_service_mount, size_kib),
          .least = 1, .otherwise = "unlimited"),
    FIELD("mode", SCALAR, "the octal permissions of a tmpfs",
          .otherwise = "1777; with 'like_docker', that of the image's directory"),
    {0},
};

int muster_service_mode_of(const struct muster_doc *mapping, struct muster_diagnostics *d)
{
    const struct muster_doc *node = muster_field_value(mapping, "mode");
    const char *text = node && node->text ? node->text : "";
    const long mode = strtol(text, NULL, 8);
    if (text[0] && !text[strspn(text, "01234567")] && mode <= 07777)
        return (int)mode;
    if (node && d)
        muster_refuse(d, node->mark, "'mode' is an octal number such as 750");
    return -1;
}

static const char *load_string(const struct muster_doc *mapping, const char *key, const char *what,
                               struct muster_diagnostics *d)
{
    const struct muster_doc *node = muster_field_value(mapping, key);
    if (!node || muster_doc_expect(node, MUSTER_NODE_SCALAR, what, d) != 0)
        return NULL;
    if (!node->text[0])
        muster_refuse(d, node->mark, "'%s' is empty; it needs %s", key, what);
    return node->text;
}

static void load_mount(struct muster_service_mount *m, const struct muster_doc *node,
                       bool has_image, struct muster_diagnostics *d)
{
    *m = (struct muster_service_mount){.path = node->key};
    if (!muster_fields_read(muster_service_mount_fields, node,
                            "a mount such as {volume: data} or {host: out, writable: true}", m, d))
        return;
    m->host = load_string(node, "host", "a path", d);
    m->volume = load_string(node, "volume", "a name", d);
    m->mode = muster_service_mode_of(node, d);
    if (!m->path[strspn(m->path, "/")])
        muster_refuse(d, node->key_mark, "a mount needs a path such as /data; for /, use 'root'");
    else if ((m->host || m->volume) + m->is_collected + m->is_tmpfs != 1)
        muster_refuse(d, node->mark,
                      "a mount needs exactly one of 'volume', 'host', 'tmpfs: true' and "
                      "'collect: true', or a 'volume' with a 'host' to copy");
    else if ((!m->host || m->volume) && muster_field_value(node, "writable"))
        muster_refuse(d, node->mark, "a %s is always writable; remove 'writable'",
                      m->volume ? "volume" : m->is_tmpfs ? "tmpfs" : "collected directory");
    else if (m->is_shared && !m->volume)
        muster_refuse(d, node->mark, "'shared' belongs to 'volume'");
    else if ((m->uid || m->gid) && !((m->host || m->is_tmpfs) && has_image))
        muster_refuse(d, node->mark, "'uid' and 'gid' need 'host' or 'tmpfs', and an 'image'");
    else if ((m->size_kib || m->mode >= 0) && !m->is_tmpfs)
        muster_refuse(d, node->mark, "'size_kib' and 'mode' belong to 'tmpfs'");
    else if (m->is_read_only && (m->is_writable || m->is_collected))
        muster_refuse(d, node->mark, "'read_only' contradicts '%s'; remove one",
                      m->is_writable ? "writable" : "collect");
    else if (m->volume &&
             (m->volume[0] == '.' || strchr(m->volume, '/') || strlen(m->volume) > VOLUME_NAME_MAX))
        muster_refuse(d, node->mark,
                      "a volume's name has at most %d characters, no slash and no leading dot; "
                      "for a path, use 'host'",
                      VOLUME_NAME_MAX);
}

void muster_service_root_load(struct muster_service_root *root, const struct muster_doc *mapping,
                              struct muster_memory *m, struct muster_diagnostics *d)
{
    const char *given = load_string(mapping, "root", "private, shared or a directory", d);
    const struct muster_doc *mounts = muster_field_value(mapping, "mounts");
    root->lower = "/";
    if (given && strcmp(given, "shared") == 0)
        root->lower = NULL;
    else if (given && strchr(given, '/'))
        root->lower = given;
    else if (given && given[0] && strcmp(given, "private") != 0)
        muster_refuse(d, muster_field_value(mapping, "root")->mark,
                      "'root' is private, shared, or a directory with a slash, such as ./%.60s",
                      given);
    if (!mounts || muster_doc_expect(mounts, MUSTER_NODE_MAPPING,
                                     "mounts by path, such as {/data: {volume: data}}", d))
        return;
    if (!root->lower && !muster_field_value(mapping, "image"))
        muster_refuse(d, mounts->key_mark, "'mounts' needs 'root: private'");
    root->mount = muster_memory_take(m, (mounts->children + 1) * sizeof *root->mount);
    for (const struct muster_doc *one = mounts->first; one; one = one->next) {
        /* A mount must come after those that contain it. */
        uint32_t at = root->mount_count++;
        for (; at > 0 && strlen(root->mount[at - 1].path) > strlen(one->key); at--)
            root->mount[at] = root->mount[at - 1];
        load_mount(&root->mount[at], one, muster_field_value(mapping, "image"), d);
    }
}
