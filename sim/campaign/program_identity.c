/* SPDX-License-Identifier: Apache-2.0 */
/* See program_identity.h. */
#include "sim/campaign/program_identity.h"

#include "core/base/crc32c.h"
#include "sim/document/document_parts.h"
#include "sim/hosts.h"
#include "sim/os/external_tool.h"
#include "sim/scenario/start_date.h"
#include "sim/world/scenario_hash.h"

#include <dirent.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#define DIRECTORIES_MAX 64 /* that are remembered, so that each is read once */
#define SELF            "/proc/self/exe"

struct project {
    struct muster_memory memory;
    const char *walked[DIRECTORIES_MAX];
    uint32_t count;
};

/* ---- files ---- */

/* Launchers in a virtual environment, and expanded variables, contain the project's path. */
static uint32_t hash_without(const char *text, size_t size, const char *root)
{
    const size_t length = root ? strlen(root) : 0;
    const char *end = text + size;
    uint32_t hash = 0;
    for (const char *at; length > 1 && (at = memmem(text, (size_t)(end - text), root, length));
         text = at + length)
        hash = muster_crc32c(hash, text, (size_t)(at - text));
    return muster_crc32c(hash, text, (size_t)(end - text));
}

static uint32_t hash_file(const char *path, const struct stat *status, const char *root)
{
    const size_t size = (size_t)status->st_size;
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return 0;
    char *text = mmap(NULL, size, PROT_READ, MAP_PRIVATE, fd, 0);
    close(fd);
    if (text == MAP_FAILED)
        return 0;
    const uint32_t hash = hash_without(text, size, root);
    munmap(text, size);
    return hash;
}

static bool is_code(const char *name, const struct stat *status)
{
    static const char *const suffixes[] = {
        ".so", ".py",  ".js",    ".mjs", ".cjs",  ".ts", ".node", ".rb",  ".php",  ".pl",  ".pm",
        ".sh", ".lua", ".class", ".jar", ".beam", ".ex", ".exs",  ".dll", ".wasm", ".sql", NULL};
    const char *suffix = strrchr(name, '.');
    return (status->st_mode & S_IXUSR) || (suffix && muster_word_is_one_of(suffix, suffixes)) ||
           fnmatch("*.so.[0-9]*", name, 0) == 0;
}

/* A sum, because the order of entries depends on the file system. Hidden directories hold the
 * state of tools, and links to directories could form a loop. */
static uint64_t hash_tree(const char *directory, const char *root)
{
    struct muster_memory m = {0};
    struct stat status;
    uint64_t sum = 0;
    DIR *entries = opendir(directory);
    for (const struct dirent *one; entries && (one = readdir(entries));) {
        const char *path = muster_tool_format(&m, "%s/%s", directory, one->d_name);
        if (one->d_name[0] == '.' || lstat(path, &status) != 0)
            continue;
        if (S_ISDIR(status.st_mode))
            sum += hash_tree(path, root);
        else if (stat(path, &status) == 0 && S_ISREG(status.st_mode) && is_code(path, &status))
            sum += muster_hash_mix(0, path + strlen(root), hash_file(path, &status, root));
    }
    if (entries)
        (void)closedir(entries);
    muster_memory_free(&m);
    return sum;
}

static uint64_t hash_directory(struct project *x, const char *root)
{
    for (uint32_t i = 0; i < x->count; i++)
        if (strcmp(x->walked[i], root) == 0)
            return 0;
    if (x->count < DIRECTORIES_MAX)
        x->walked[x->count++] = root;
    return strcmp(root, "/") == 0 ? 0 : hash_tree(root, root);
}

/* Null if no directory of PATH has it. */
static const char *find_program(struct project *x, const char *name)
{
    for (const char *at = getenv("PATH"); at && *at;) {
        const size_t size = strcspn(at, ":");
        const char *path = muster_tool_format(&x->memory, "%.*s/%s", (int)size, at, name);
        if (at[0] == '/' && access(path, X_OK) == 0)
            return path;
        at += size + (at[size] == ':');
    }
    return NULL;
}

/* Of the host's files only code counts, because its settings and devices are not the program's. */
static uint32_t hash_named(struct project *x, const char *word, bool is_program, const char *root)
{
    struct stat status;
    const char *found = is_program && !strchr(word, '/') ? find_program(x, word) : NULL;
    const char *path = found            ? found
                       : word[0] == '/' ? word
                                        : muster_tool_format(&x->memory, "%s/%s", root, word);
    if (stat(path, &status) != 0 || !S_ISREG(status.st_mode) ||
        (word[0] == '/' && !is_code(path, &status)))
        return 0;
    return hash_file(path, &status, root);
}

/* ---- the scenario ---- */

static const char *directory_of(const struct muster_doc *config, const char *inherited)
{
    const struct muster_doc *own = muster_doc_get(config, "directory");
    return own && own->text && own->text[0] == '/' ? own->text : inherited;
}

/* root: the nearest `directory`; may be null. */
static uint64_t hash_node(struct project *x, uint64_t hash, const struct muster_doc *node,
                          bool is_program, const char *root)
{
    hash = muster_hash_mix(hash, node->key, node->kind);
    if (node->text) {
        hash = muster_hash_mix(hash, "", hash_without(node->text, strlen(node->text), root));
        return muster_hash_mix(hash, "", root ? hash_named(x, node->text, is_program, root) : 0);
    }
    root = node->kind == MUSTER_NODE_MAPPING ? directory_of(node, root) : root;
    if (root)
        hash += hash_directory(x, root);
    const bool is_command = node->key && strcmp(node->key, "run") == 0;
    for (const struct muster_doc *child = node->first; child; child = child->next)
        hash = hash_node(x, hash, child, is_command && child == node->first, root);
    return muster_hash_mix(hash, "", node->children);
}

/* The directory for the commands outside of `cluster`. */
static const char *first_directory(const struct muster_doc *node)
{
    const char *found = node && node->kind == MUSTER_NODE_MAPPING ? directory_of(node, NULL) : NULL;
    for (node = node ? node->first : NULL; node && !found; node = node->next)
        found = first_directory(node);
    return found;
}

/* A pass says nothing about a check that is added later. Bounds only turn cells on or off. */
uint64_t muster_program_identity(const struct muster_scenario *s)
{
    static const char *const ignored[] = {"fuzz",    "seeds",  "name", "description",
                                          "include", "strict", NULL};
    const char *root = first_directory(muster_doc_get(s->root, "cluster"));
    struct project x = {0};
    uint64_t hash = 0;
    const struct muster_doc *doc = s->root, *date = muster_date_of(doc);
    if (date && !muster_date_is_explicit(s)) /* `now` has become another time in each command */
        doc = muster_doc_copy(doc, &(struct muster_doc_edit){date, NULL}, 1, &x.memory);
    for (const struct muster_doc *key = doc->first; key; key = key->next)
        if (!muster_word_is_one_of(key->key, ignored))
            hash = hash_node(&x, hash, key, false, root);
    for (const struct muster_source *file = s->sources.first; file; file = file->next) {
        const char *suffix = strrchr(file->path, '.');
        if (suffix && strcmp(suffix, ".lua") == 0 && file->path[0] != '-')
            hash = muster_hash_mix(hash, file->text, file->size);
    }
    muster_memory_free(&x.memory);
    return hash | 1;
}

uint64_t muster_model_identity(const struct muster_scenario *s)
{
    static uint32_t executable; /* many scenarios share it */
    struct stat status;
    if (muster_host_of(s)->has_token) /* only that of Lua does */
        return muster_program_identity(s);
    if (!executable && stat(SELF, &status) == 0)
        executable = hash_file(SELF, &status, NULL);
    return muster_hash_mix(muster_program_identity(s), "", executable) | 1;
}
