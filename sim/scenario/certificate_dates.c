/* SPDX-License-Identifier: Apache-2.0 */
/* See certificate_dates.h. */
#include "sim/scenario/certificate_dates.h"

#include "config/yaml/base64.h"
#include "config/yaml/timestamp.h"
#include "core/base/text.h"
#include "sim/document/document_parts.h"

#include <dirent.h>
#include <stdio.h>
#include <sys/stat.h>

#define BEGIN           "-----BEGIN CERTIFICATE-----"
#define FILE_MAX        (32 << 10) /* bytes; more is a bundle of public authorities */
#define DEPTH_MAX       4          /* of directories below a program's */
#define DIRECTORIES_MAX 16         /* that are remembered, so that each is read once */

enum { DER_UTC_TIME = 0x17, DER_TIME = 0x18, DER_VERSION = 0xa0 };

/* ---- one certificate ---- */

/* Take a value of DER, and return its content. Empty if it is malformed. */
static struct muster_bytes take_value(struct muster_bytes *rest)
{
    const size_t digits = rest->size >= 2 && rest->at[1] > 0x80 ? rest->at[1] - 0x80U : 0;
    const size_t head = 2 + digits;
    size_t size = 0;
    for (size_t i = digits ? 2 : 1; i < head && head <= rest->size && digits <= 2; i++)
        size = size << 8 | rest->at[i];
    if (size == 0 || size > rest->size - head) {
        rest->size = 0;
        return *rest;
    }
    const struct muster_bytes content = {rest->at + head, size};
    *rest = (struct muster_bytes){content.at + size, rest->size - head - size};
    return content;
}

/* 0 if it is malformed, or outside of the years that a scenario may have. */
static uint64_t take_time(struct muster_bytes *rest)
{
    const uint8_t type = rest->size > 0 ? rest->at[0] : 0;
    const struct muster_bytes time = take_value(rest);
    const size_t century = type == DER_TIME ? 2 : 0;
    char text[MUSTER_TIMESTAMP_SIZE];
    uint64_t seconds;
    if ((type != DER_TIME && type != DER_UTC_TIME) ||
        time.size != century + strlen("YYMMDDhhmmssZ"))
        return 0;
    const char *at = (const char *)time.at + century;
    (void)snprintf(text, sizeof text, "%.2s%.2s-%.2s-%.2sT%.2s:%.2s:%.2sZ",
                   century      ? (const char *)time.at
                   : *at >= '5' ? "19"
                                : "20",
                   at, at + 2, at + 4, at + 6, at + 8, at + 10);
    return muster_timestamp_parse(text, &seconds) ? seconds : 0;
}

static struct muster_validity validity_of(struct muster_bytes der)
{
    struct muster_bytes certificate = take_value(&der), fields = take_value(&certificate);
    const bool has_version = fields.size > 0 && fields.at[0] == DER_VERSION;
    for (int i = 0; i < 3 + has_version; i++) /* the serial number, the algorithm and the issuer */
        (void)take_value(&fields);
    struct muster_bytes times = take_value(&fields);
    struct muster_validity v = {take_time(&times)};
    v.until = take_time(&times);
    v.until = v.until ? v.until : UINT64_MAX;
    return v;
}

void muster_certificates_read(struct muster_validity *newest, const char *text, uint64_t latest)
{
    struct muster_memory m = {0};
    for (const char *at = text; (at = strstr(at, BEGIN));) {
        at += strlen(BEGIN);
        char *digits = muster_memory_take(&m, strcspn(at, "-") + 1), *to = digits;
        for (; *at && *at != '-'; at++)
            if (*at > ' ')
                *to++ = *at;
        *to = 0;
        const struct muster_validity v = validity_of(muster_base64_decode(digits, &m));
        if (v.from <= latest && v.from < v.until &&
            (v.from > newest->from || (v.from == newest->from && v.until < newest->until)))
            *newest = v;
    }
    muster_memory_free(&m);
}

/* ---- files ---- */

struct search {
    struct muster_validity *newest;
    uint64_t latest;
    struct muster_memory memory;
    const char *walked[DIRECTORIES_MAX + 1];
    size_t count;
};

static bool has_suffix_of_certificate(const char *name)
{
    const char *suffix = strrchr(name, '.');
    return suffix &&
           muster_word_is_one_of(suffix, (const char *[]){".pem", ".crt", ".cer", ".cert", NULL});
}

static void read_file(struct search *x, const char *path)
{
    struct stat status;
    if (stat(path, &status) != 0 || !S_ISREG(status.st_mode) || status.st_size > FILE_MAX)
        return;
    char text[FILE_MAX + 1];
    FILE *file = fopen(path, "rbe");
    if (!file)
        return;
    text[fread(text, 1, (size_t)status.st_size, file)] = 0;
    (void)fclose(file);
    muster_certificates_read(x->newest, text, x->latest);
}

static const char *join(struct search *x, const char *directory, const char *name)
{
    return muster_text_joined(muster_text_joined(directory, "/", &x->memory), name, &x->memory);
}

/* The result does not depend on the order of entries. */
static void walk(struct search *x, const char *directory, unsigned depth)
{
    static const char *const foreign[] = {"node_modules", "site-packages", "vendor", "venv",
                                          "__pycache__",  "proc",          "sys",    NULL};
    DIR *entries = opendir(directory);
    for (const struct dirent *one; entries && (one = readdir(entries));) {
        const char *name = one->d_name;
        if (has_suffix_of_certificate(name))
            read_file(x, join(x, directory, name));
        else if ((one->d_type == DT_DIR || one->d_type == DT_UNKNOWN) && depth < DEPTH_MAX &&
                 (name[0] != '.' || strstr(name, "cert")) && !muster_word_is_one_of(name, foreign))
            walk(x, join(x, directory, name), depth + 1);
    }
    if (entries)
        (void)closedir(entries);
}

/* A command line or a setting may name a file anywhere. */
static void search_text(struct search *x, const char *text, const char *directory)
{
    muster_certificates_read(x->newest, text, x->latest);
    if (directory && text[0] != '/')
        read_file(x, join(x, directory, text));
    for (size_t size; *text; text += size + (text[size] != 0)) {
        size = strcspn(text, " \t\n=:,;&'\"");
        const char *word = muster_memory_copy(&x->memory, text, size);
        if (has_suffix_of_certificate(word) && (directory || word[0] == '/'))
            read_file(x, word[0] == '/' ? word : join(x, directory, word));
    }
}

/* directory: that of the enclosing config; may be null. */
static void search_node(struct search *x, const struct muster_doc *node, const char *directory)
{
    const struct muster_doc *own = muster_doc_get(node, "directory");
    if (own && own->text && own->text[0] == '/') {
        directory = own->text;
        if (directory[1] && !muster_word_is_one_of(directory, x->walked))
            walk(x, directory, 0);
        if (x->count < DIRECTORIES_MAX && !muster_word_is_one_of(directory, x->walked))
            x->walked[x->count++] = directory;
    }
    if (node->text)
        search_text(x, node->text, directory);
    for (const struct muster_doc *child = node->first; child; child = child->next)
        search_node(x, child, directory);
}

void muster_certificates_find(struct muster_validity *newest, const struct muster_doc *root,
                              uint64_t latest)
{
    struct search x = {newest, latest};
    search_node(&x, root, NULL);
    search_node(&x, root, x.walked[0]); /* for what the groups share, and for commands */
    muster_memory_free(&x.memory);
}
