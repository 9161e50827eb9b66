/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a tar file once, through two readers: one decompresses, and the other parses. The bytes
 * between them give the digest that an image's config has for the layer. */
#include "sim/hosts/images/image_import.h"

#include "config/yaml/inert_text.h"

#include <archive.h>
#include <archive_entry.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>

#define BLOCK_BYTES (1 << 16)
#define BAR         "####################"

/* ---- progress: a bar on a terminal, else one line ---- */

void image_progress_begin(struct image_import *x, const char *action, uint64_t total)
{
    x->progress.action = isatty(STDERR_FILENO) ? action : NULL;
    x->progress.done = 0;
    x->progress.total = total;
    x->progress.percent = -1;
    if (!x->progress.action)
        muster_inert_printf(stderr, "%s %s (%.1f MB)\n", action, x->reference, (double)total / 1e6);
}

static void show_progress(struct image_import *x, uint64_t in_layer)
{
    if (!x->progress.action || !x->progress.total)
        return;
    const int percent = (int)((x->progress.done + in_layer) * 100 / x->progress.total);
    if (percent == x->progress.percent)
        return;
    x->progress.percent = percent;
    fputc('\r', stderr);
    muster_inert_printf(stderr, "%s %.26s [%-20.*s] %3d%% of %.1f MB", x->progress.action,
                        x->reference, percent / 5, BAR, percent, (double)x->progress.total / 1e6);
}

void image_progress_end(struct image_import *x)
{
    if (x->progress.action)
        fputc('\n', stderr);
    x->progress.action = NULL;
}

/* ---- digests ---- */

static EVP_MD_CTX *digest_begin(void)
{
    /* The host's OpenSSL configuration may ask for a provider that is not installed. */
    (void)OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG, NULL);
    EVP_MD_CTX *state = EVP_MD_CTX_new();
    if (!state || !EVP_DigestInit_ex(state, EVP_sha256(), NULL))
        muster_memory_short();
    return state;
}

static const char *digest_end(struct image_import *x, EVP_MD_CTX *state, const char *expected)
{
    unsigned char bytes[EVP_MAX_MD_SIZE];
    unsigned size = 0;
    const char *digest = DIGEST_PREFIX;
    EVP_DigestFinal_ex(state, bytes, &size);
    EVP_MD_CTX_free(state);
    for (unsigned i = 0; i < size; i++)
        digest = TEXT(x, "%s%02x", digest, bytes[i]);
    if (expected && strcmp(digest, expected) != 0)
        FAIL(x, "it is damaged: %.19s has the digest %.19s; save the image again", expected,
             digest);
    return x->error ? NULL : digest;
}

const char *image_verify(struct image_import *x, const char *path, const char *expected)
{
    char block[BLOCK_BYTES];
    EVP_MD_CTX *state = digest_begin();
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t size = -1;
    while (fd >= 0 && (size = read(fd, block, sizeof block)) > 0)
        EVP_DigestUpdate(state, block, (size_t)size);
    if (size < 0)
        FAIL(x, "cannot read '%s': %s", path, strerror(errno));
    if (fd >= 0)
        close(fd);
    return digest_end(x, state, expected);
}

/* ---- layers ---- */

struct stream {
    struct image_import *import;
    const struct image_layer *layer;
    struct archive *file;
    EVP_MD_CTX *digest;
    uint64_t size;
    char block[BLOCK_BYTES];
};

static bool report_damage(struct image_import *x, struct archive *a)
{
    return FAIL(x, "it is damaged or no tar archive (%.80s); save the image again",
                archive_error_string(a) ? archive_error_string(a) : "unexpected end");
}

static bool check_size(struct image_import *x, uint64_t size)
{
    return size <= IMAGE_BYTES_MAX || FAIL(x, "it exceeds the limit of %d GiB", IMAGE_GIB_MAX);
}

static la_ssize_t read_block(struct archive *, void *cookie, const void **block)
{
    struct stream *s = cookie;
    const la_ssize_t size = archive_read_data(s->file, s->block, sizeof s->block);
    *block = s->block;
    if (size < 0 ? !report_damage(s->import, s->file) : !check_size(s->import, s->size += size))
        return ARCHIVE_FATAL;
    if (s->layer->diff_id)
        EVP_DigestUpdate(s->digest, s->block, (size_t)size);
    show_progress(s->import, (uint64_t)archive_filter_bytes(s->file, -1));
    return size;
}

static void read_entries(struct stream *s, struct image_tree *tree)
{
    struct archive *tar = archive_read_new();
    struct archive_entry *entry;
    const void *padding;
    uint64_t end = UINT64_MAX; /* of the last entry's content */
    if (!tar)
        muster_memory_short();
    archive_read_support_format_tar(tar);
    int status = archive_read_open(tar, s, NULL, read_block, NULL);
    while (status == ARCHIVE_OK) {
        status = archive_read_next_header(tar, &entry);
        if (status != ARCHIVE_OK && status != ARCHIVE_WARN) /* such as a name that is not ASCII */
            break;
        end = (uint64_t)archive_filter_bytes(tar, 0) + (uint64_t)archive_entry_size(entry);
        status = image_apply_entry(s->import, tree, tar, entry) ? ARCHIVE_OK : ARCHIVE_FATAL;
    }
    /* `umoci insert` does not pad its last file. The digest shows whether the layer is complete. */
    if (status != ARCHIVE_EOF && !(s->layer->diff_id && s->size == end))
        report_damage(s->import, tar);
    while (status == ARCHIVE_EOF && read_block(tar, s, &padding) > 0)
        continue;
    archive_read_free(tar);
}

bool image_apply_layer(struct image_import *x, struct image_tree *tree,
                       const struct image_layer *layer)
{
    const bool is_compressed = layer->digest && strcmp(layer->digest, layer->diff_id) != 0;
    if (!check_size(x, layer->size) ||
        (is_compressed && !image_verify(x, layer->path, layer->digest)))
        return false;
    struct stream s = {
        .import = x, .layer = layer, .file = archive_read_new(), .digest = digest_begin()};
    struct archive_entry *whole;
    if (!s.file)
        muster_memory_short();
    archive_read_support_filter_gzip(s.file);
    archive_read_support_filter_zstd(s.file);
    archive_read_support_filter_xz(s.file);
    archive_read_support_format_raw(s.file);
    archive_read_support_format_empty(s.file);
    tree->layer++;
    int status = archive_read_open_filename(s.file, layer->path, BLOCK_BYTES);
    if (status == ARCHIVE_OK)
        status = archive_read_next_header(s.file, &whole);
    if (status == ARCHIVE_OK)
        read_entries(&s, tree);
    else if (status != ARCHIVE_EOF)
        report_damage(x, s.file);
    archive_read_free(s.file);
    x->progress.done += layer->size;
    return digest_end(x, s.digest, layer->diff_id) != NULL;
}
