/* SPDX-License-Identifier: Apache-2.0 */
/* The fast path answers frequent, simple system calls inside the program, without a ptrace stop.
 * fast_path.c diverts calls to it and publishes this state; vdso_fast_path.c answers them.
 *
 * Such a call takes no time and is not hashed. So whether the fast path answers a call must itself
 * be the same in every run. Deferred calls are different: see deferred_calls.c. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_FAST_PATH_STATE_H
#define MUSTER_SIM_HOSTS_NATIVE_FAST_PATH_STATE_H

#include <stdint.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#define FAST_FDS    32   /* calls on higher descriptors always stop */
#define FAST_INODES 8192 /* slots, of which at most half are used */
#define FAST_FUTEXES 128
#define FAST_BUDGET  32 /* calls from one stop or deferred call to the next */
#define DEFERRED_MAX 16 /* calls between two stops */
/* A flag in the address that a stub passes: threads must be able to switch at a read or an
 * epoll_pwait from this site, so those can only be deferred. */
#define CANCELLABLE (UINT64_C(1) << 63)

struct sv_owner {
    uint32_t uid, gid;
};

/* A regular file or directory that no program has changed. */
struct sv_fast_inode {
    uint64_t real[2]; /* device and number; the device of a free slot is 0 */
    uint64_t number;  /* 0: withdrawn */
    int64_t time;
    struct sv_owner owner; /* for nodes with an image */
    uint64_t device;       /* for nodes with a private root */
};

struct sv_deferred {
    bool is_allowed;
    bool can_poll;       /* as a stop would publish it */
    unsigned timed_left; /* so many calls that take time do not end the turn */
    unsigned count;
    unsigned input_fd, input_size; /* all input of one socket; the size may be 0 */
    bool is_idle_after[FAST_FDS];  /* `is_idle_epoll`, once that has been read */
    struct sv_deferred_call {
        int64_t time;
        uint64_t fd, capacity;
        long number, result;
        int fast_calls; /* before this one */
        bool is_timed;  /* else it changes nothing in the supervisor */
    } calls[DEFERRED_MAX];
    char input[4096];
};

struct sv_fast_path {
    int budget;          /* of calls until the next stop */
    int64_t valid_until; /* the next event */
    bool is_used;        /* since the last stop, apart from deferred calls */
    bool can_open, can_close;
    bool shows_keys; /* the supervisor opens the files for which sv_may_hold_key holds */
    bool can_poll; /* once in vain: the scheduler must see a thread that keeps polling */
    int pid, tid;
    unsigned futex_count; /* of waiting threads in the process; may exceed FAST_FUTEXES */
    uint64_t futexes[FAST_FUTEXES];
    unsigned root_owner; /* the uid and gid of root's files, or in a view of all; 0: their own */
    struct sv_fast_fd {
        bool is_served, is_socket; /* the rest is valid for sockets */
        bool is_nonblocking;       /* the program may change this */
        unsigned short events;     /* POLL* */
        bool is_closed,
            is_new; /* the program has closed it, or then made it a Unix stream socket */
        bool is_idle_epoll;
    } fds[FAST_FDS];
    struct sv_deferred deferred;
    struct sv_fast_inode inodes[FAST_INODES];
    /* Stands for the running node and the layout of its private root; 0: its root is shared. */
    uint64_t view;
    struct sv_fast_directory {
        uint64_t key;
        bool is_lower; /* so it holds neither stubs nor mount points */
        char name[247], real[768];
    } directories[256];
};

/* The slot for the directory path[0..end). It is valid if it has *key. */
static inline struct sv_fast_directory *sv_fast_directory_of(struct sv_fast_path *f, uint64_t view,
                                                             const char *path, const char *end,
                                                             uint64_t *key)
{
    const uint64_t odd = UINT64_C(0x9e3779b97f4a7c15);
    for (*key = view * odd; path < end; path++)
        *key = (*key ^ *key >> 32 ^ (uint8_t)*path) * odd;
    return &f->directories[*key >> 56];
}

/* The slot of a file, or the free one that it would get. */
static inline struct sv_fast_inode *sv_fast_inode_of(struct sv_fast_path *f, const struct stat *s)
{
    for (uint64_t slot = s->st_ino * UINT64_C(0x9e3779b97f4a7c15) >> 32;; slot++) {
        struct sv_fast_inode *i = &f->inodes[slot % FAST_INODES];
        if (!i->real[0] || (i->real[0] == s->st_dev && i->real[1] == s->st_ino))
            return i;
    }
}

/* A request for terminals or any descriptor, such as TCGETS and FIONREAD. It changes no file. */
static inline bool sv_is_generic_ioctl(unsigned request)
{
    return (request & 0xff80) == 'T' << 8;
}

/* Replace the real metadata that differs between runs. */
static inline void sv_virtualize_stat(const struct sv_fast_path *f, struct stat *s, uint64_t number,
                                      int64_t time, struct sv_owner owner)
{
    const int64_t second = 1000000000, block = 4096;
    s->st_ino = number;
    s->st_atim = s->st_mtim = s->st_ctim = (struct timespec){time / second, time % second};
    if (S_ISDIR(s->st_mode)) { /* other processes change directories such as /tmp */
        s->st_size = block;
        s->st_nlink = s->st_nlink > 0;
    }
    s->st_blocks = (s->st_size + block - 1) / block * (block / 512);
    if (f->view) {
        s->st_blksize = block;
        s->st_uid = owner.uid;
        s->st_gid = owner.gid;
    }
    if (f->root_owner && (f->view || s->st_uid == 0))
        s->st_uid = s->st_gid = f->root_owner;
}

static inline struct statx sv_statx_of(const struct stat *s)
{
    return (struct statx){
        .stx_mask = STATX_BASIC_STATS,
        .stx_blksize = s->st_blksize,
        .stx_nlink = s->st_nlink,
        .stx_uid = s->st_uid,
        .stx_gid = s->st_gid,
        .stx_mode = s->st_mode,
        .stx_ino = s->st_ino,
        .stx_size = s->st_size,
        .stx_blocks = s->st_blocks,
        .stx_atime = {s->st_atim.tv_sec, s->st_atim.tv_nsec},
        .stx_ctime = {s->st_ctim.tv_sec, s->st_ctim.tv_nsec},
        .stx_mtime = {s->st_mtim.tv_sec, s->st_mtim.tv_nsec},
        .stx_rdev_major = major(s->st_rdev),
        .stx_rdev_minor = minor(s->st_rdev),
        .stx_dev_major = major(s->st_dev),
        .stx_dev_minor = minor(s->st_dev),
    };
}

/* Whether a path ends in "key" or "pem". */
static inline bool sv_may_hold_key(const char *path)
{
    uint32_t last = 0;
    for (; *path; path++)
        last = (last << 8 | (uint8_t)*path) & 0xffffff;
    return last == ('k' << 16 | 'e' << 8 | 'y') || last == ('p' << 16 | 'e' << 8 | 'm');
}

#endif
