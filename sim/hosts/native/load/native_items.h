/* SPDX-License-Identifier: Apache-2.0 */
/* The clients of `workload.write` and `workload.read`. native_items.c runs their commands and
 * serves the set model, native_key_values.c serves the kv model, and native_item_output.c takes in
 * what the commands print and receive. They are one mechanism. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_LOAD_NATIVE_ITEMS_H
#define MUSTER_SIM_HOSTS_NATIVE_LOAD_NATIVE_ITEMS_H

#include "sim/hosts/native/native_run.h"

enum item_step {
    WRITE,
    WRITE_PROBE, /* stores the number of the read, which is no item */
    READ_ALL,
    READ_UNWRITTEN, /* a read that echoes its id could never fail */
    READ_ONE,
    READ_KEY,
    READ_PROBE,
    READ_ABSENT, /* a key that is never written */
};

enum { ITEM_PRINTED = 1, ITEM_FOUND = 2 };

/* What the reads of all clients know of an item. */
struct native_item {
    uint32_t size;        /* to which its id is padded; 0: it is not */
    bool is_delivered;    /* one has taken it out of a queue */
    uint32_t finder;      /* 1 + the node that has last read it by its id; 0: none */
    uint32_t server;      /* as in that node's client */
    muster_time found_at; /* when that node began to look */
};

/* How a read of a key has ended, apart from the key's name. */
struct key_reply {
    int status;           /* that of wait() */
    uint32_t http_status; /* of a request that has failed with one; else 0 */
    uint32_t lines;
    struct muster_digest output;
    uint64_t received, echoed; /* bytes from servers, and of the key's name in the output */
};

#define SEVERAL_SERVERS UINT32_MAX

/* What a read by $ID had found when an error ended it. It outlives that operation. */
struct read_progress {
    const uint8_t *seen; /* as in the client */
    uint32_t known;      /* 0: there is none */
    muster_time began;
    uint32_t duplicate;
};

struct native_item_client {
    uint32_t operation; /* its number in the history; 0: the client is idle */
    enum item_step step;
    uint32_t item; /* that a read asks for */
    uint32_t retries, refusals; /* of that item; the latter were answers such as status 429 */
    uint32_t server;            /* 1 + the node to which it has sent; 0: none; or SEVERAL_SERVERS */
    struct read_progress earlier;
    uint32_t read_before; /* the `known` of a read that found all after the faults; 0: none has */
    /* A read by $ID divides the items into shares, and begins with its node's own. */
    uint32_t shares, own_share, shares_done;
    uint32_t position; /* how many acknowledged items it has passed for the current share */
    muster_time began; /* the current attempt to find all items */
    bool is_server_up; /* WRITE_PROBE has succeeded */
    bool has_lost;     /* an item is missing, so others need no retries */
    bool has_taken;    /* the current command has taken a new id out of a queue */
    int program;       /* 0: the command has yet to start */
    muster_time due;   /* its start, and then its timeout */
    /* A read's ids, by number up to `known`: printed by the current command, and by any that has
     * succeeded. An error message may quote the id that it has not found. */
    uint8_t *seen;
    uint32_t known;
    /* With `lists_once`, an id that one command has printed twice, or 0: the current command, and
     * any of this attempt that has succeeded. */
    uint32_t printed_twice, duplicate;
    bool has_printed; /* the current command has printed an id */
    uint32_t stray; /* a printed id above `known`, which is 0 in the kv model; or 0 */
    uint32_t ids;   /* of the kv model: how many different ones were printed */
    char tail[32];  /* of the previous part of a long line */
    struct service_exit_quote quote;
    const char *evidence; /* what the read of the first missing item has printed, or null */
    /* Of the kv model: */
    char key[24];                                     /* of the current command */
    uint64_t connections[NATIVE_COMMAND_CONNECTIONS]; /* on which it has recently sent */
    struct key_reply reply;
    struct key_reply sample; /* that of READ_ABSENT, … */
    uint32_t samples;        /* … which has come so many times in a row */
    bool is_learning;        /* the operation has had that step */
};

/* ---- native_items.c ---- */

/* Of a node's `item_clients`. */
uint32_t items_count_clients(const struct native_node *n);
/* The client whose current command a program is, or null. */
struct native_item_client *items_client_of(const struct native_node *n, int program);
/* Valid until the next call. */
struct native_item *items_get(struct native_run *run, uint32_t number);
/* The id of an item with its padding, in *m. */
const char *items_id(struct native_run *run, uint32_t number, struct muster_memory *m);
/* Run the command of a step after a delay. */
void items_schedule(struct native_node *n, struct native_item_client *c, enum item_step step,
                    muster_dur delay);
/* Complete the operation. Takes over the reference to `value`, which may be null. */
void items_report(struct native_node *n, struct native_item_client *c, const char *type,
                  const char *key, struct json_t *value);
/* Its outcome is unknown. problem: what its latest command did, such as "failed". */
void items_report_error(struct native_node *n, struct native_item_client *c, const char *problem);
/* Fail the run, because a command is wrong. */
void items_reject(struct native_run *run, const struct muster_doc *command, const char *text);

/* ---- native_key_values.c ---- */

/* The first step of a read. */
enum item_step key_values_first_step(struct native_node *n, const struct native_item_client *c);
/* The command of a read's step has ended. problem: null if it has succeeded. */
void key_values_step_ended(struct native_node *n, struct native_item_client *c,
                           const char *problem);

#endif
