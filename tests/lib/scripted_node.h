/* SPDX-License-Identifier: Apache-2.0 */
/* One real member, driven through its entry point. Its store, its disk and the other members are
 * played by the test.
 *
 * Time is the test's. What the node puts out is logged and answered ROUND_TRIP later, unless the
 * test says otherwise for that kind of request. The peers are records made up at each reading. */
#ifndef MUSTER_TESTS_LIB_SCRIPTED_NODE_H
#define MUSTER_TESTS_LIB_SCRIPTED_NODE_H

#include "core/coordinator/redis_state.h"
#include "core/flat.h"
#include "core/legacy_wire/astra_member.h"
#include "core/node/local_ledger.h"
#include "core/node/node.h"
#include "core/notes.h"
#include "core/orders/orders_file.h"

#define NODE_START      (1000 * MUSTER_SECOND)
#define NODE_ROUND_TRIP MUSTER_MILLISECOND
#define NODE_LOG_MAX    8192
#define NODE_TEXT_MAX   1200
#define NODE_PENDING    64
#define NODE_KINDS      (MUSTER_TAG_PHASE + 3) /* of requests: the low byte of their tags */
#define NODE_HIGH       UINT64_C(0x776f7230) /* the mark of a member without work */
#define NODE_ATTEMPT    muster_attempt_with_length(0xbeef, 15 * MUSTER_SECOND) /* of a peer */
#define NODE_LOW        UINT64_C(0x1234)

/* What happens to a request of one kind. */
enum node_answer {
    NODE_NORMAL,     /* executed, answered */
    NODE_HANG,       /* neither, until the test ends it */
    NODE_REFUSE,     /* not executed, REFUSED; disk: NOSPACE */
    NODE_LOSE,       /* not executed, UNKNOWN after its timeout; disk: IOERROR */
    NODE_LOSE_REPLY, /* executed, UNKNOWN after its timeout */
    NODE_ERROR,      /* not executed, answered with `error` */
    NODE_RAW,        /* not executed, answered with `raw` */
};

/* A voter or member that the test plays. */
struct node_peer {
    bool up;
    bool votes; /* promises and echoes what stands in the leader record */
    bool still; /* its sequence stands */
    uint64_t restarts;
    uint64_t identity; /* of its cluster */
    char state;
    struct muster_pair promise;
    uint64_t echo;
    uint64_t known;
    uint64_t electorate_off; /* added to the digest */
    uint64_t settled;        /* generation that it says is settled */
    uint64_t circuit, mode;
    uint64_t score, failed;
    bool deaf; /* takes neither orders nor a ledger over, though it votes */
    bool has_orders;            /* as its record says */
    char orders[NODE_TEXT_MAX]; /* its key, unless the test writes `phase` */
    struct muster_pause pause;
    struct muster_ledger_version ledger;
    char ledger_text[NODE_TEXT_MAX]; /* of its key; empty: none */
};

struct node_entry {
    muster_time at;
    struct muster_effect effect; /* data is null; see text */
    char text[NODE_TEXT_MAX];    /* of a note; words of an argument vector or an action */
};

struct node_pending {
    bool used;
    muster_time due; /* MUSTER_NEVER: hangs */
    struct muster_effect effect;
    uint32_t argc;
    char argv[10][NODE_TEXT_MAX];
    enum node_answer answer;
};

struct node_options {
    uint32_t index, members, voters; /* 0: first of 3 of 3 */
    bool bootstrap;
    bool peers_vote;
};

struct scripted_node {
    struct muster_config config;
    struct muster_parts parts;
    struct muster_place place;
    const char *names[MUSTER_MEMBERS_MAX];
    struct muster_node *node;
    void *memory;
    muster_time now;
    struct muster_effects out; /* of the last input */

    uint64_t seed;  /* of START */
    enum node_answer answer[NODE_KINDS];
    enum node_answer history_sync;
    enum node_answer seals;  /* NORMAL: sealed; LOSE: not; HANG: no end; RAW: the target … */
    uint64_t seal_epoch;     /* … knows this higher epoch */
    const char *error;       /* of NODE_ERROR */
    struct muster_bytes raw; /* of NODE_RAW */
    bool scripts_known;      /* else EVALSHA is answered NOSCRIPT */

    char leader[MUSTER_RECORD_MAX], decision[MUSTER_RECORD_MAX], own[MUSTER_RECORD_MAX];
    char epoch[32];
    char lock[MUSTER_NODE_NAME_MAX + 1];    /* of the legacy wire; empty: free */
    char attempt[MUSTER_ASTRA_ATTEMPT_MAX]; /* beside the lock */
    uint64_t vote_later;                    /* ms by which the peers' wall clocks are ahead */
    char own_vote[NODE_TEXT_MAX];           /* as JSON */
    const char *vote;                       /* of every peer, instead of its own JSON */
    uint64_t store_time;                    /* us since 1970, as TIME tells it */
    bool expires;                           /* a renewal finds the lock gone */
    uint64_t electorate;
    struct node_peer peer[MUSTER_MEMBERS_MAX];
    char own_ledger[NODE_TEXT_MAX];
    /* The settings of a voter as text; null: the same as those of the node. */
    const char *(*settings_of)(const struct scripted_node *n, uint32_t voter);
    uint8_t disk[MUSTER_DISK_READ_MAX], ledger[2 * MUSTER_LEDGER_PLACE];
    uint32_t disk_size, ledger_size;
    uint8_t local_ledger[2 * MUSTER_LOCAL_LEDGER_PLACE];
    uint32_t local_ledger_size;
    uint8_t orders[2 * MUSTER_ORDERS_PLACE];
    uint32_t orders_size;
    enum node_answer local_ledger_read, orders_read, orders_sync;
    char phase[3][NODE_TEXT_MAX]; /* the keys of the first members */
    const char *boot; /* of START; null: the empty name */
    const char *health;

    struct node_pending pending[NODE_PENDING];
    struct node_entry log[NODE_LOG_MAX];
    uint32_t logged;
    uint32_t spins; /* times a TIMER left a deadline that was not in the future */
};

/* A member that has not started: free with node_close. */
struct scripted_node *node_open(const struct node_options *options);
void node_close(struct scripted_node *n);
/* The first input, at NODE_START. */
void node_start(struct scripted_node *n, bool bootstrap);
/* One input of a kind, now. */
void node_input(struct scripted_node *n, struct muster_input *in);
void node_timer(struct scripted_node *n);
void node_command(struct scripted_node *n, uint64_t verb, const char *text);
void node_push(struct scripted_node *n, const char *payload);
/* Let everything happen that is due until then. */
void node_run(struct scripted_node *n, muster_time until);
static inline void node_wait(struct scripted_node *n, muster_dur length)
{
    node_run(n, n->now + length);
}
/* Start; once the voter state has been read and its sync is under way, requests of this kind get
 * this answer. */
static inline void node_start_then(struct scripted_node *n, bool bootstrap, uint64_t kind,
                                   enum node_answer answer)
{
    node_start(n, bootstrap);
    node_wait(n, NODE_ROUND_TRIP);
    n->answer[kind] = answer;
}
/* Time passes in which the process does not run. */
static inline void node_stall(struct scripted_node *n, muster_dur length)
{
    n->now += length;
}
/* End the running action. */
void node_end_action(struct scripted_node *n, uint64_t tag, uint64_t attempt, uint64_t result,
                     uint64_t epoch);
/* Answer a request that hangs. */
void node_release(struct scripted_node *n, uint64_t kind, enum node_answer answer);

static inline bool node_is_seal(const struct muster_effect *e)
{
    return e->kind == MUSTER_OUT_ACTION && e->action.attempt == 0;
}

/* Forget the log. */
void node_mark(struct scripted_node *n);
/* The newest entry of a note, of an effect kind, of a request with that first word; or null. */
const struct node_entry *node_note(const struct scripted_node *n, enum muster_note note);
const struct node_entry *node_effect(const struct scripted_node *n, enum muster_effect_kind kind);
/* ACTION: of an intent; seals are counted apart. */
uint32_t node_seals(const struct scripted_node *n);
const struct node_entry *node_request(const struct scripted_node *n, const char *begin);
uint32_t node_notes(const struct scripted_node *n, enum muster_note note);
uint32_t node_requests(const struct scripted_node *n, const char *begin);
/* The node's description contains this. */
bool node_says(const struct scripted_node *n, const char *text);
/* Write a leader record of `peer` into the store. */
void node_foreign_leader(struct scripted_node *n, uint64_t epoch, uint64_t attempt,
                         uint64_t counter);

#endif
