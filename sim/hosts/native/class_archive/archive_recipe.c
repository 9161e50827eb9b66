/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a JVM's command line and finds its jars: see class_archive.h. A mistake here only costs
 * time, because the JVM ignores an archive that was made for another class path. */
#include "sim/hosts/native/class_archive/class_archive.h"

#include "config/yaml/path_beside.h"
#include "sim/document/document_parts.h"
#include "sim/hosts/native/class_archive/jar_file.h"
#include "sim/os/external_tool.h"
#include "sim/supervisor/node_files.h"

#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>

#define JARS_MAX  500
#define BYTES_MIN (128 << 10) /* of all jars */

#define IS_ONE_OF(word, ...) muster_word_is_one_of(word, (const char *const[]){__VA_ARGS__, NULL})

struct recipe {
    const struct class_archive_jvm *jvm;
    struct muster_memory *memory;
    const char *word[RECIPE_JARS + JARS_MAX * JAR_WORDS + 1];
    size_t count, bytes;
    const char *listed[JARS_MAX]; /* the jars of one wildcard */
    size_t listed_count;
};

static struct muster_supervisor_file find(const struct recipe *r, const char *path)
{
    return muster_supervisor_find_file(r->jvm->node, r->jvm->pid, path);
}

/* With the jars that its manifest names. False if one of them cannot be archived. */
static bool add_jar(struct recipe *r, const char *path)
{
    const struct muster_supervisor_file file = find(r, path);
    struct jar_reader reader;
    for (size_t i = RECIPE_JARS; i < r->count; i += JAR_WORDS)
        if (strcmp(r->word[i + JAR_PATH], path) == 0)
            return true;
    if (!S_ISREG(file.mode) || !file.is_from_host ||
        r->count == RECIPE_JARS + JARS_MAX * JAR_WORDS)
        return file.mode == 0;
    const struct muster_bytes bytes = jar_map(file.real);
    char *others =
        jar_open(&reader, bytes) ? jar_attribute(reader, "Class-Path", r->memory) : NULL;
    if (others && !r->word[RECIPE_MAIN_CLASS])
        r->word[RECIPE_MAIN_CLASS] = jar_attribute(reader, "Main-Class", r->memory);
    if (bytes.at)
        munmap((void *)bytes.at, bytes.size);
    if (!others || strpbrk(others, ":%")) /* the JVM's check of an archive knows no URLs */
        return false;
    r->word[r->count + JAR_PATH] = path;
    r->word[r->count + JAR_REAL_PATH] = file.real;
    r->word[r->count + JAR_TIME] = muster_tool_format(r->memory, "%ld", file.modified);
    r->count += JAR_WORDS;
    r->bytes += bytes.size;
    for (const char *other; (other = strsep(&others, " "));)
        if (other[0] && !add_jar(r, muster_path_beside(r->memory, path, other)))
            return false;
    return true;
}

/* False if the archive must end before this entry of the class path. */
static bool add_entry(struct recipe *r, const char *path)
{
    const struct muster_supervisor_file file = find(r, path);
    const size_t count = r->count, bytes = r->bytes;
    const char *before = r->word[RECIPE_CLASS_PATH];
    const char *name = file.mode ? file.name : path; /* JDK 25 also compares missing entries */
    if (file.mode && !add_jar(r, name)) {
        r->word[r->count = count] = NULL;
        r->bytes = bytes;
        return false;
    }
    r->word[RECIPE_CLASS_PATH] =
        before ? muster_tool_format(r->memory, "%s:%s", before, name) : name;
    return true;
}

static void list_jar(void *recipe, const char *name, unsigned mode)
{
    struct recipe *r = recipe;
    if (mode && IS_ONE_OF(strrchr(name, '.'), ".jar", ".JAR") && r->listed_count < JARS_MAX)
        r->listed[r->listed_count++] = muster_memory_copy(r->memory, name, strlen(name));
}

static bool add_wildcard(struct recipe *r, const char *path)
{
    const struct muster_supervisor_file directory =
        find(r, muster_path_beside(r->memory, path, "."));
    r->listed_count = 0;
    if (S_ISDIR(directory.mode))
        muster_supervisor_list(r->jvm->node, directory.name, list_jar, r);
    for (size_t i = 0; i < r->listed_count; i++)
        if (!add_entry(r, muster_path_beside(r->memory, path, r->listed[i])))
            return false;
    return true;
}

/* Returns the class path, or null. Sets the main class unless a manifest names it. */
static const char *read_arguments(struct recipe *r)
{
    const char *class_path = r->jvm->class_path;
    bool runs_jar = false;
    for (const char *const *at = r->jvm->arguments; *at; at++) {
        if (**at == '@' || IS_ONE_OF(*at, "-m", "-p", "--source"))
            return NULL;
        if (**at != '-') {
            r->word[RECIPE_MAIN_CLASS] = runs_jar ? NULL : *at;
            return runs_jar ? *at : class_path;
        }
        runs_jar |= strcmp(*at, "-jar") == 0;
        if (strstr(*at, "--class-path=") == *at || strstr(*at, "-Djava.class.path=") == *at)
            class_path = strchr(*at, '=') + 1;
        else if (at[1] && IS_ONE_OF(*at, "-cp", "-classpath", "--class-path"))
            class_path = *++at;
        else if (at[1] && IS_ONE_OF(*at, "--add-opens", "--add-exports", "--add-modules",
                                    "--add-reads", "--enable-native-access"))
            at++;
    }
    return NULL;
}

const char *const *class_archive_recipe(const struct class_archive_jvm *jvm,
                                        struct muster_memory *m)
{
    struct recipe *r = muster_memory_take(m, sizeof *r);
    r->jvm = jvm;
    r->memory = m;
    r->count = RECIPE_JARS;
    const char *class_path = read_arguments(r);
    const struct muster_supervisor_file launcher = find(r, NULL);
    if (!class_path || !launcher.is_from_host)
        return NULL;
    char *rest = muster_memory_copy(m, class_path, strlen(class_path));
    for (const char *path; (path = strsep(&rest, ":"));)
        if (!(strcmp(muster_path_name(path), "*") == 0 ? add_wildcard : add_entry)(r, path))
            break;
    r->word[RECIPE_REAL_ROOT] = jvm->real_root;
    r->word[RECIPE_IS_IMAGE] = jvm->is_image ? "image" : "";
    r->word[RECIPE_JDK] = find(r, muster_path_beside(m, launcher.name, "..")).name;
    r->word[RECIPE_REAL_JDK] = muster_path_beside(m, launcher.real, "..");
    return r->bytes >= BYTES_MIN && r->word[RECIPE_JDK] ? r->word : NULL;
}
