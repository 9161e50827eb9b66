/* SPDX-License-Identifier: Apache-2.0 */
/* Paths as others may see them. A report is passed on, and tells nothing of the folders of the
 * machine on which it was made: a path below the current folder is relative to it, and of any other
 * path only the file's name is left. */
#ifndef MUSTER_REPORTS_SHOWN_PATH_H
#define MUSTER_REPORTS_SHOWN_PATH_H

#include <stddef.h>

/* The part of a path that may be shown: a pointer into it. */
const char *muster_shown_path(const char *path);

/* Shorten every absolute path in a text that exists on this machine. Returns the new size. */
size_t muster_shown_text(char *text, size_t size);
/* Exempt a path that commands need, and all below it: outside the current folder they stay whole.
 * The path is copied. */
void muster_shown_text_keep(const char *path);

#endif
