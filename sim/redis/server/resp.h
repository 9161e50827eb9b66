/* SPDX-License-Identifier: Apache-2.0 */
/* Redis's protocol, RESP: commands as they come in over a connection, replies as they go out. */
#ifndef MUSTER_SERVE_RESP_H
#define MUSTER_SERVE_RESP_H

#include "core/flat.h"

/* Bytes that grow as they are needed. The owner frees `at`. */
struct muster_buffer {
    uint8_t *at;
    size_t used, size;
};

/* Make room for so many more bytes; ends the program when there is no memory. */
void muster_buffer_reserve(struct muster_buffer *b, size_t more);
void muster_buffer_append(struct muster_buffer *b, const void *data, size_t size);

/* The reader of one connection. A command may come in pieces: until it is there, its arguments are
 * kept as offsets from where it begins. */
struct muster_resp_reader {
    size_t start;      /* where the command under way begins */
    size_t at;         /* read up to here */
    int64_t bulk;      /* size of the argument under way, -1 when its head has not come */
    uint32_t expected; /* arguments of the command under way; 0: none is */
    uint32_t count;    /* of them found */
    uint32_t argv_size;
    struct muster_bytes *argv;
    struct muster_buffer words; /* the arguments of an inline command */
    char error[64];
};

enum muster_resp_result {
    MUSTER_RESP_MORE,    /* the command has not come completely */
    MUSTER_RESP_COMMAND, /* argv and count are one, valid until the input changes */
    MUSTER_RESP_EMPTY,   /* a command without arguments: no reply */
    MUSTER_RESP_WRONG,   /* error says why; the connection must end */
};

void muster_resp_open(struct muster_resp_reader *r);
void muster_resp_close(struct muster_resp_reader *r);
/* Read on in the input. After a command or an empty one the next begins at r->start. */
enum muster_resp_result muster_resp_read(struct muster_resp_reader *r, struct muster_bytes input);
/* Forget the input before r->start: move the rest to its front. */
void muster_resp_shift(struct muster_resp_reader *r, struct muster_buffer *input);

/* Write flat values (core/flat.h, and sim/redis/redis.h's own types) for a client of RESP2 or 3. */
void muster_resp_write(struct muster_buffer *to, struct muster_bytes flat, uint8_t protocol);
/* What follows the first of several flat values. */
struct muster_bytes muster_resp_behind(struct muster_bytes flat);

/* Read the first reply of RESP2 or RESP3 in `input`, and write it with the types of core/flat.h;
 * texts are cut to MUSTER_RESP_TEXT_KEPT bytes. *ret_size: the bytes that it took. Returns 0,
 * MUSTER_E_NOTFOUND if it has not come completely, or MUSTER_E_CORRUPT. */
#define MUSTER_RESP_TEXT_KEPT 256
int muster_resp_read_reply(struct muster_bytes input, struct muster_flat_writer *to,
                           size_t *ret_size);
/* The same with strings cut to `kept` bytes. */
int muster_resp_read_reply_keeping(struct muster_bytes input, size_t kept,
                                   struct muster_flat_writer *to, size_t *ret_size);

#endif
