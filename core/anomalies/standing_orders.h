/* SPDX-License-Identifier: Apache-2.0 */
/* Standing orders: the mission's phase and dry run, as an operator or an action (enter_safe_mode)
 * has set them. They outlive a restart and a change of the leader, so that neither allows what they
 * forbid (R16).
 *
 * Every member keeps its orders on its disk and reads them before its first action. A leader hands
 * its orders on in the ledger (recovery/intents.h), and the next leader joins them with its own.
 *
 * Dry run belongs to one member, and to its successors if it leads:
 *   - An order that was given to a leader carries its epoch, and any other has epoch 0. An
 *     inherited one with a later epoch than the own replaces it.
 *   - Otherwise nobody knows which is newer, and dry run is on if either says so.
 *   - A leader writes its epoch into a dry run that has none, so that a later leader's operator can
 *     end it.
 *
 * The phase belongs to the cluster. Any member takes an order, with or without a leader, and all
 * members join each other's phases (node/phase_exchange.h):
 *   - An order has the next version after the one that its member knew, and a higher version
 *     replaces a lower one. Transitions are checked only where the order is given.
 *   - An order is pending until the store has it. Until then, any version above the one that it
 *     replaced, its base, was ordered without knowledge of it.
 *   - Such orders are concurrent, and so are those with the same version. Nobody knows which is
 *     newer, so the restrictions of both apply until a phase is ordered again. The mission's phase
 *     is then SAFE_MODE if that is one of them, and otherwise the last of them in the config.
 *   - Release 0.9.0 wrote an epoch in place of the version. Its orders are concurrent with all.
 *
 * The config's initial phase counts until a phase is ordered. Its `dry_run: true` counts at every
 * start, until an operator ends it in that life.
 *
 * As text, in the ledger and on disk; only the disk has the last two words:
 *   dry_run <on|off|-> <epoch> phase <n> {<phase> …} <version> [pending <base>]
 * "-" and 0 phases: no order. The first phase is the mission's; the others are those whose
 * restrictions also apply. On disk the text is the record of a file (core/base/durable.h).
 *
 * Orders count as kept when both places of the file have them. So a single place that cannot be
 * read (torn by a crash, damaged, or with a phase that the config does not have) has lost nothing:
 * the other place counts, and is copied. If both cannot be read, the member assumes a dry run until
 * an operator ends it. A lost disk is empty, like a new one: a voter without a durable state
 * therefore starts no action before it has one, or was given orders.
 */
#ifndef MUSTER_CORE_ANOMALIES_STANDING_ORDERS_H
#define MUSTER_CORE_ANOMALIES_STANDING_ORDERS_H

#include "core/anomalies/phase.h"
#include "core/base/durable.h"
#include "core/base/text.h"
#include "core/port.h"

#define MUSTER_ORDERS_FILE  4    /* number of the file; lease/voter_state.h has the others */
#define MUSTER_ORDERS_PLACE 1024 /* bytes of each of its two places */
#define MUSTER_ORDERS_AGAIN (2 * MUSTER_SECOND) /* after a write that failed */

/* The first version of a phase. Lower numbers in its place are epochs. */
#define MUSTER_PHASE_VERSION_FIRST UINT64_C(1000000000000000)

/* All 0: no orders. */
struct muster_orders {
    bool dry_run_given, dry_run;
    uint64_t dry_run_epoch;
    uint32_t phases; /* bit i: the restrictions of phase i apply; 0: no phase was ordered */
    uint32_t phase;  /* one of them: the mission's */
    uint64_t phase_version;
    bool phase_pending;   /* then the next two are set */
    uint64_t phase_base;  /* the newest version of other members that this one takes into account */
    uint32_t phases_sent; /* in pending orders that this life has sent to the store */
};

static inline bool muster_orders_are_given(const struct muster_orders *o)
{
    return o->dry_run_given || o->phases != 0;
}
bool muster_orders_are_equal(const struct muster_orders *a, const struct muster_orders *b);

/* epoch: of the leader to which the order was given; 0: the member did not lead. */
void muster_orders_set_dry_run(struct muster_orders *o, bool on, uint64_t epoch);
static inline uint64_t muster_orders_version_after(uint64_t version)
{
    return muster_time_max(muster_time_min(version + 1, MUSTER_INTEGER_MAX),
                           MUSTER_PHASE_VERSION_FIRST);
}
/* Order a phase, which is then pending. */
void muster_orders_set_phase(struct muster_orders *o, uint32_t phase);
/* The order of the phase is no longer pending. */
void muster_orders_confirm_phase(struct muster_orders *o);
/* Join the own orders with those of a ledger or of another member, as described above. */
void muster_orders_join(struct muster_orders *o, const struct muster_orders *other,
                        const struct muster_phase_config *phases);

/* Append the text, at most MUSTER_ORDERS_TEXT_MAX bytes; nothing when there are no orders. */
void muster_orders_write(const struct muster_orders *o, const struct muster_phase_config *phases,
                         struct muster_text *t);
#define MUSTER_ORDERS_TEXT_MAX (64 + MUSTER_PHASES_MAX * (MUSTER_NAME_MAX + 1))
/* Take orders off the beginning of a text; *o is all 0 where it begins with something else. False:
 * they are malformed, and *o is a dry run. */
bool muster_orders_read(struct muster_orders *o, const struct muster_phase_config *phases,
                        struct muster_bytes *text);

/* The same for the words from "phase" to the version alone. Reading needs *o all 0. If it fails
 * only because the config lacks a phase, the version is set. */
void muster_orders_write_phase(const struct muster_orders *o,
                               const struct muster_phase_config *phases, struct muster_text *t);
bool muster_orders_read_phase(struct muster_orders *o, const struct muster_phase_config *phases,
                              struct muster_bytes *text);

/* ---- on disk ---- */

struct muster_orders_file {
    struct muster_durable disk;
    bool read;       /* the file was read at the start */
    bool outdated;   /* the orders have changed since the write under way began */
    uint32_t behind; /* how many of the two places do not have the newest orders */
};

enum muster_orders_event {
    MUSTER_ORDERS_NOTHING,
    MUSTER_ORDERS_READ, /* *ret_orders is what the disk has */
    MUSTER_ORDERS_LOST, /* neither place can be read: *ret_orders is a dry run */
    MUSTER_ORDERS_KEPT, /* the disk has the newest orders, in both places */
};

void muster_orders_init(struct muster_orders_file *f);
/* The orders have changed: both places must be written. */
void muster_orders_changed(struct muster_orders_file *f);
/* Begin the next step when it is time: read the file, or write the orders. */
void muster_orders_advance(struct muster_orders_file *f, muster_time now,
                           const struct muster_orders *o, const struct muster_phase_config *phases,
                           struct muster_effects *out);
muster_time muster_orders_deadline(const struct muster_orders_file *f);
/* True if the disk has the newest orders and is not busy with them. */
static inline bool muster_orders_saved(const struct muster_orders_file *f)
{
    return f->behind == 0 && !muster_durable_is_busy(&f->disk);
}
/* The input DISK, of an effect of f->disk. */
enum muster_orders_event muster_orders_disk(struct muster_orders_file *f,
                                            const struct muster_phase_config *phases,
                                            const struct muster_input *in,
                                            struct muster_orders *ret_orders,
                                            struct muster_effects *out);

#endif
