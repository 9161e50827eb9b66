/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes a file as a whole, in spite of interruptions and partial transfers, and keeps
 * it private. */
#ifndef MUSTER_LIVE_OS_FILE_IO_H
#define MUSTER_LIVE_OS_FILE_IO_H

#include "core/types.h"

/* Read from `offset` until `size` bytes have come or the file ends. Returns 0 or an errno. */
int muster_live_file_read(int fd, uint64_t offset, uint8_t *room, size_t size, size_t *ret_size);
/* Write all of `data` at `offset`. Returns 0 or an errno; a part may have been written then. */
int muster_live_file_write(int fd, uint64_t offset, struct muster_bytes data);
/* Take all access to a regular file from its group and from others. Does nothing if there is no
 * such file, or if it belongs to another user. */
void muster_live_file_make_private(const char *path);

#endif
