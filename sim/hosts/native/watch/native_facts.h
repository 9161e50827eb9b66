/* SPDX-License-Identifier: Apache-2.0 */
/* Reports the facts of a run to the judge (sim/judge/programs/program_facts.h). */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_FACTS_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_FACTS_H

#include "sim/hosts/native/native_run.h"
#include "sim/judge/verdict.h"

/* The state of a node now. Its texts last until the node changes. */
struct node_facts native_node_facts(const struct native_node *n);
/* Have the judge evaluate a stage for one node. */
void native_judge_node(const struct native_node *n, enum judge_stage stage);
/* A node has become ready for the first time. */
void native_note_first_readiness(struct native_node *n);
/* Warn of output that a node has not flushed. The second is for a node that is about to go down,
 * and also warns if it has not become ready. Neither adds a record. */
void native_warn_of_lost_output(struct native_node *n);
void native_note_going_down(struct native_node *n);

/* The run has stopped: note what only the supervisor knows, before anything ends a program. */
void native_facts_begin(struct native_run *run);
/* Complete run->facts while the supervisor is still open, and have them judged. */
void native_judge_all(struct native_run *run);

/* As in struct muster_host. `self` is the run. */
const struct program_facts *native_facts(void *self);
void native_fail_node(void *self, uint32_t node, const struct muster_evidence *e, const char *text);
void native_observe(void *self, struct muster_question *q);

#endif
