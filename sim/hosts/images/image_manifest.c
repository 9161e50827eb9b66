/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the config and layers of one image in an OCI layout or in the files of `docker save`. */
#include "sim/hosts/images/image_import.h"

#define INDEX_DEPTH_MAX 4
#define HEX_DIGITS      64

bool image_is_digest(const char *text)
{
    const size_t prefix = strlen(DIGEST_PREFIX);
    return strlen(text) == prefix + HEX_DIGITS && strncmp(text, DIGEST_PREFIX, prefix) == 0 &&
           strspn(text + prefix, "0123456789abcdef") == HEX_DIGITS;
}

static const char *find_file(struct image_import *x, const char *directory, const char *name)
{
    char real[PATH_MAX];
    struct stat status;
    if (name && image_resolve(directory, name, real) && stat(real, &status) == 0 &&
        S_ISREG(status.st_mode))
        return TEXT(x, "%s", real);
    FAIL(x, "its file '%.90s' is missing; save the image again", name ? name : "");
    return NULL;
}

static bool is_our_platform(const json_t *platform)
{
    return strcmp(image_string(platform, "os"), "linux") == 0 &&
           strcmp(image_string(platform, "architecture"), IMAGE_ARCH) == 0;
}

static bool refuse_platform(struct image_import *x, const json_t *platform)
{
    return FAIL(x, "it is for %.20s/%.20s; pull or build it with --platform " IMAGE_PLATFORM,
                image_string(platform, "os"), image_string(platform, "architecture"));
}

/* `expected`: the config's digest, or null. */
static bool read_config(struct image_import *x, const char *path, const char *expected,
                        size_t layers, struct image_manifest *m)
{
    m->id = path ? image_verify(x, path, expected) : NULL;
    m->config = m->id ? image_read_json(x, path) : NULL;
    if (!m->config)
        return false;
    if (!is_our_platform(m->config))
        return refuse_platform(x, m->config);
    const json_t *diff_ids = json_object_get(json_object_get(m->config, "rootfs"), "diff_ids");
    if (layers > IMAGE_LAYERS_MAX)
        return FAIL(x, "it has more than %d layers", IMAGE_LAYERS_MAX);
    if (layers != json_array_size(diff_ids))
        return FAIL(x, "it is damaged: its manifest and its config list different layers");
    for (m->count = 0; m->count < layers; m->count++) {
        const char *id = json_string_value(json_array_get(diff_ids, m->count));
        if (!id || !image_is_digest(id))
            return FAIL(x, "its config has no SHA-256 digest for layer %zu", m->count + 1);
        m->layer[m->count] = (struct image_layer){.diff_id = id};
    }
    return true;
}

/* ---- choosing among several images ---- */

struct choice {
    const char *tag, *names;
    const json_t *entry;
    bool is_ambiguous;
};

/* "redis:7" and "7" both match docker.io/library/redis:7. */
static bool matches(struct image_import *x, struct choice *c, const char *name)
{
    if (name && name[0] && strlen(c->names) < 100)
        c->names = TEXT(x, "%s, %s", c->names, name);
    if (!c->tag || !name || strlen(name) < strlen(c->tag))
        return !c->tag;
    const char *end = name + strlen(name) - strlen(c->tag);
    return strcmp(end, c->tag) == 0 && (end == name || end[-1] == '/' || end[-1] == ':');
}

/* `key` identifies the image, which may be listed once for each of its names. */
static void choose(struct choice *c, const json_t *entry, const char *key)
{
    if (!c->entry)
        c->entry = entry;
    c->is_ambiguous |= strcmp(image_string(c->entry, key), image_string(entry, key)) != 0;
}

static bool check_choice(struct image_import *x, const struct choice *c)
{
    if (c->entry && !c->is_ambiguous)
        return true;
    return FAIL(x, "it holds %s; write PATH:TAG with one of its tags:%s",
                c->entry ? "several images" : "no such image",
                c->names[0] ? c->names + 1 : " (none)");
}

/* ---- docker save ---- */

/* Files are named after their digest: "HEX.json" or "blobs/sha256/HEX". Else null. */
static const char *digest_in_name(struct image_import *x, const char *name)
{
    const char *digest = TEXT(x, DIGEST_PREFIX "%.*s", HEX_DIGITS, muster_path_name(name));
    return image_is_digest(digest) ? digest : NULL;
}

static bool read_saved(struct image_import *x, const char *directory, const json_t *list,
                       const char *tag, struct image_manifest *m)
{
    struct choice c = {.tag = tag, .names = ""};
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *entry = json_array_get(list, i), *tags = json_object_get(entry, "RepoTags");
        for (size_t k = 0; k == 0 || k < json_array_size(tags); k++)
            if (matches(x, &c, json_string_value(json_array_get(tags, k))))
                choose(&c, entry, "Config");
    }
    const char *config = image_string(c.entry, "Config");
    const json_t *layers = json_object_get(c.entry, "Layers");
    if (!check_choice(x, &c) || !read_config(x, find_file(x, directory, config),
                                             digest_in_name(x, config), json_array_size(layers), m))
        return false;
    for (size_t i = 0; i < m->count; i++)
        m->layer[i].path = find_file(x, directory, json_string_value(json_array_get(layers, i)));
    return !x->error;
}

/* ---- OCI ---- */

static const char *find_blob(struct image_import *x, const char *directory,
                             const json_t *descriptor)
{
    const char *digest = image_string(descriptor, "digest");
    if (image_is_digest(digest))
        return find_file(x, directory, TEXT(x, "blobs/sha256/%s", digest + strlen(DIGEST_PREFIX)));
    FAIL(x, "'%.80s' in its manifest is not a SHA-256 digest", digest);
    return NULL;
}

/* The manifest or further index that an index has for this tag and our platform. */
static const json_t *follow_index(struct image_import *x, const char *directory,
                                  const json_t *index, const char *tag, bool is_nested)
{
    const json_t *list = json_object_get(index, "manifests"), *foreign = NULL;
    struct choice c = {.tag = is_nested ? NULL : tag, .names = ""};
    for (size_t i = 0; i < json_array_size(list) && !(is_nested && c.entry); i++) {
        const json_t *entry = json_array_get(list, i);
        const json_t *platform = json_object_get(entry, "platform");
        const json_t *notes = json_object_get(entry, "annotations");
        if (!matches(x, &c, image_string(notes, "io.containerd.image.name")[0]
                                ? image_string(notes, "io.containerd.image.name")
                                : image_string(notes, "org.opencontainers.image.ref.name")))
            continue;
        if (!platform || is_our_platform(platform))
            choose(&c, entry, "digest");
        else if (!foreign)
            foreign = platform;
    }
    if (!c.entry && foreign)
        refuse_platform(x, foreign);
    const char *path = check_choice(x, &c) ? find_blob(x, directory, c.entry) : NULL;
    return path && image_verify(x, path, image_string(c.entry, "digest")) ? image_read_json(x, path)
                                                                          : NULL;
}

static bool read_layout(struct image_import *x, const char *directory, const json_t *at,
                        const char *tag, struct image_manifest *m)
{
    for (int depth = 0; at && !json_object_get(at, "config") && depth < INDEX_DEPTH_MAX; depth++)
        at = follow_index(x, directory, at, tag, depth > 0);
    const json_t *config = json_object_get(at, "config"), *layers = json_object_get(at, "layers");
    if (!read_config(x, find_blob(x, directory, config), image_string(config, "digest"),
                     json_array_size(layers), m))
        return false;
    for (size_t i = 0; i < m->count; i++) {
        m->layer[i].path = find_blob(x, directory, json_array_get(layers, i));
        m->layer[i].digest = image_string(json_array_get(layers, i), "digest");
    }
    return !x->error;
}

bool image_read_manifest(struct image_import *x, const char *directory, const char *tag,
                         struct image_manifest *manifest)
{
    /* Docker writes both. Only manifest.json is limited to the platforms that it has saved. */
    const bool is_saved = access(TEXT(x, "%s/manifest.json", directory), F_OK) == 0;
    if (!is_saved && access(TEXT(x, "%s/index.json", directory), F_OK) != 0)
        return FAIL(x, "it has no index.json or manifest.json; use `docker save`, not `export`, "
                       "or 'root' for a plain directory");
    const char *path = find_file(x, directory, is_saved ? "manifest.json" : "index.json");
    const json_t *top = path ? image_read_json(x, path) : NULL;
    if (!top || !(is_saved ? read_saved : read_layout)(x, directory, top, tag, manifest))
        return false;
    for (struct image_layer *l = manifest->layer; l < manifest->layer + manifest->count; l++) {
        struct stat status;
        l->size = stat(l->path, &status) == 0 ? (uint64_t)status.st_size : 0;
    }
    return true;
}
