/* SPDX-License-Identifier: Apache-2.0 */
/* The journal of a submitter: the items that it has accepted, and how far they have come, in one
 * bounded file.
 *
 * Each item has a slot of two halves, written in turn. A torn or failed write costs only itself,
 * because the version before is in the other half. The valid half with the higher version counts.
 * Versions rise over the whole journal and across restarts. A half has one line,
 *   <check> <version> <record>
 * where the check is FNV-1a, 64 bits, of the rest of the line. Bytes behind the line do not count.
 * A start syncs the file before it reads it, because a former life may have been killed before its
 * sync (core/base/durable.h).
 *
 * If long node names would make a line longer than a half, it has MUSTER_WORK_OWNER in place of
 * the submitter, which is always the owner of the journal.
 *
 * A slot whose record is DONE, or that has no valid half, is free. There is nothing to compact.
 */
#ifndef MUSTER_CORE_WORK_WORK_JOURNAL_H
#define MUSTER_CORE_WORK_WORK_JOURNAL_H

#include "core/work/work_record.h"

#define MUSTER_WORK_FILE      2 /* number of the file; lease/voter_state.h has the others */
#define MUSTER_WORK_OWNER     "-"
#define MUSTER_WORK_HALF      512
#define MUSTER_WORK_SLOT      (2 * MUSTER_WORK_HALF)
#define MUSTER_WORK_READ_STEP (MUSTER_DISK_READ_MAX / MUSTER_WORK_SLOT) /* slots of one READ */

/* Where in the file a version of a slot is written. */
static inline uint64_t muster_work_offset(uint32_t slot, uint64_t version)
{
    return (uint64_t)slot * MUSTER_WORK_SLOT + (version & 1) * MUSTER_WORK_HALF;
}

/* The next version for a slot: above the newest that may be on the disk, and in the other half than
 * the slot's durable version (0: it has none), which is not written over. */
static inline uint64_t muster_work_next_version(uint64_t durable, uint64_t newest)
{
    uint64_t next = newest + 1;
    return durable > 0 && (next & 1) == (durable & 1) ? next + 1 : next;
}

/* Write the line of a half, with its line break; it fits into MUSTER_WORK_HALF bytes. */
void muster_work_line_write(struct muster_text *t, uint64_t version,
                            const struct muster_work_record *r);
/* Read a slot of up to MUSTER_WORK_SLOT bytes; fewer where the file ends. Errors: MUSTER_E_NOTFOUND
 * when no half is valid. */
int muster_work_slot_read(struct muster_bytes slot, uint64_t *ret_version,
                          struct muster_work_record *ret_record);

#endif
