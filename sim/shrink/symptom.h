/* SPDX-License-Identifier: Apache-2.0 */
/* The symptom of a failure: its property, and its message without the parts that vary from run to
 * run. Shrinking keeps the symptom, and failures of one scenario that share it are one finding. */
#ifndef MUSTER_SIM_SHRINK_SYMPTOM_H
#define MUSTER_SIM_SHRINK_SYMPTOM_H

#include "sim/scenario.h"

/* Well below the size of a message, whose end is cut at a place that depends on its data. */
#define MUSTER_SYMPTOM_SIZE 384

/* Write the symptom of a verdict. s: the scenario, for the names of nodes; may be null. */
void muster_symptom_write(const struct muster_scenario *s, const char *property,
                          const char *message, char symptom[static MUSTER_SYMPTOM_SIZE]);

/* Append a message with # for data (word_class.h) or a list of data, #s for a duration, and one
 * space for any white space. Names of tests stay. A node of `names`, which ends with null and may
 * be null, becomes the name of its group in s, or NODE. s may be null. */
struct muster_text;
void muster_message_mask(const char *message, const char *const *names,
                         const struct muster_scenario *s, struct muster_text *t);

#endif
