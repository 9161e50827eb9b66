/* SPDX-License-Identifier: Apache-2.0 */
/* The interface of a coordinator: who leads, which members are alive, what the voters have agreed
 * on.
 *
 * An implementation is a constant table. Its state is one block inside the node's block, so it
 * takes no memory of its own. Four implementations ship: redis_state.h, local_coordinator.c,
 * and astra_coordinator.c and bridge.c for the legacy wire.
 *
 * For each input the node calls, in this order: the function for that input, `decision`,
 * `advance`. */
#ifndef MUSTER_CORE_COORDINATOR_COORDINATOR_H
#define MUSTER_CORE_COORDINATOR_COORDINATOR_H

#include "core/base/text.h"
#include "core/config.h"
#include "core/health/health.h"
#include "core/port.h"
#include "core/records/ledger.h"
#include "core/records/member_settings.h"

#ifdef __cplusplus
extern "C" {
#endif

/* The low byte of a tag says which part owns the effect: 1 … MUSTER_TAG_NODE - 1 the coordinator,
 * from MUSTER_TAG_NODE on the node and work. Intents and the history are recognised by the kind of
 * input. */
#define MUSTER_TAG_NODE         0x40
#define MUSTER_TAG_SAMPLE       0x40 /* request for health */
#define MUSTER_TAG_ORDERS       0x47 /* to 0x49: disk effects (orders/orders_file.h) */
#define MUSTER_TAG_LOCAL_LEDGER 0x4a /* to 0x4c: disk effects (node/local_ledger.h) */
#define MUSTER_TAG_STATUS       0x4d /* and 0x4e: requests (node/status_exchange.h) */
#define MUSTER_TAG_DELEGATION   0x50 /* requests (node/node_delegation.h) */
#define MUSTER_TAG_PHASE        0x51 /* to 0x53: requests (node/order_exchange.h) */
#define MUSTER_TAG_JOB_NAMES    0x54 /* requests (node/job_names.h) */

/* The result of the last health sample, for `health_failover`. */
enum muster_health_check {
    MUSTER_HEALTH_CHECK_OFF,
    MUSTER_HEALTH_CHECK_SKIPPED, /* the program does not run, or is still starting */
    MUSTER_HEALTH_CHECK_PASSED,
    MUSTER_HEALTH_CHECK_DEGRADED,
    MUSTER_HEALTH_CHECK_FAILED,
};

/* The health that this member publishes, and votes with. */
struct muster_self {
    enum muster_circuit_state circuit;
    enum muster_fallback_mode mode;
    uint32_t score;               /* ppm */
    enum muster_health_check check;
    uint64_t failed;              /* components; MUSTER_COUNT_UNKNOWN: no number */
    uint64_t unanswered;          /* actions and seals that had no answer, since the start */
    struct muster_question asked; /* the targets were last asked for this question … */
    uint64_t unreached;           /* … and these did not answer, a bit for each action */
    bool has_orders;              /* it may know of an operator's command (node/order_exchange.h) */
    struct muster_pause pause;    /* the command that this leader is confirming; 0, 0: none */
};

/* The standing of this member: its rights as a leader, and its life in the cluster. */
struct muster_standing {
    bool leads;            /* cluster actions may start, with `epoch` and before `until` */
    bool leadership_lasts; /* the leadership has not ended: its actions may go on */
    uint64_t epoch;
    muster_time until; /* own lease clock */
    /* The reason why this member does not lead: SKIPPED_NOT_LEADER, _NO_QUORUM or _STORE_LOST. */
    enum muster_result refusal;
    bool paused; /* no cluster action starts; the node adds the pause of its orders (R16) */
    bool knows_newest_ledger; /* this member leads, and its `ledger` is the newest (R16) */
    bool lacks_holders;       /* no ledger can be stored: too many voters have hold_history off */
    /* The newest version that `store_ledger` returned under this epoch and that a majority has on
     * disk; 0: none. */
    uint64_t ledger_stored;
    bool frozen; /* the store is lost, and the config lets nothing start without it */
    /* An operator asked for a switchover: no cluster action starts any more. `yield` is due as soon
     * as none runs. */
    bool yielding;
    /* Ask the targets whether they answer, unless that was done for this question (`vote`). */
    struct muster_question question;
    bool joined;  /* the member takes part in the cluster: no twin was found (R9) */
    bool refused; /* this process never acts again, because a twin is alive, or … */
    bool is_stranger;    /* … another cluster uses this store */
    bool must_not_write; /* it does not know yet whether one does */
    bool unfit;   /* this voter has no valid durable state: its disk is lost … */
    bool forming; /* … or, while this is set, new */
    bool lacks_program; /* it never leads: another voter has a singleton service, and it has none */
    bool unsaid;  /* the store does not have this member's newest record yet */
    bool leaving; /* `leave` was called */
    bool left;    /* the shutdown is complete: no effect follows */
    bool takes_orders; /* it leads, or would but for a stall, so it may pause recovery */
    bool shares_lock;  /* a member of the legacy wire may lead next */
    bool is_joint;     /* the voters change, and the former ones still count (R8) */
    /* It may be a process of another cluster, so it gives no order and takes no job (R24). */
    bool is_unproven;
    struct muster_pause stored_pause; /* in the voters' states (records/pause.h) */
};

/* A member as this one knows it. */
struct muster_member_view {
    bool fresh;                 /* its record is recent; false: ignore all numbers below */
    uint64_t failed_components; /* MUSTER_COUNT_UNKNOWN: it published no number */
    bool seen;                  /* this incarnation has read its record at least once */
    bool live, gone;            /* with hysteresis; neither: suspect, or new */
    bool draining;
    uint32_t score; /* ppm */
    uint64_t life;  /* lower half of its incarnation */
    bool maybe_old; /* its record may be from before an outage, and have come late */
    bool confirms;  /* the member confirms the work items that it takes (work/work.h) */
    bool has_work, lacks_work; /* it has `work_items`, or has 0; neither: it has not said */
    bool in_doubt; /* if it seems silent, a fault of the store may be the only reason */
    bool is_witness;
    bool has_orders; /* its record says that it may know of an operator's command */
    bool backs;      /* its record has a promise for this member's attempt */
    bool is_foreign; /* it has other voters, so it is not live, and its orders do not count */
};

/* A decision of the current leader that a quorum of the voters agrees with. */
struct muster_agreement {
    uint64_t epoch, sequence;
    enum muster_circuit_state circuit;
    enum muster_fallback_mode mode;
};

/* A leadership that lasts, as far as this member knows. */
struct muster_leadership {
    uint64_t epoch;     /* 0: none is known */
    const char *leader; /* its name, valid until the next input; "": none is known */
    muster_time until;  /* of the own lease, also while nothing may start; 0: another's */
};

struct muster_state; /* core/base/layout.h */

struct muster_coordinator_kind {
    const char *name; /* in a config: `coordinator: {type: NAME}` */
    size_t (*size)(const struct muster_place *place);
    /* The memory is zeroed and aligned to 16. cfg and place outlive it. */
    void (*init)(void *self, const struct muster_config *cfg, const struct muster_place *place);
    /* Takes START, every PUSH, and each REPLY and DISK whose tag it owns. Appends effects. */
    void (*handle)(void *self, const struct muster_input *in, struct muster_effects *out);
    bool (*owns)(const void *self, uint64_t tag);
    /* Runs an operator's command. False: the command is not for the coordinator. Null: none is. */
    bool (*command)(void *self, const struct muster_input *in, struct muster_effects *out);
    /* `ledger` returns the newest ledger that this member knows (ledger.h). `store_ledger` takes
     * the leader's next version and returns its number under this epoch; `ledger_stored` reaches
     * that number when a majority has the version on disk. Both null: leaders hand on no ledger.
     * `correct_ledger` takes a further version of a former leader, under the epoch in which it led;
     * it has no effect once a newer leader has written one. May be null. */
    const struct muster_ledger *(*ledger)(const void *self);
    uint64_t (*store_ledger)(void *self, muster_time now, struct muster_bytes text);
    void (*correct_ledger)(void *self, muster_time now, uint64_t epoch, struct muster_bytes text);
    /* No action runs under the leadership any more: hand it over. Null where `yielding` is never
     * set. */
    void (*yield)(void *self, muster_time now, struct muster_effects *out);
    /* Sets the health that this member publishes from now on. Copies it. */
    void (*vote)(void *self, const struct muster_self *vote);
    /* A target has reported this epoch (R14). */
    void (*heard)(void *self, muster_time now, uint64_t epoch, struct muster_effects *out);
    /* The process stalled or its clock jumped; the node has noticed it now (R13). */
    void (*stalled)(void *self, muster_time now);
    /* The shutdown begins: accept nothing new … */
    void (*drain)(void *self);
    /* … and, once no action runs, release the leadership. Called once. */
    void (*leave)(void *self, muster_time now, struct muster_effects *out);
    /* Does what is due. The node calls it at the end of every input. */
    void (*advance)(void *self, muster_time now, struct muster_effects *out);
    muster_time (*deadline)(const void *self);
    struct muster_standing (*standing)(const void *self, muster_time now);
    struct muster_member_view (*member)(const void *self, muster_time now, uint32_t index);
    /* Returns the agreement to apply, each one once. False: there is no new one. */
    bool (*decision)(void *self, struct muster_agreement *ret_agreement);
    /* Appends "lease=leading epoch=3 …", for people. */
    void (*describe)(const void *self, struct muster_text *t);
    /* Adds all that it keeps in memory (core/base/layout.h). Null: recordings of the member cannot
     * begin in the middle. */
    void (*state)(void *self, struct muster_state *s);
    /* True while other members wait by the times of this one's lease (core/node/reconfigure.h).
     * May be null: they never do. */
    bool (*has_lease)(const void *self);
    /* For `while_leading` and `on_change` (duty/duty.h). Null: only the own leadership is known,
     * from the standing. */
    struct muster_leadership (*leadership)(const void *self);
    /* While `kept` is true, no other member may lead before the last own lease has ended, even if
     * this member has stepped down. Null only where no other member can lead. */
    void (*keep_lease)(void *self, bool kept);
    /* The program keeps failing: begin to hand over, if another member can lead. May be null. */
    void (*give_up)(void *self, muster_time now, struct muster_effects *out);
};

extern const struct muster_coordinator_kind muster_coordinator_redis, muster_coordinator_local,
    muster_coordinator_astra, muster_coordinator_bridge;

#ifdef __cplusplus
}
#endif

#endif
