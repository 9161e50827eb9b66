/* SPDX-License-Identifier: Apache-2.0 */
/* The file of failed runs: see last_failed.h. */
#include "tools/muster/results/last_failed.h"

#include "sim/os/atomic_file.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/scenario_file.h"
#include "tools/muster/cli/standard_input.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define LINES_MAX 10000 /* scenarios that are remembered; older ones are forgotten first */
#define PROCESS   "--process "
#define WITH      "--with "

/* ---- where ---- */

/* The path of the file, from the heap; null if there is no folder for it. */
static char *file_path(void)
{
    const char *cache = getenv("XDG_CACHE_HOME"), *home = getenv("HOME");
    char *path = NULL;
    int n = -1;
    if (cache && cache[0] == '/')
        n = asprintf(&path, "%s/muster/last-failed", cache);
    else if (home && home[0] == '/')
        n = asprintf(&path, "%s/.cache/muster/last-failed", home);
    return n < 0 ? NULL : path;
}

/* Create the folders of a file. */
static void make_folders(char *path)
{
    for (char *slash = strchr(path + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
        *slash = 0;
        (void)mkdir(path, 0700); /* opening the file shows whether it is there */
        *slash = '/';
    }
}

/* ---- the list ---- */

static bool same_text(const char *a, const char *b)
{
    return a && b ? strcmp(a, b) == 0 : a == b;
}

/* The entry of a scenario with the same options; null: there is none. */
static struct muster_failed *find(const struct muster_failed_list *l, const struct muster_failed *f)
{
    for (size_t i = 0; i < l->count; i++)
        if (same_text(l->at[i].path, f->path) && same_text(l->at[i].process, f->process) &&
            same_text(l->at[i].change, f->change))
            return &l->at[i];
    return NULL;
}

static void free_texts(struct muster_failed *f)
{
    free(f->path);
    free(f->process);
    free(f->change);
}

/* Add an entry, and take its texts. Null when memory is short. */
static struct muster_failed *add(struct muster_failed_list *l, const struct muster_failed *f)
{
    if (l->count == l->capacity) {
        size_t larger = l->capacity > 0 ? 2 * l->capacity : 16;
        struct muster_failed *moved = realloc(l->at, larger * sizeof *moved);
        if (!moved)
            return NULL;
        l->at = moved;
        l->capacity = larger;
    }
    l->at[l->count] = *f;
    return &l->at[l->count++];
}

static void remove_at(struct muster_failed_list *l, size_t i)
{
    free_texts(&l->at[i]);
    l->count--;
    memmove(&l->at[i], &l->at[i + 1], (l->count - i) * sizeof *l->at);
}

void muster_failed_free(struct muster_failed_list *l)
{
    for (size_t i = 0; i < l->count; i++)
        free_texts(&l->at[i]);
    free(l->at);
    *l = (struct muster_failed_list){0};
}

/* ---- the file ---- */

/* "1 2 3<tab>/path<tab>--process /path<tab>--with ttl=1s"; the options may be missing. */
static void read_line(struct muster_failed_list *l, char *line)
{
    struct muster_failed f = {0};
    char *seeds = strsep(&line, "\t"), *path = strsep(&line, "\t"), *word;
    if (!path || path[0] != '/')
        return; /* not written by us */
    while (f.count < MUSTER_FAILED_SEEDS_MAX && (word = strsep(&seeds, " ")))
        if (muster_options_number(word, 0, MUSTER_INTEGER_MAX, &f.seed[f.count]))
            f.count++;
    if (f.count == 0 && !muster_may_be_scenario(path))
        return;
    f.path = strdup(path);
    while ((word = strsep(&line, "\t"))) {
        if (!f.process && strncmp(word, PROCESS, sizeof PROCESS - 1) == 0)
            f.process = strdup(word + sizeof PROCESS - 1);
        else if (!f.change && strncmp(word, WITH, sizeof WITH - 1) == 0)
            f.change = strdup(word + sizeof WITH - 1);
    }
    if (!f.path || find(l, &f) || !add(l, &f))
        free_texts(&f);
}

static void read_file(struct muster_failed_list *l, const char *path)
{
    char *line = NULL;
    size_t room = 0;
    FILE *in = fopen(path, "re");
    while (in && getline(&line, &room, in) > 0) {
        line[strcspn(line, "\n")] = 0;
        read_line(l, line);
    }
    free(line);
    if (in)
        (void)fclose(in);
}

static void write_file(const struct muster_failed_list *l, const char *path)
{
    FILE *out = muster_atomic_open(path);
    size_t first = l->count > LINES_MAX ? l->count - LINES_MAX : 0;
    for (size_t i = first; out && i < l->count; i++) {
        for (uint32_t k = 0; k < l->at[i].count; k++)
            fprintf(out, "%s%" PRIu64, k > 0 ? " " : "", l->at[i].seed[k]);
        fprintf(out, "\t%s", l->at[i].path);
        if (l->at[i].process)
            fprintf(out, "\t" PROCESS "%s", l->at[i].process);
        if (l->at[i].change)
            fprintf(out, "\t" WITH "%s", l->at[i].change);
        fputc('\n', out);
    }
    (void)muster_atomic_commit(out, path, false);
}

static void read_list(struct muster_failed_list *l)
{
    char *path = file_path();
    if (path)
        read_file(l, path);
    free(path);
}

/* ---- choosing ---- */

/* The part of a path below a folder; all of it, if it lies elsewhere. */
static const char *below(const char *path, const char *folder)
{
    const size_t size = folder ? strlen(folder) : 0;
    bool inside = size > 0 && path && strncmp(path, folder, size) == 0 && path[size] == '/';
    return inside ? path + size + 1 : path;
}

/* Add a remembered scenario to the items. given: options of the command line, which come first. */
static void choose(const struct muster_failed *f, const char *path, const char *here,
                   const struct muster_suite_item *given, struct muster_suite_item *items,
                   size_t *count)
{
    const struct muster_suite_item one = {
        .path = path,
        .process = given->process ? given->process : below(f->process, here),
        .change = given->change ? given->change : below(f->change, here),
        .seeds = f->seed,
        .seed_count = f->count,
    };
    for (size_t i = 0; i < *count; i++)
        if (same_text(items[i].path, one.path) && same_text(items[i].process, one.process) &&
            same_text(items[i].change, one.change))
            return;
    items[(*count)++] = one;
}

/* Find what is remembered of some paths, or without paths of the current folder and what is below
 * it. given: options of the command line. Returns how many items there are. */
static size_t choose_all(const struct muster_failed_list *l, const struct muster_paths *paths,
                         const struct muster_suite_item *given, struct muster_suite_item **items)
{
    char *here = realpath(".", NULL);
    size_t count = 0;
    *items = calloc(l->count + 1, sizeof **items);
    for (size_t i = 0; *items && paths->count == 0 && i < l->count; i++)
        if (below(l->at[i].path, here) != l->at[i].path && access(l->at[i].path, F_OK) == 0)
            choose(&l->at[i], below(l->at[i].path, here), here, given, *items, &count);
    for (size_t k = 0; *items && k < paths->count; k++) {
        char *whole = realpath(paths->at[k], NULL);
        for (size_t i = 0; whole && i < l->count; i++)
            if (strcmp(l->at[i].path, whole) == 0)
                choose(&l->at[i], paths->at[k], here, given, *items, &count);
        free(whole);
    }
    free(here);
    return count;
}

int muster_failed_load(struct muster_failed_list *l, struct muster_suite *suite,
                       struct muster_suite_request *request, struct muster_suite_item **items)
{
    const struct muster_suite_item given = {.process = request->process,
                                            .change =
                                                request->changes ? request->changes[0] : NULL};
    const bool named = suite->paths.count > 0, picked = request->names[0] || request->tags[0];
    const int before = suite->code;
    read_list(l);
    request->item_count = choose_all(l, &suite->paths, &given, items);
    request->items = *items;
    if (request->item_count > 0)
        muster_suite_load(suite, request);
    if (suite->count > 0 || suite->code != before)
        return 0;
    if (!named) {
        muster_options_say("no %sscenario in this directory failed last time; name what is to run",
                           picked ? "such " : "");
        return MUSTER_EXIT_USAGE;
    }
    request->items = NULL;
    request->item_count = 0;
    muster_suite_load(suite, request);
    if (suite->count > 0)
        muster_options_say("none of these scenarios failed last time: all of them run");
    return 0;
}

/* ---- updating ---- */

static void forget_seed(struct muster_failed *f, uint64_t seed)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < f->count; i++)
        if (f->seed[i] != seed)
            f->seed[kept++] = f->seed[i];
    f->count = kept;
}

/* Keep the seeds in order: runs are reported from the first to the last. */
static void keep_seed(struct muster_failed *f, uint64_t seed)
{
    uint32_t at = f->count;
    if (f->count == MUSTER_FAILED_SEEDS_MAX)
        return;
    for (; at > 0 && f->seed[at - 1] > seed; at--)
        f->seed[at] = f->seed[at - 1];
    f->seed[at] = seed;
    f->count++;
}

/* The scenario and its options as they are remembered: what names a file does so from any folder.
 * False if that cannot be. */
static bool describe(const struct muster_report_scenario *s, struct muster_failed *f)
{
    const char *change =
        s->change && strcmp(s->change, MUSTER_SUITE_UNCHANGED) != 0 ? s->change : NULL;
    if (muster_input_is(s->path))
        return false;
    f->path = realpath(s->path, NULL);
    f->process = s->process ? realpath(s->process, NULL) : NULL;
    if (change)
        f->change = muster_scenario_is_assignment(change) ? strdup(change) : realpath(change, NULL);
    const char *const texts[] = {f->path, f->process, f->change};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        if (texts[i] && strpbrk(texts[i], "\t\n"))
            return false; /* the file has lines, and tabs between its columns */
    return f->path && !f->process == !s->process && !f->change == !change;
}

/* Of a scenario the failures of one experiment are kept, besides those of the scenario as it
 * stands. */
static void forget_experiments(struct muster_failed_list *l, const struct muster_failed *newer)
{
    for (size_t i = l->count; i-- > 0;) {
        const struct muster_failed *f = &l->at[i];
        if ((f->process || f->change) && strcmp(f->path, newer->path) == 0)
            remove_at(l, i);
    }
}

/* Returns whether anything has changed. */
static bool update(struct muster_failed_list *l, const struct muster_report_scenario *s)
{
    struct muster_failed now = {0}, *f = NULL;
    struct muster_report_total total;
    muster_report_sum(s, &total);
    bool failed = total.code != MUSTER_REPORT_PASSED, known = describe(s, &now);
    if (known)
        f = find(l, &now);
    /* A file that did not load is worth another try only if it is to be a scenario. */
    if (known && !f && failed && (s->runs || muster_is_scenario_file(now.path, false))) {
        if (now.process || now.change)
            forget_experiments(l, &now);
        f = add(l, &now);
    } else {
        free_texts(&now);
    }
    if (!f)
        return false;
    for (uint64_t i = 0; s->runs && i <= s->seed_last - s->seed_first; i++) {
        const struct muster_report_run *r = &s->runs[i];
        if (r->done || r->failure)
            forget_seed(f, r->seed);
        if (r->failure && !r->failure->of_all_seeds)
            keep_seed(f, r->seed);
    }
    if (s->runs && f->count == 0 && !failed) /* without seeds, all of them are run again */
        remove_at(l, (size_t)(f - l->at));
    return true;
}

void muster_failed_update(const struct muster_report_suite *suite)
{
    struct muster_failed_list l = {0};
    char *path = file_path(), *lock = NULL;
    bool failed = false, changed = false;
    for (uint32_t i = 0; i < suite->count; i++) {
        struct muster_report_total total;
        muster_report_sum(&suite->scenarios[i], &total);
        failed |= total.code != MUSTER_REPORT_PASSED;
    }
    if (path && (failed || access(path, F_OK) == 0) && asprintf(&lock, "%s.lock", path) >= 0) {
        make_folders(path);
        int fd = open(lock, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
        if (fd >= 0 && flock(fd, LOCK_EX) == 0) {
            read_file(&l, path);
            for (uint32_t i = 0; i < suite->count; i++)
                changed |= update(&l, &suite->scenarios[i]);
            if (changed)
                write_file(&l, path);
        }
        if (fd >= 0)
            close(fd);
        free(lock);
    }
    muster_failed_free(&l);
    free(path);
}
