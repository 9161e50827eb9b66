/* SPDX-License-Identifier: Apache-2.0 */
/* What the log makes of a record: its level, and names for its numbers. */
#ifndef MUSTER_LIVE_LOG_LOG_WORDS_H
#define MUSTER_LIVE_LOG_LOG_WORDS_H

#include "core/config.h"
#include "live/os/ports.h"
#include "trace/words.h"

/* error: the member takes no part until an operator acts. warning: something is wrong, or an order
 * was refused. info: a change that is in order. debug: routine, and all records but notes. */
enum muster_live_level muster_log_level_of(const struct muster_record *r);

/* The word that stands in place of an integer of a record: as muster_word_of, and "unknown" or
 * "none" for a value that is no number. Null: there is none. */
const char *muster_log_word_of(const struct muster_record *r, const char *argument, uint64_t value,
                               const struct muster_words *words);

/* The name that stands beside an integer, which stays for programs that read it. Null: it has none.
 * config: has the names of the phases; may be null. */
const char *muster_log_name_of(const struct muster_record *r, const char *argument, uint64_t value,
                               const struct muster_words *words,
                               const struct muster_config *config);

#endif
