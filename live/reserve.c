/* SPDX-License-Identifier: Apache-2.0 */
/* What an embedded member does about a failed allocation: see reserve.h. */
#include "live/reserve.h"

#include "live/port_memory.h"

#include <jansson.h>
#include <poll.h>
#include <setjmp.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/resource.h>

#define BLOCKS          356
#define RETRY_MS        10
#define LOOP_ROOM       (64 << 10) /* for uv_loop_init, which aborts without memory */
#define DESCRIPTORS_MAX (1u << 20) /* the most that Linux allows, unless fs.nr_open is raised */

/* They come from the heap one by one, so that free() accepts them. */
static const struct {
    size_t size, count;
} classes[] = {{1 << 10, 256}, {8 << 10, 64}, {128 << 10, 32}, {2 << 20, 4}};

struct live_reserve {
    atomic_bool is_tapped;
    int wake_fd;
    size_t size[BLOCKS]; /* ascending */
    _Atomic(void *) block[BLOCKS];
};

/* In a library that dlopen has loaded, glibc would allocate this on first use, or abort. */
#ifdef __GLIBC__
__attribute__((tls_model("initial-exec")))
#endif
static _Thread_local struct {
    struct live_reserve *reserve;
    jmp_buf *escape; /* null: outside live_memory_try */
} thread;

/* ---- failures ---- */

static void notice_failure(void)
{
    struct live_reserve *r = thread.reserve;
    if (r && !atomic_exchange(&r->is_tapped, true) && r->wake_fd >= 0)
        (void)eventfd_write(r->wake_fd, 1);
    if (thread.escape)
        longjmp(*thread.escape, 1);
}

static void *rescue(size_t size)
{
    struct live_reserve *r = thread.reserve;
    void *room;
    notice_failure();
    if (!r || size == 0)
        return NULL;
    for (size_t i = 0; i < BLOCKS; i++)
        if (r->size[i] >= size && (room = atomic_exchange(&r->block[i], NULL)))
            return memset(room, 0, size);
    while (!(room = calloc(1, size)))
        (void)poll(NULL, 0, RETRY_MS);
    return room;
}

/* jansson's parser ignores a failure to grow its buffer, and then reads beyond it. For the
 * application's own calls this wrapper changes nothing. */
static json_malloc_t json_allocate;

static void *allocate_for_json(size_t size)
{
    void *room = json_allocate(size);
    if (!room)
        notice_failure();
    return room;
}

static void install(void)
{
    json_free_t json_release;
    json_get_alloc_funcs(&json_allocate, &json_release);
    json_set_alloc_funcs(allocate_for_json, json_release);
    muster_memory_rescue = rescue;
}

bool live_memory_is_short(void)
{
    return live_reserve_is_tapped(thread.reserve);
}

void live_memory_failed(void)
{
    notice_failure();
    if (!thread.reserve)
        muster_memory_short();
}

bool live_memory_try(void (*work)(void *cookie), void *cookie)
{
    jmp_buf escape;
    if (thread.escape)
        return work(cookie), true;
    if (setjmp(escape) != 0) {
        thread.escape = NULL;
        return false;
    }
    thread.escape = &escape;
    work(cookie);
    thread.escape = NULL;
    return true;
}

/* ---- the reserve ---- */

struct live_reserve *live_reserve_new(void)
{
    static uv_once_t once = UV_ONCE_INIT;
    uv_once(&once, install);
    struct live_reserve *r = calloc(1, sizeof *r);
    if (!r)
        return NULL;
    r->wake_fd = -1;
    for (size_t c = 0, i = 0; c < sizeof classes / sizeof *classes; c++) {
        for (const size_t end = i + classes[c].count; i < end; i++) {
            r->size[i] = classes[c].size;
            if (!(r->block[i] = malloc(r->size[i])))
                return live_reserve_free(r), NULL;
        }
    }
    return r;
}

void live_reserve_wake(struct live_reserve *r, int eventfd)
{
    if (r)
        r->wake_fd = eventfd;
}

void live_reserve_free(struct live_reserve *r)
{
    for (size_t i = 0; r && i < BLOCKS; i++)
        free(r->block[i]);
    free(r);
}

bool live_reserve_is_tapped(const struct live_reserve *r)
{
    return r && atomic_load(&r->is_tapped);
}

struct live_reserve *live_reserve_use(struct live_reserve *r)
{
    struct live_reserve *previous = thread.reserve;
    thread.reserve = r;
    return previous;
}

struct live_reserve *live_reserve_in_use(void)
{
    return thread.reserve;
}

/* ---- libuv ---- */

/* A loop has a table of watchers by descriptor, with two more places at its end. libuv aborts if
 * it cannot grow that table, and has no call to size it. So the loop gets one for all descriptors,
 * whose pages stay untouched. loop->data keeps libuv's own, which may be of another allocator. */
struct watcher_table {
    void *watchers;
    unsigned count;
};

static unsigned count_descriptors(void)
{
    struct rlimit files;
    const bool is_lower = getrlimit(RLIMIT_NOFILE, &files) == 0 && files.rlim_max < DESCRIPTORS_MAX;
    return is_lower ? (unsigned)files.rlim_max : DESCRIPTORS_MAX;
}

int live_loop_init(uv_loop_t *loop)
{
    loop->data = NULL;
    if (!thread.reserve)
        return uv_loop_init(loop);
    const unsigned count = count_descriptors();
    struct watcher_table *original = malloc(sizeof *original);
    void *watchers = calloc(count + 2, sizeof(void *));
    void *volatile room = malloc(LOOP_ROOM);
    const bool has_room = original && watchers && room;
    free(room);
    const int code = has_room ? uv_loop_init(loop) : UV_ENOMEM;
    if (code != 0 || loop->nwatchers >= count) {
        free(original);
        free(watchers);
        return code;
    }
    *original = (struct watcher_table){loop->watchers, loop->nwatchers};
    loop->watchers = memcpy(watchers, loop->watchers, loop->nwatchers * sizeof(void *));
    loop->nwatchers = count;
    loop->data = original;
    return 0;
}

int live_loop_close(uv_loop_t *loop)
{
    struct watcher_table *original = loop->data;
    if (original) {
        memcpy(original->watchers, loop->watchers, original->count * sizeof(void *));
        free(loop->watchers);
        loop->watchers = original->watchers;
        loop->nwatchers = original->count;
        free(original);
    }
    return uv_loop_close(loop);
}
