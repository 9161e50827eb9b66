/* SPDX-License-Identifier: Apache-2.0 */
/* The files of a snapshot: the run's directory, files without a name, and open file descriptions.
 * saved_tree.c and saved_descriptions.c are one mechanism. Errors call sv_fail. */
#ifndef MUSTER_SIM_SUPERVISOR_FS_SAVED_FILES_H
#define MUSTER_SIM_SUPERVISOR_FS_SAVED_FILES_H

#include "sim/supervisor/supervisor_state.h"

struct sv_saved_file {
    struct sv_saved_file *next; /* a directory precedes its entries */
    const char *path;           /* real; without a name: as /proc shows it */
    const char *content;        /* the path of a copy, or the target of a link */
    struct stat saved, current;
    struct sv_saved_file *parent;
    struct sv_saved_file *first_name; /* of its inode; mostly itself */
    struct sv_saved_file *children;   /* sorted by name */
    size_t child_count;
    bool is_nameless;
    bool is_changed; /* so the next branch needs a new one */
    int fd;          /* without a name: of the branch's copy */
    off_t filled;    /* if only mappings refer to it: the copy is complete up to here */
};

/* ---- saved_descriptions.c ---- */

/* Save the run's directory, the supervisor's own descriptors of files in it, and those that are in
 * flight in Unix sockets. */
void sv_files_save(void);
/* Take over a duplicate of a program's descriptor. Returns the supervisor's descriptor that must
 * replace the program's in a branch, or -1 if it can stay. */
int sv_save_description(int fd, bool is_served);
/* In a branch: open all files again. */
void sv_files_reopen(void);
/* Close our duplicates of the programs' descriptors, if there are any. */
void sv_files_release(void);

/* ---- saved_tree.c ---- */

void sv_tree_save(void);
/* Null if it was not saved. Only the inode number must match if `path` does. */
struct sv_saved_file *sv_saved_file_of(const char *path, dev_t device, ino_t inode);
/* Save a deleted file or memfd. With `fd` -1 the copy is empty, and the caller fills it. */
struct sv_saved_file *sv_save_nameless(const char *path, const struct stat *status, int fd);
/* Before a branch: undo the changes of the previous one. */
void sv_files_roll_back(void);
/* In a branch: create the files without a name, and make all new inodes known. */
void sv_tree_enter(void);
void sv_tree_release(void);
/* Between those two: a new descriptor of the branch's file. */
int sv_saved_file_open(const struct sv_saved_file *f, int flags);

#endif
