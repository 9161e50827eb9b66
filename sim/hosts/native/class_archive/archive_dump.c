/* SPDX-License-Identifier: Apache-2.0 */
/* Makes a class archive: see class_archive.h. Natively, `java -Xshare:dump` does not promise the
 * same bytes twice, so it runs on a node that has the recipe's files. No code of theirs runs. */
#include "sim/hosts/native/class_archive/class_archive.h"

#include "sim/hosts/command/guard.h"
#include "sim/hosts/native/class_archive/class_list.h"
#include "sim/hosts/native/class_archive/jar_file.h"
#include "sim/os/atomic_file.h"
#include "sim/os/external_tool.h"
#include "sim/supervisor/node_files.h"
#include "sim/supervisor/supervisor.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>

#define CLASSES_MIN 200 /* fewer do not repay the seconds that any dump takes */
#define TIME_LIMIT  ((int64_t)(600 * MUSTER_SECOND))
#define LIST        "/dev/shm/classes.txt"
#define ARCHIVE     "/dev/shm/classes.jsa"
#define RUNNING     (-1) /* in place of a wait status */

/* Null if there is to be no archive. The caller frees it. */
static char *list_classes(const char *const *recipe, struct muster_memory *m)
{
    /* The new archive replaces the JDK's own, which was made from this list. */
    const char *usual = muster_tool_read(
        fopen(muster_tool_format(m, "%s/lib/classlist", recipe[RECIPE_REAL_JDK]), "re"), m);
    size_t count = 0, size;
    char *list;
    if (!usual)
        return NULL;
    while (recipe[RECIPE_JARS + count * JAR_WORDS])
        count++;
    struct muster_bytes *jars = muster_memory_take(m, count * sizeof *jars);
    for (size_t i = 0; i < count; i++)
        jars[i] = jar_map(recipe[RECIPE_JARS + i * JAR_WORDS + JAR_REAL_PATH]);
    FILE *out = open_memstream(&list, &size);
    if (!out)
        muster_memory_short();
    fputs(usual, out);
    const size_t classes = class_list_write(out, jars, count, recipe[RECIPE_MAIN_CLASS]);
    if (fclose(out) != 0)
        muster_memory_short();
    if (classes >= CLASSES_MIN)
        return list;
    free(list);
    return NULL;
}

static bool mount(int node, const char *path, const char *real)
{
    char resolved[PATH_MAX];
    const struct muster_supervisor_source source = {MUSTER_MOUNT_COPY, resolved};
    return realpath(real, resolved) && muster_supervisor_mount(node, path, &source) == 0;
}

static bool mount_all(int node, const char *const *recipe)
{
    static const struct muster_supervisor_image image;
    muster_supervisor_set_root(node, recipe[RECIPE_REAL_ROOT],
                               recipe[RECIPE_IS_IMAGE][0] ? &image : NULL);
    bool has_all = mount(node, recipe[RECIPE_JDK], recipe[RECIPE_REAL_JDK]);
    for (const char *const *jar = recipe + RECIPE_JARS; *jar && has_all; jar += JAR_WORDS) {
        has_all = mount(node, jar[JAR_PATH], jar[JAR_REAL_PATH]);
        muster_supervisor_set_file_time(jar[JAR_REAL_PATH], strtol(jar[JAR_TIME], NULL, 10));
    }
    return has_all;
}

static void on_event(void *status, const struct muster_supervisor_event *e)
{
    if (e->kind == MUSTER_SV_PRINTED)
        puts(e->data);
    else if (e->kind == MUSTER_SV_EXITED && e->process.id == e->process.program)
        *(int *)status = e->process.status;
}

static void start_jvm(int node, const char *const *recipe, struct muster_memory *m)
{
    static const struct muster_supervisor_user root;
    const char *const words[] = {muster_tool_format(m, "%s/bin/java", recipe[RECIPE_JDK]),
                                 "-Xshare:dump",
                                 "-XX:+UseSerialGC",
                                 "-XX:-UsePerfData",
                                 ("-XX:SharedClassListFile=" LIST),
                                 ("-XX:SharedArchiveFile=" ARCHIVE),
                                 "-cp",
                                 recipe[RECIPE_CLASS_PATH],
                                 NULL};
    const struct muster_supervisor_program program = {words, (const char *const[]){NULL}, "/",
                                                      false,
                                                      recipe[RECIPE_IS_IMAGE][0] ? &root : NULL};
    (void)muster_supervisor_start(node, &program);
}

/* Returns null or an error. The JVM's refusal is none, for it would come every time. */
static const char *simulate(const char *const *recipe, const char *list, FILE **ret_archive,
                            struct muster_memory *m)
{
    struct muster_real_folder folder;
    int status = RUNNING, error = -guard_open_folder(&folder);
    if (error)
        return strerror(error);
    (void)muster_supervisor_open(&(struct muster_supervisor_options){
        .callbacks.event = on_event, .cookie = &status, .directory = folder.path,
        .spin_limit = TIME_LIMIT});
    const int node = muster_supervisor_add_node("dump");
    if (mount_all(node, recipe)) {
        error = muster_supervisor_write_file(node, LIST, list, strlen(list), false);
        start_jvm(node, recipe, m);
    }
    while (!error && status == RUNNING && muster_supervisor_now() < TIME_LIMIT &&
           muster_supervisor_step(TIME_LIMIT))
        continue;
    if (status == 0)
        *ret_archive = muster_supervisor_open_file(node, ARCHIVE);
    (void)muster_supervisor_close();
    guard_close_folder(&folder);
    if (WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL)
        return "the JVM was killed, perhaps for lack of memory";
    return error && !muster_supervisor_error() ? strerror(error) : muster_supervisor_error();
}

static bool save(FILE *archive, const char *path)
{
    char block[1 << 16];
    FILE *out = muster_atomic_open(path);
    for (size_t size; out && archive && (size = fread(block, 1, sizeof block, archive)) > 0;)
        (void)fwrite(block, 1, size, out);
    return !(archive && ferror(archive)) && muster_atomic_commit(out, path, true);
}

int class_archive_dump(const char *path, const char *const *recipe)
{
    struct muster_memory m = {0};
    FILE *archive = NULL;
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
    umask(022); /* every user of an image must be able to read it */
    char *list = list_classes(recipe, &m);
    const char *error = list ? simulate(recipe, list, &archive, &m) : NULL;
    if (!error && !save(archive, path))
        error = muster_tool_format(&m, "cannot write '%s': %s", path, strerror(errno));
    if (error)
        fprintf(stderr, "%s\n", error);
    if (archive)
        (void)fclose(archive);
    free(list);
    muster_memory_free(&m);
    return error ? EXIT_FAILURE : EXIT_SUCCESS;
}
