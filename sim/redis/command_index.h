/* SPDX-License-Identifier: Apache-2.0 */
/* The hash table of command names, made by index-commands when muster is built. */
#ifndef MUSTER_SIM_REDIS_COMMAND_INDEX_H
#define MUSTER_SIM_REDIS_COMMAND_INDEX_H

#include <stdint.h>

#define MUSTER_COMMAND_SLOT_BITS 10
#define MUSTER_COMMAND_SLOTS     (1 << MUSTER_COMMAND_SLOT_BITS)

extern const uint64_t muster_command_factor;
/* Row of muster_commands and one; 0: free. */
extern const uint16_t muster_command_slots[MUSTER_COMMAND_SLOTS];
/* By row: the word of a name of at most eight letters (command_table.c); 0 for any other name. */
extern const uint64_t muster_command_words[];

#endif
