/* SPDX-License-Identifier: Apache-2.0 */
/* Files as programs see them: paths, inodes and generated files. */
#ifndef MUSTER_SIM_SUPERVISOR_FS_FILE_SYSTEM_H
#define MUSTER_SIM_SUPERVISOR_FS_FILE_SYSTEM_H

#include "sim/supervisor/fs/mounts.h"

/* The file that a call acts on. */
struct sv_subject {
    const char *real;
    bool follows; /* a link at its end */
};

/* ---- special_files.c ---- */

struct sv_file *sv_output_new(const struct sv_process *p, enum muster_supervisor_stream stream);
/* End the lines that an exiting process has begun, although its children keep the streams open. */
void sv_output_finish(const struct sv_process *p);
bool sv_is_output(const struct sv_file *f);  /* accepts null */
bool sv_is_channel(const struct sv_file *f); /* accepts null */
/* Open a file that the supervisor serves or generates. NATIVE for any other. */
long sv_open_special(struct sv_thread *t, const struct sv_place *p, uint64_t flags);

/* ---- exec_path.c, sys_directory.c ---- */

/* The execve that the kernel is to execute in place of the current execve or execveat. */
struct sv_exec_target {
    uint64_t path, arguments, environment; /* addresses in the program; path 0: keep the call */
    const char *given;                     /* the program's path, for AT_EXECFN */
    const char *name;                      /* of the file that runs; may be null */
    const char *real;                      /* of that file */
    const struct sv_program *program;      /* if not null, the kernel executes only its loader */
};
struct sv_exec_target sv_exec_find(struct sv_thread *t);
/* Note an obstacle if this new file is a library that the host will not let the program load. */
void sv_note_host_noexec(const struct sv_thread *t, const char *real);
long sv_list_directory(struct sv_thread *t); /* the handler of getdents64 */

/* ---- file_ioctl.c ---- */

long sv_file_ioctl(struct sv_thread *t); /* the handler for descriptors that the kernel serves */

/* ---- permissions.c ---- */

/* Call this once after a real file has got the mode that programs are to see. */
void sv_mode_changed(const struct sv_node *n, const char *resolved);
/* Give a file in the run's directory the owner and mode that programs are to see. */
void sv_set_permissions(const struct sv_node *n, const char *real, struct sv_owner owner,
                        mode_t mode);
/* Whether the mode of a file grants R_OK, W_OK or X_OK. True if it is missing. */
bool sv_may_access(const struct sv_thread *t, const char *resolved, int wanted);
/* Whether a directory's mode forbids looking up its entries. */
bool sv_is_unsearchable(const struct sv_node *n, const struct sv_place *p);

/* ---- access_rules.c: read-only mounts, and owners on nodes that are like Docker ---- */

bool sv_is_read_only(const struct sv_node *n, const char *name);
/* Whether owners and modes restrict this thread, which may be null. */
bool sv_is_restricted(const struct sv_thread *t);
/* Whether they grant it all of `wanted`: R_OK, W_OK and X_OK. */
bool sv_owner_grants(const struct sv_thread *t, const struct sv_place *p, int wanted);
/* The rest call sv_reject with Linux's error. Call them before sv_prepare. */
void sv_check_access(const struct sv_thread *t, const struct sv_place *p, int wanted);
/* For this use by the current call, which needs `wanted` of the file if that exists. */
void sv_check_use(const struct sv_thread *t, const struct sv_place *p, enum sv_use use, int wanted);
/* For the current call's change to the metadata of an open file. Includes sv_own_descriptor. */
void sv_prepare_descriptor(struct sv_thread *t, int fd);

/* ---- sys_path.c, inodes.c, sys_stat.c: returned strings are scratch memory ---- */

/* Read and resolve the path arguments of the current call, and copy what it is going to change.
 * Returns whether t->arg now names other paths. */
bool sv_load_paths(struct sv_thread *t);
const char *sv_peek_path(const struct sv_thread *t, uint64_t from); /* "" for address 0 */
uint64_t sv_open_flags(const struct sv_thread *t); /* O_*, of the current CALL_OPEN */
/* A path argument as it was given, where it leads, and its real path. Invalid in a retry. */
const char *sv_path(int index);
const struct sv_place *sv_place(int index);
const char *sv_resolve_argument(const struct sv_thread *t, int index);
/* Of the current call: its first path or, without one, its descriptor. */
struct sv_subject sv_subject_of(const struct sv_thread *t);
bool sv_subject_status(struct sv_subject x, struct stat *real); /* false, with errno, on errors */
const char *sv_subject_path(struct sv_subject x); /* as the kernel describes it; null on errors */
/* The thread has created the entry with this real path, and its file. */
void sv_entry_created(const struct sv_thread *t, const char *real);
/* The real path of any other path of a thread, such as a socket's. See sv_check_use. */
const char *sv_real_path(const struct sv_thread *t, const char *path, enum sv_use use, int wanted);
void sv_log_file(const struct sv_place *p, enum sv_use use); /* to the `file_log`, if any */
/* The link in the host's /proc to a thread's descriptor, or to AT_FDCWD. */
const char *sv_descriptor_link(const struct sv_thread *t, int fd);
/* Copy a path to shared memory. Returns its address in programs. */
uint64_t sv_share_path(int index, const char *path);
void sv_inodes_open(void);
void sv_inodes_close(void);
/* Returns the real time in ns, once all further changes of files would get a later one. */
int64_t sv_await_file_clock(void);
struct sv_inode_move {
    const struct stat *from, *to;
};
/* Files have got other real inodes, possibly each other's. */
void sv_inodes_move(const struct sv_inode_move *moves, size_t count);
uint64_t sv_inode_number(const struct stat *real);
uint64_t sv_inode_known_number(const struct stat *real); /* 0 if it has none yet */
/* The st_dev of the file with this real status and path. */
dev_t sv_inode_device(const struct sv_node *n, const struct stat *real, const char *resolved);
/* As a node with an image sees it. On any other, the only user owns every file. */
struct sv_owner sv_inode_owner(const struct sv_node *n, const struct stat *real);
/* The same for a file that no program may have looked at yet. */
struct sv_owner sv_inode_owner_at(const struct sv_node *n, const struct stat *real,
                                  const char *resolved);
void sv_inode_set_owner(const struct stat *real, struct sv_owner owner);
mode_t sv_inode_mode(const struct stat *real); /* without the hidden bits */
void sv_inode_hide_mode(const struct stat *real, mode_t bits);
void sv_inode_forget(const struct stat *real);
/* Its last name is gone. It keeps its number while it is open. */
void sv_inode_deleted(const struct stat *real);
/* A file's virtual metadata, which the caller frees, and which can be given to another file. */
struct sv_inode_copy *sv_inode_save(const struct stat *real);
void sv_inode_restore(const struct sv_inode_copy *copy, const char *path);
/* The same for a file of another run, which gets a new number. */
struct sv_inode_facts {
    int64_t modified, changed, accessed, reserved;
    uint32_t device, uid, gid, hidden;
} sv_inode_export(const struct stat *real);
void sv_inode_import(const char *path, const struct sv_inode_facts *facts);
off_t *sv_inode_reserved(const struct stat *real); /* the end of FALLOC_FL_KEEP_SIZE's space */
uint64_t sv_inode_number_by_name(const char *name);
/* The number of a directory entry. A new one derives from the name, so that an unrelated file in a
 * listed directory does not shift the numbers of all later files. */
uint64_t sv_inode_listed(const struct stat *real, const char *name);
/* The supervisor has created `copy`. It gets the number and time of `lower`, if not null. */
void sv_inode_copied(const struct sv_node *n, const char *lower, const char *copy);
/* The supervisor's descriptor holds the generated file with this name. */
void sv_inode_generated(int fd, const char *name);
/* A file is new, even if it has the real inode of one that was deleted from outside the run. */
void sv_inode_created(const struct sv_thread *t, const char *resolved);
/* Set a file's ctime to now and, if it `is_modified`, its mtime. */
void sv_touch(const struct sv_thread *t, struct sv_subject x, bool is_modified);
void sv_inode_touch(const struct sv_thread *t, const struct stat *real, const char *resolved,
                    bool is_modified);
/* Then set its atime and mtime, as utimensat does. */
void sv_inode_set_times(const struct stat *real, const struct timespec times[2]);
/* Turn a real status into the one that programs see. `f`: the file, if the supervisor serves it. */
void sv_inode_virtualize(const struct sv_node *n, struct stat *s, const char *resolved,
                         const struct sv_file *f);
long sv_file_system_type(const struct sv_node *n, const char *name); /* the f_type of statfs */
long sv_inode_file_system(const struct stat *real); /* likewise, of a generated file; else 0 */
/* Finish a call that changes its subject, executing it if `result` is NATIVE. On success, update
 * the times and report the event: IN_MODIFY, IN_ATTRIB or none. Returns the call's result. */
long sv_after_change(struct sv_thread *t, long result, uint32_t event);
/* The handler of a call that writes to the file on disk in its first argument. */
long sv_modify_file(struct sv_thread *t);

#endif
