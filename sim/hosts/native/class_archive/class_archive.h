/* SPDX-License-Identifier: Apache-2.0 */
/* A class archive (AppCDS) spares each start of a JVM the parsing and verifying of its classes.
 *
 * An archive changes a run, so it must depend on nothing but its recipe: the JDK, the jars and the
 * main class. A JVM whose archive is not cached waits, in real time only, while a second muster
 * makes it in a simulation of its own.
 *
 * archive_recipe.c, archive_cache.c and archive_dump.c are one mechanism. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_CLASS_ARCHIVE_CLASS_ARCHIVE_H
#define MUSTER_SIM_HOSTS_NATIVE_CLASS_ARCHIVE_CLASS_ARCHIVE_H

#include "config/yaml/memory.h"

#define CLASS_ARCHIVE_OPTION "--as-class-archiver"

/* A recipe is a null-terminated list of words. Its paths are the node's, unless called real. */
enum {
    RECIPE_REAL_ROOT,
    RECIPE_IS_IMAGE, /* empty if not */
    RECIPE_JDK,
    RECIPE_REAL_JDK,
    RECIPE_CLASS_PATH,
    RECIPE_MAIN_CLASS,
    RECIPE_JARS, /* the following for each, also for those that only a manifest names */
};
enum { JAR_PATH, JAR_REAL_PATH, JAR_TIME /* in seconds, as the node sees it */, JAR_WORDS };

struct class_archive_jvm {
    int node, pid;
    const char *real_root;
    bool is_image;
    const char *const *arguments; /* null-terminated, without the program */
    const char *class_path;       /* from its environment; may be null */
};

/* For a JVM that is about to start. Null if an archive would not fit it, or not pay. */
const char *const *class_archive_recipe(const struct class_archive_jvm *jvm,
                                        struct muster_memory *m);
/* The real path of the archive, which may take a minute to make. Null if this recipe never gives
 * one, and after an error of the host, which sets *ret_error. */
const char *class_archive_get(const char *const *recipe, const char **ret_error,
                              struct muster_memory *m);
/* The body of `muster CLASS_ARCHIVE_OPTION PATH RECIPE…`. Writes an empty file if the recipe gives
 * no archive. Prints errors, and returns the exit code. */
int class_archive_dump(const char *path, const char *const *recipe);

#endif
