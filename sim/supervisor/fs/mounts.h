/* SPDX-License-Identifier: Apache-2.0 */
/* A node's view of the file system. mounts.h and file_system.h are one mechanism.
 *
 * A *name* is an absolute path on the node without links, "." or ".."; the root's is "". A *real*
 * path is one on the host. Returned strings are scratch memory. Errors call sv_reject. */
#ifndef MUSTER_SIM_SUPERVISOR_FS_MOUNTS_H
#define MUSTER_SIM_SUPERVISOR_FS_MOUNTS_H

#include "sim/supervisor/fs/mount_table.h"
#include "sim/supervisor/supervisor_state.h"

/* Values of st_dev. Each further file system of a node takes the next number. */
enum { ROOT_DEVICE = 1, PIPE_DEVICE, SOCKET_DEVICE, ANONYMOUS_DEVICE, CGROUP_DEVICE };

struct sv_mount {
    struct sv_mount *next; /* a node's first is its root */
    enum sv_mount_kind kind;
    const char *name, *source; /* neither ends with a slash */
    bool is_unlisted;          /* it depends on where the host keeps things */
    bool is_project;
    dev_t device; /* only that of a scenario's copy-on-write directory has a major number */
    struct sv_volume_use *volume; /* see volumes.h; null: it is no volume */
    struct sv_owner owner;        /* of the files that it has from the host, or of a tmpfs */
    bool is_read_only;
    bool is_collected;
    mode_t mode;                  /* of a tmpfs, with S_IFDIR; 0: the default */
    struct sv_tmpfs_space *space; /* see tmpfs.h; null: unlimited */
};

/* A file whose content is made at each open, by the first of the three that is not null. */
struct sv_generated {
    const char *path;
    void (*write)(FILE *out, struct sv_thread *t);
    const char *text;
    void (*describe)(FILE *out, const struct sv_process *p);
};

/* Where a path leads. */
struct sv_place {
    const char *name, *real;
    const struct sv_mount *mount; /* null: not looked up, and only `real` is valid */
    mode_t mode;                  /* 0: only its directory exists */
    bool is_lower;                /* `real` belongs to an overlay's source, and must not change */
    const char *target;           /* of a link */
    bool is_opaque;               /* a link of /proc to something without a name, such as a pipe */
    struct sv_file *file;         /* behind such a link, if the supervisor serves it */
    const struct sv_generated *generated; /* `real` is then an empty placeholder */
    const struct sv_process *process;     /* that a path in /proc is about */
};

enum sv_use {
    READS_ENTRY,
    CHANGES_ENTRY,
    REMOVES_ENTRY,
    MOVES_ENTRY,
    WRITES_ENTRY, /* from here on, it may be missing */
    REPLACES_ENTRY,
    CREATES_ENTRY,
};

/* ---- mounts.c ---- */

void sv_mounts_open(struct sv_node *n); /* gives a new node the shared root */
void sv_mounts_power_off(struct sv_node *n);
/* Publish the view and the user of the node whose thread runs next. */
void sv_mounts_enter(const struct sv_node *n);
const struct sv_mount *sv_mount_of(const struct sv_node *n, const char *name); /* never null */
bool sv_holds_mount(const struct sv_node *n, const char *name);                /* at or below it */
const char *sv_source_path(const struct sv_mount *m, const char *name);
/* The name of a canonical real path, or null if the node does not see it. */
const char *sv_name_of_real(const struct sv_node *n, const char *real);
/* Create a real directory and its parents. */
void sv_make_directories(const char *real, mode_t mode);
void sv_make_parents(struct sv_node *n, const char *path); /* on the node */
void sv_remove_tree(const char *real);                     /* which need not exist */
void sv_format_root(const struct sv_node *n);              /* its directory must be empty */

/* ---- path_walk.c ---- */

/* The rest of a path that is `directory` or lies below it; else null. */
const char *sv_below(const char *path, const char *directory);
const char *sv_join(const char *directory, const char *entry);
const char *sv_parent_of(const char *name);
const char *sv_link_target(const char *real); /* null, with errno, if it is no link */
/* Look up an absolute path. `follows`: also a link at its end. /proc/self is sv.current. */
struct sv_place sv_find(struct sv_node *n, const char *path, bool follows);
/* Look up a path as a thread gives it, and with its permissions. */
struct sv_place sv_find_at(const struct sv_thread *t, int directory_fd, const char *path,
                           bool follows);
struct sv_place sv_find_child(struct sv_node *n, const struct sv_place *parent, const char *entry);
/* The name of what a descriptor or AT_FDCWD refers to, or null. */
const char *sv_name_of_descriptor(const struct sv_thread *t, int fd);
/* Call this after a directory or link has been moved, removed or replaced. */
void sv_paths_changed(void);
uint64_t sv_view_of(const struct sv_node *n); /* as `view` in struct sv_fast_path */

/* ---- tmpfs.c: for a MOUNT_MEMORY ---- */

/* Create its directory with the mount's owner and mode, unless that exists. */
void sv_tmpfs_create(const struct sv_node *n, const struct sv_mount *m);
void sv_tmpfs_set_size(struct sv_mount *m, off_t bytes); /* 0: unlimited */

/* ---- link_names.c ---- */

/* Note a link for muster_supervisor_selects. With a null target, the name need not be a link. */
void sv_remember_link(struct sv_node *n, const char *name, const char *target);

/* ---- overlay.c ---- */

/* The real path that a name has once the node has changed it. */
const char *sv_upper_path(const struct sv_node *n, const char *name);
bool sv_is_stub(const char *target); /* accepts null */
void sv_make_stub(const char *upper);
void sv_fill_with_stubs(const char *upper, const char *lower);
/* Copy from the lower layer what this use needs, move its readers to the copy, and update *p. */
void sv_prepare(struct sv_node *n, struct sv_place *p, enum sv_use use);
/* If a descriptor refers to the lower layer, point it to the node's copy. */
void sv_own_descriptor(struct sv_thread *t, int fd);

/* ---- lower_change.c ---- */

/* Update the upper layer for another source of the root. Both are real directories. */
void sv_change_lower(const struct sv_node *n, const char *old, const char *next);

/* ---- sys_directory.c: lists of entries, each null-terminated; the caller frees `at` ---- */

void sv_list_add(struct sv_bytes *list, const char *entry);
void sv_list_real(struct sv_bytes *list, const char *real); /* without "." and ".." */
#define FOR_EACH_ENTRY(entry, list)                                                                \
    for (const char *(entry) = (list).at; (entry) && (entry) < (list).at + (list).size;            \
         (entry) += strlen(entry) + 1)

/* ---- procfs.c, procfs_process.c, special_files.c: tables end with a null path ---- */

extern const struct sv_generated sv_process_files[], sv_etc_files[];
/* Fill in a place of /proc or /sys that has its name and mount. */
void sv_procfs_find(struct sv_node *n, struct sv_place *p);
void sv_procfs_list(struct sv_node *n, const char *name, struct sv_bytes *list);
/* Make *p the table's file with this path. Returns false if there is none. */
bool sv_generated_find(const struct sv_generated *table, const char *path, struct sv_place *p);
/* A descriptor of the supervisor with the file's content, which the caller closes. */
int sv_generate(const struct sv_place *p);
bool sv_copy_file(FILE *out, const char *real); /* false if it cannot be opened */
void sv_write_hostname(FILE *out, struct sv_thread *t);

#endif
