/* SPDX-License-Identifier: Apache-2.0 */
/* The steps from a reference to an unpacked image. A function that returns false or null has set
 * x->error. Strings live in x->memory, and JSON values in x->documents. */
#ifndef MUSTER_SIM_HOSTS_IMAGES_IMAGE_IMPORT_H
#define MUSTER_SIM_HOSTS_IMAGES_IMAGE_IMPORT_H

#include "config/yaml/path_beside.h"
#include "sim/hosts/images/image.h"
#include "sim/os/external_tool.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <jansson.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#ifdef __aarch64__
#define IMAGE_ARCH "arm64"
#else
#define IMAGE_ARCH "amd64"
#endif
#define IMAGE_PLATFORM "linux/" IMAGE_ARCH

#define DIGEST_PREFIX     "sha256:"
#define IMAGE_GIB_MAX     32 /* of all layers, unpacked */
#define IMAGE_BYTES_MAX   ((uint64_t)IMAGE_GIB_MAX << 30)
#define IMAGE_ENTRIES_MAX 2000000
#define IMAGE_LAYERS_MAX  256

struct image_import {
    const char *reference, *error;
    const char *cache; /* its real directory */
    struct muster_memory memory;
    json_t *documents;
    struct {
        const char *action; /* null: nothing is shown */
        uint64_t done, total; /* bytes */
        int percent;
    } progress;
};

#define TEXT(x, ...) muster_tool_format(&(x)->memory, __VA_ARGS__)
#define FAIL(x, ...) image_fail(x, TEXT(x, __VA_ARGS__))

/* The first error is the cause, and stays. */
static inline bool image_fail(struct image_import *x, const char *text)
{
    x->error = x->error ? x->error : text;
    return false;
}

/* ---- image_config.c ---- */

const char *image_string(const json_t *object, const char *key); /* "" unless it is a string */
json_t *image_read_json(struct image_import *x, const char *path);
/* Fill in all but `id`, `root` and `files`. */
void image_read_config(struct image_import *x, const json_t *config, struct muster_image *image);
/* The real path of `path` if `root` were "/": it has no link, and never leaves `root`. Components
 * need not exist. Returns false, with errno only, for a loop or a path that is too long. */
bool image_resolve(const char *root, const char *path, char real[PATH_MAX]);

/* ---- image_manifest.c ---- */

struct image_manifest {
    const char *id;
    json_t *config;
    struct image_layer {
        const char *path;
        const char *digest, *diff_id; /* of the file and of the uncompressed tar; may be null */
        uint64_t size;
    } layer[IMAGE_LAYERS_MAX];
    size_t count;
};
bool image_is_digest(const char *text);
/* Read an OCI layout or an extracted `docker save`. `tag` may be null. */
bool image_read_manifest(struct image_import *x, const char *directory, const char *tag,
                         struct image_manifest *manifest);

/* ---- image_archive.c, image_tree.c ---- */

/* A directory that layers are applied to. Set `root`, which must exist, and zero the rest. */
struct image_tree {
    const char *root;
    void *entries; /* a tree of tsearch */
    uint32_t layer;
    uint64_t count, bytes;
};
struct archive;
struct archive_entry;
/* Returns the file's digest. `expected` may be null. */
const char *image_verify(struct image_import *x, const char *path, const char *expected);
bool image_apply_layer(struct image_import *x, struct image_tree *tree,
                       const struct image_layer *layer);
bool image_apply_entry(struct image_import *x, struct image_tree *tree, struct archive *tar,
                       struct archive_entry *e);
/* Free a tree, after writing "UID GID PATH\0" for each file that is not root's to `owners`, which
 * may be null. */
void image_tree_close(struct image_tree *tree, FILE *owners);
void image_progress_begin(struct image_import *x, const char *action, uint64_t total);
void image_progress_end(struct image_import *x);

/* ---- image_engine.c ---- */

struct image_origin {
    const char *tool;    /* docker, podman or skopeo; null: `path` is the image */
    const char *version; /* changes whenever the image does; null: unknown */
    const char *path, *tag;
};
/* Ask the installed engines whether they have x->reference, after pulling it if `pulls`. */
bool image_engine_find(struct image_import *x, bool pulls, struct image_origin *origin);
/* Have the tool write an archive or a layout to origin->path. */
bool image_engine_export(struct image_import *x, const struct image_origin *origin);

#endif
