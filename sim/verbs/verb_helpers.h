/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of verbs need of the loader and of the world, and share. Not for others. */
#ifndef MUSTER_SIM_VERBS_VERB_HELPERS_H
#define MUSTER_SIM_VERBS_VERB_HELPERS_H

#include "sim/scenario/load/scenario_inside.h"
#include "sim/verb.h"
#include "sim/world/machines/network.h"
#include "sim/world/timeline/entry_effects.h"
#include "sim/world/world_inside.h"

#define WARN(d, mark, ...) muster_complain(d, MUSTER_SEVERITY_WARNING, mark, __VA_ARGS__)

/* ---- verb_helpers.c: reading ---- */

/* The value of a verb is whom it hits. */
uint32_t read_subjects(struct loader *l, const struct muster_doc *node,
                       const struct muster_doc *value, struct muster_entry *e);
/* Whom it hits stands under a key of its own; else the default. */
void take_subjects(struct loader *l, const struct muster_doc *node, const char *key,
                   enum muster_select_kind otherwise, struct muster_selection *who);
/* The same of faults of the store and of disks: `of`, or `on`, where `of` belongs to the event that
 * the entry waits for. */
void take_owners(struct loader *l, const struct muster_doc *node, struct muster_entry *e);
/* A text of at most 255 bytes; `otherwise` where there is none, or a longer one. */
const char *take_line(struct loader *l, const struct muster_doc *node, const char *otherwise);
/* 1 + the index of the config under the key `config`; 0 without one, or after an error. */
uint32_t take_config(struct loader *l, const struct muster_doc *node);

/* Whether an entry with this verb can come before another. */
bool has_before(const struct muster_scenario *s, uint32_t entry, enum muster_verb_kind verb);

/* idle_store_faults.c */
const char *why_store_fault_is_idle(const struct muster_scenario *s, const struct muster_entry *e);

/* ---- doing ---- */

/* Hand a process a COMMAND: text and more, with a blank between them; both may be null. */
void tell_process(struct muster_world *w, uint32_t p, enum muster_verb verb, const char *text,
                  const char *more);
/* Hand it the entry's order; of several each is one of its own. */
uint32_t tell_order(struct muster_world *w, uint32_t p, const struct muster_entry *e);

#endif
