/* SPDX-License-Identifier: Apache-2.0 */
/* inotify instances: their watches and their queues of events. See file_watches.h. */
#include "sim/supervisor/differences.h"
#include "sim/supervisor/fs/file_watches.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <assert.h>

#define QUEUED_MAX 16384 /* fs.inotify.max_queued_events */
#define BUCKETS    1024
#define OPTIONS                                                                                    \
    (IN_ONLYDIR | IN_DONT_FOLLOW | IN_EXCL_UNLINK | IN_MASK_CREATE | IN_MASK_ADD | IN_ONESHOT)
#define KNOWN_BITS (IN_ALL_EVENTS | OPTIONS | IN_UNMOUNT | IN_Q_OVERFLOW | IN_IGNORED | IN_ISDIR)

struct watch {
    LIST_ENTRY(watch) in_instance, in_bucket;
    struct instance *instance;
    uint64_t inode;
    int id;
    uint32_t mask;
    bool is_shared; /* other nodes use the same file, not a copy with the same number */
};

struct instance {
    struct sv_file file;
    LIST_HEAD(, watch) watches;
    struct sv_bytes queue;
    size_t count, last_size; /* of the queued events */
    int last_id;
    bool has_overflow; /* in the queue */
};

/* Of all nodes. It exists only while there are watches. */
struct sv_watches {
    size_t count;
    LIST_HEAD(, watch) by_inode[BUCKETS];
};

static void enqueue(struct instance *x, int id, uint32_t mask, const char *name)
{
    if (x->count >= QUEUED_MAX && mask != IN_Q_OVERFLOW) {
        if (!x->has_overflow)
            enqueue(x, -1, IN_Q_OVERFLOW, NULL);
        x->has_overflow = true;
        return;
    }
    const size_t head = sizeof(struct inotify_event);
    const size_t size = head + (name ? roundup(strlen(name) + 1, head) : 0);
    struct inotify_event *e = memset(sv_scratch(size), 0, size);
    *e = (struct inotify_event){id, mask, (mask & IN_MOVE) ? sv.move_cookie : 0, size - head};
    if (name)
        stpcpy(e->name, name);
    if (x->count && x->last_size == size) { /* a repetition is dropped, whatever its cookie */
        const struct inotify_event *last =
            (void *)(x->queue.at + x->queue.start + x->queue.size - size);
        if (last->wd == id && last->mask == mask && memcmp(last->name, e->name, e->len) == 0)
            return;
    }
    sv_bytes_add(&x->queue, e, size);
    x->count++;
    x->last_size = size;
    sv_file_changed(&x->file, POLLIN);
}

static void watch_free(struct watch *w)
{
    assert(sv.watches && sv.watches->count > 0);
    LIST_REMOVE(w, in_instance);
    LIST_REMOVE(w, in_bucket);
    sv_free(w);
    if (--sv.watches->count == 0) {
        sv_free(sv.watches);
        sv.watches = NULL;
        sv.watched_events = 0;
    }
}

static void watch_end(struct watch *w)
{
    enqueue(w->instance, w->id, IN_IGNORED, NULL);
    watch_free(w);
}

/* The next watch that sees what a node does to an inode. `w` null: the first. */
static struct watch *next_watch(struct watch *w, const struct sv_node *n, uint64_t inode)
{
    if (!sv.watches)
        return NULL;
    w = w ? LIST_NEXT(w, in_bucket) : LIST_FIRST(&sv.watches->by_inode[inode % BUCKETS]);
    while (w && !(w->inode == inode && (w->is_shared || w->instance->file.node == n)))
        w = LIST_NEXT(w, in_bucket);
    return w;
}

bool sv_is_watched(const struct sv_node *n, uint64_t inode)
{
    return next_watch(NULL, n, inode) != NULL;
}

void sv_watches_notify(const struct sv_node *n, uint64_t inode, uint32_t events, const char *name)
{
    for (struct watch *w = NULL; (w = next_watch(w, n, inode));) {
        const uint32_t common = w->mask & events;
        const bool is_wanted = (common & IN_ALL_EVENTS) && !(common & IN_EXCL_UNLINK);
        if (is_wanted)
            enqueue(w->instance, w->id, events & ~IN_EXCL_UNLINK, name);
        if (events == IN_DELETE_SELF || (is_wanted && (w->mask & IN_ONESHOT)))
            watch_end(w);
    }
}

static unsigned instance_events(struct sv_file *f)
{
    return ((struct instance *)f)->count ? POLLIN : 0;
}

static long instance_read(struct sv_file *f, struct sv_io *io)
{
    struct instance *x = (struct instance *)f;
    size_t done = 0;
    if (!x->count)
        return -EAGAIN;
    for (; x->count; x->count--) {
        const struct inotify_event *e = (void *)(x->queue.at + x->queue.start);
        const size_t size = sizeof *e + e->len;
        if (size > io->size - done)
            break;
        x->has_overflow &= e->mask != IN_Q_OVERFLOW;
        memcpy(io->data + done, e, size);
        sv_bytes_drop(&x->queue, size);
        done += size;
    }
    return done ? (long)done : -EINVAL;
}

static void instance_close(struct sv_file *f)
{
    struct instance *x = (struct instance *)f;
    while (!LIST_EMPTY(&x->watches))
        watch_free(LIST_FIRST(&x->watches));
    sv_free(x->queue.at);
    sv_free(x);
}

static const struct sv_file_type instance_type = {instance_events, instance_read, NULL,
                                                  instance_close};

long sv_inotify_unread(const struct sv_file *f)
{
    return f->type == &instance_type ? (long)((const struct instance *)f)->queue.size : -ENOTTY;
}

/* The placeholder is an eventfd, because the host allows each user only a few real instances. */
static long call_init(struct sv_thread *t)
{
    const int flags = t->call.number == SYS_inotify_init1 ? (int)t->arg[0] : 0;
    if (flags & ~(IN_NONBLOCK | IN_CLOEXEC))
        return -EINVAL;
    struct instance *x = sv_file_new(t->node, &instance_type, sizeof *x, flags);
    return sv_install(t->process, KERNEL(t, eventfd2, 0, flags), &x->file);
}

static uint64_t inode_to_watch(const struct sv_thread *t, uint32_t mask)
{
    const struct sv_place *p = sv_place(0);
    struct stat s;
    if (!sv_path(0)[0] || !sv_subject_status(sv_subject_of(t), &s))
        sv_reject(sv_path(0)[0] ? errno : ENOENT);
    if ((mask & IN_ONLYDIR) && !S_ISDIR(s.st_mode))
        sv_reject(ENOTDIR);
    return p->generated ? sv_inode_number_by_name(p->name) : sv_inode_number(&s);
}

static long call_add_watch(struct sv_thread *t)
{
    const uint32_t mask = t->arg[2];
    if (!mask || (mask & ~KNOWN_BITS) || ((mask & IN_MASK_ADD) && (mask & IN_MASK_CREATE)))
        return -EINVAL;
    struct instance *x = sv_first_file_as(t, &instance_type);
    const uint64_t inode = inode_to_watch(t, mask);
    const struct sv_mount *m = sv_place(0)->mount;
    struct watch *w = next_watch(NULL, t->node, inode);
    while (w && w->instance != x)
        w = next_watch(w, t->node, inode);
    if (w && (mask & IN_MASK_CREATE))
        return -EEXIST;
    if (!w) {
        w = sv_alloc(sizeof *w);
        *w = (struct watch){.instance = x,
                            .inode = inode,
                            .id = ++x->last_id,
                            .is_shared = !m || m->kind == MOUNT_DIRECT};
        sv.watches = sv.watches ? sv.watches : sv_alloc(sizeof *sv.watches);
        sv.watches->count++;
        LIST_INSERT_HEAD(&sv.watches->by_inode[inode % BUCKETS], w, in_bucket);
        LIST_INSERT_HEAD(&x->watches, w, in_instance);
    }
    w->mask = mask | ((mask & IN_MASK_ADD) ? w->mask : 0);
    sv.watched_events |= mask;
    if (mask & (IN_ACCESS | IN_OPEN))
        sv_report_difference(DIFFERS_WATCHED_READS);
    if (mask & IN_CLOSE)
        sv_report_difference(DIFFERS_WATCHED_CLOSES);
    return w->id;
}

static long call_remove_watch(struct sv_thread *t)
{
    const struct instance *x = sv_first_file_as(t, &instance_type);
    struct watch *w = LIST_FIRST(&x->watches);
    while (w && w->id != (int)t->arg[1])
        w = LIST_NEXT(w, in_instance);
    if (!w)
        return -EINVAL;
    watch_end(w);
    return 0;
}

const struct sv_syscall sv_inotify_calls[] = {
    {SYS(inotify_init), call_init},
    {SYS(inotify_init1), call_init},
    {SYS(inotify_add_watch), call_add_watch, FREE, {2}},
    {SYS(inotify_rm_watch), call_remove_watch},
    {0},
};
