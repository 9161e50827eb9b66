/* SPDX-License-Identifier: Apache-2.0 */
/* The items of a policy's `unfinished` (policy.h). */
#ifndef MUSTER_CORE_RECOVERY_UNFINISHED_WORK_H
#define MUSTER_CORE_RECOVERY_UNFINISHED_WORK_H

#include "core/base/field.h"
#include "core/base/text.h"

/* Whether an item covers this value of a field. The value is within the field's range. */
static inline bool muster_unfinished_covers(const char *item, const struct muster_field *f,
                                            uint64_t value)
{
    const size_t length = strlen(f->key);
    if (strncmp(item, f->key, length) != 0)
        return false;
    if (item[length] == '=' && f->type == MUSTER_FIELD_WORD)
        return strcmp(item + length + 1, f->words[value]) == 0;
    return item[length] == 0 && value != 0;
}

/* Whether any of the items, which end with null, covers a field of a struct. fields may be null. */
static inline bool muster_unfinished_covers_any(const char *const *items,
                                                const struct muster_field *fields,
                                                const void *values)
{
    for (const struct muster_field *f = fields; f && f->key; f++)
        for (const char *const *item = items; *item; item++)
            if (muster_unfinished_covers(*item, f, muster_field_get(f, values)))
                return true;
    return false;
}

#endif
