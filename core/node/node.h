/* SPDX-License-Identifier: Apache-2.0 */
/* One member of the cluster: a coordinator, an orchestrator and work behind one entry point.
 *
 * The caller provides muster_node_size() bytes of zeroed memory, aligned to 16, once. The node
 * allocates nothing. It points only to code, constants and the names in the place. */
#ifndef MUSTER_CORE_NODE_NODE_H
#define MUSTER_CORE_NODE_NODE_H

#include "core/coordinator/coordinator.h"
#include "core/duty/duty.h"
#include "core/port.h"
#include "core/recovery/orchestrator.h"
#include "core/work/work_choose.h"

#ifdef __cplusplus
extern "C" {
#endif

struct muster_node;

/* The parts of a node. Null: the part that the config asks for. Tables outlive the node. */
struct muster_parts {
    const struct muster_coordinator_kind *coordinator;
    const struct muster_orchestrator_kind *orchestrator;
    const struct muster_work_strategy *work_strategy; /* chooses a member for each work item */
};

/* The size of a node in bytes. It depends on the parts and the number of members. parts may be
 * null. */
size_t muster_node_size(const struct muster_config *cfg, const struct muster_place *place,
                        const struct muster_parts *parts);

/* The room that a member needs in a file of its disk, in bytes; 0: it is not known beforehand. The
 * host keeps that room from the start on, so that a disk that becomes full later takes promises and
 * ledgers all the same. */
uint64_t muster_node_disk_room(const struct muster_config *cfg, uint32_t file);

/* Begin a new incarnation. cfg must have passed muster_config_check, and is copied. The struct
 * place is copied; its names must outlive the node. parts may be null, and is not kept. */
void muster_node_init(struct muster_node *n, const struct muster_config *cfg,
                      const struct muster_place *place, const struct muster_parts *parts);

/* Handle one input. in->now must not go backwards (asserted). The caller owns *in and its data. out
 * must be empty; carry out its effects in order. The first input must be START. Do not call this
 * function from within itself. */
void muster_node_handle(struct muster_node *n, const struct muster_input *in,
                        struct muster_effects *out);

/* The latest time for the next TIMER input, on the clock of in->now; MUSTER_NEVER: no timer is
 * needed. */
muster_time muster_node_deadline(const struct muster_node *n);

/* Write "life=active lease=leading epoch=3 …", for people and for expectations in scenarios.
 * Returns the length like snprintf. */
int muster_node_describe(const struct muster_node *n, char *text, size_t size);

/* The program of `while_leading`: whether it runs (muster_program_state_text), under which epoch,
 * since when, and how often it has failed. Null: the member has none. The node owns it. */
const struct muster_leader_program *muster_node_program(const struct muster_node *n);

/* Append the whole state as text, in a form that later versions read (core/base/layout.h); nothing
 * if a part from outside does not tell its state. The node has had its START, and stays as it is.
 */
void muster_node_write_state(struct muster_node *n, struct muster_text *t);
/* Go on from such a text instead of a START. The node is new, with the same config and place. Null:
 * done. Else a word of the text that is wrong, or "" if it ends too early, and the node is of no
 * use. room: for that word. */
const char *muster_node_read_state(struct muster_node *n, struct muster_bytes text, char *room,
                                   size_t size);

#ifdef __cplusplus
}
#endif

#endif
