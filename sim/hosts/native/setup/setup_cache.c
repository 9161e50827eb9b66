/* SPDX-License-Identifier: Apache-2.0 */
/* The files of recorded setups: see cached_setup.h. A file is named by a hash of all that the setup
 * is given, and lists what it has read from the host. */
#include "sim/hosts/native/setup/cached_setup.h"

#include "sim/os/atomic_file.h"
#include "sim/os/cache_directory.h"
#include "sim/os/external_tool.h"
#include "sim/runner/budget.h"
#include "sim/runner/run_judge.h"
#include "sim/supervisor/fs/host_reads.h"
#include "sim/supervisor/fs/machine_image.h"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

static int64_t command_began;

static int64_t real_time(void)
{
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    return now.tv_sec * (int64_t)MUSTER_SECOND + now.tv_nsec;
}

/* Before any worker is forked. */
__attribute__((constructor)) static void note_start(void)
{
    command_began = real_time();
}

static uint64_t hash_words(uint64_t key, const char *const *words)
{
    for (; *words; words++)
        key = XXH64(*words, strlen(*words), key);
    return key + 1;
}

/* Runs differ slightly in the time at which a node starts, so its setup sees a whole second. */
int64_t setup_date(const struct native_node *n)
{
    return muster_supervisor_date((int)n->index) - (int64_t)(native_now() % MUSTER_SECOND);
}

uint64_t setup_key(const struct native_node *n, const struct muster_supervisor_program *p)
{
    struct stat self = {0};
    (void)stat("/proc/self/exe", &self);
    const int64_t facts[] = {setup_date(n), (int64_t)n->incarnations.faults, (int64_t)self.st_ino,
                             self.st_ctim.tv_sec, self.st_ctim.tv_nsec};
    uint64_t key = XXH64(facts, sizeof facts, muster_supervisor_hash_machine((int)n->index));
    key = p->user ? XXH64(p->user, sizeof *p->user, key) : key;
    key = hash_words(key, (const char *const[]){p->directory, NULL});
    return hash_words(hash_words(key, p->arguments), p->environment);
}

bool setup_cache_write(const char *path, const char *label, const struct muster_bytes parts[3])
{
    const struct setup_header header = {real_time(), parts[0].size, parts[1].size, parts[2].size};
    const struct muster_bytes all[] = {muster_text_bytes(label), muster_text_bytes("\n"),
                                       {(const uint8_t *)&header, sizeof header},
                                       parts[0], parts[1], parts[2]};
    XXH3_state_t state;
    FILE *out = muster_atomic_open(path);
    XXH3_64bits_reset(&state);
    for (size_t i = 0; out && i < sizeof all / sizeof *all; i++) {
        (void)fwrite(all[i].at, 1, all[i].size, out);
        XXH3_64bits_update(&state, all[i].at, all[i].size);
    }
    if (out)
        (void)fwrite(&(uint64_t){XXH3_64bits_digest(&state)}, sizeof(uint64_t), 1, out);
    return muster_atomic_commit(out, path, false);
}

/* Empty unless the file is whole. */
static struct muster_bytes map_file(const char *path)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    struct stat s;
    uint64_t hash;
    if (fd < 0)
        return (struct muster_bytes){0};
    const size_t size = fstat(fd, &s) == 0 && (size_t)s.st_size > sizeof hash ? s.st_size : 0;
    uint8_t *at =
        size > 0 ? mmap(NULL, size, PROT_READ, MAP_PRIVATE | MAP_POPULATE, fd, 0) : MAP_FAILED;
    close(fd);
    if (at == MAP_FAILED)
        return (struct muster_bytes){0};
    memcpy(&hash, at + size - sizeof hash, sizeof hash);
    if (hash == XXH3_64bits(at, size - sizeof hash))
        return (struct muster_bytes){at, size};
    munmap(at, size);
    return (struct muster_bytes){0};
}

void setup_cache_release(struct setup_recording *r)
{
    if (r->file.size > 0)
        munmap((void *)(uintptr_t)r->file.at, r->file.size);
    *r = (struct setup_recording){0};
}

/* A failure is confirmed only with a setup that has really run during this command.
 * is_new: the file has just been made, so it serves even if its inputs are changing. */
static struct setup_recording open_recording(const char *path, bool is_new)
{
    struct setup_recording r = {map_file(path)};
    struct setup_header header;
    if (r.file.size == 0)
        return r;
    const uint8_t *at = (const uint8_t *)rawmemchr(r.file.at, '\n') + 1;
    memcpy(&header, at, sizeof header);
    at += sizeof header;
    r.events = (struct muster_bytes){at + header.reads, header.events};
    r.image = (struct muster_bytes){r.events.at + header.events, header.image};
    const bool is_doubted =
        header.events > 0 && header.made < command_began && muster_judge_is_confirming();
    if (!is_new && (is_doubted || !muster_supervisor_reads_hold((const char *)at, header.reads)))
        setup_cache_release(&r);
    return r;
}

/* Returns null, or an error. */
static const char *add(struct native_node *n, const char *directory, const char *path, uint64_t key,
                       struct setup_recording *ret, struct muster_memory *m)
{
    const struct muster_expense mark = muster_budget_mark();
    DIR *lock = muster_cache_lock(directory);
    const char *error = NULL;
    if (!lock)
        return strerror(errno);
    *ret = open_recording(path, false); /* all workers miss it at once */
    if (ret->file.size == 0 && !(error = setup_record(n, path, key, m)))
        *ret = open_recording(path, true);
    closedir(lock);
    muster_budget_exempt(mark);
    return error || ret->file.size > 0 ? error : "its file cannot be read";
}

struct setup_recording setup_cache_get(struct native_node *n,
                                       const struct muster_supervisor_program *p)
{
    struct muster_memory m = {0};
    struct setup_recording r = {0};
    const uint64_t key = setup_key(n, p);
    const char *directory = muster_cache_directory("setups", &m);
    const char *error = MUSTER_NO_CACHE;
    if (directory) {
        const char *path = muster_tool_format(&m, "%s/%016lx", directory, key);
        r = open_recording(path, false);
        error = r.file.size > 0 ? NULL : add(n, directory, path, key, &r, &m);
        muster_cache_touch(path);
    }
    if (error)
        muster_outside_fail(n->run->world, MUSTER_CAUSE_MACHINE, "machine",
                            muster_tool_format(&m, "cannot cache the setup of %s: %s; "
                                                   "XDG_CACHE_HOME moves the cache",
                                               n->name, error));
    muster_memory_free(&m);
    return r;
}
