/* SPDX-License-Identifier: Apache-2.0 */
/* Copies pieces into a buffer, or out of it, one after the other. Both functions return the place
 * behind the piece. */
#ifndef MUSTER_SIM_MEMORY_COPY_BYTES_H
#define MUSTER_SIM_MEMORY_COPY_BYTES_H

#include <stdint.h>
#include <string.h>

static inline uint8_t *put_bytes(uint8_t *at, const void *bytes, size_t size)
{
    memcpy(at, bytes, size);
    return at + size;
}

static inline const uint8_t *get_bytes(const uint8_t *at, void *bytes, size_t size)
{
    memcpy(bytes, at, size);
    return at + size;
}

#endif
