/* SPDX-License-Identifier: Apache-2.0 */
/* The application on top of libraft: a compare-and-set register, for `workload: {model: register}`.
 */
#ifndef MUSTER_EXAMPLES_LIBRAFT_REPLICATED_REGISTER_H
#define MUSTER_EXAMPLES_LIBRAFT_REPLICATED_REGISTER_H

#include "wrap/wrap.h"

#include <raft.h>

/* The data of the struct raft_fsm. */
struct replicated_register {
    uint64_t hash;  /* of all commands */
    uint64_t value; /* 0: never written */
};

int register_apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result);
/* Submit a command that leaves the value alone, if this struct raft leads. */
void register_load(void *raft);
/* Serve an operation of the workload; other inputs are ignored. */
void register_serve(void *raft, const struct muster_input *in);

#endif
