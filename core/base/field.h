/* SPDX-License-Identifier: Apache-2.0 */
/* One key of a mapping in a config or a scenario: type, default, limits, what it means, and the
 * member of a struct that has its value.
 *
 * A table of fields, which ends with a null key, is the one list of a mapping's keys. Defaults and
 * checks of a config (core/base/config.c), what reads and writes files (config/yaml/fields.h), the
 * JSON Schemas and the reference pages (`muster schema`) follow from it. */
#ifndef MUSTER_CORE_BASE_FIELD_H
#define MUSTER_CORE_BASE_FIELD_H

#include "core/types.h"

#ifdef __cplusplus
extern "C" {
#endif

enum muster_field_type {
    MUSTER_FIELD_BOOLEAN,
    MUSTER_FIELD_NUMBER,
    MUSTER_FIELD_TIME,    /* a length of time with its unit, such as 15s; in the struct ns */
    MUSTER_FIELD_SECONDS, /* the same, and a number without a unit counts seconds */
    MUSTER_FIELD_DAYS,    /* whole days; in the struct ns */
    MUSTER_FIELD_SHARE,   /* 0.05, 5% or 50000ppm; in the struct ppm */
    MUSTER_FIELD_STEP,    /* a length of time with a sign, such as -250ms; in the struct ns */
    MUSTER_FIELD_DRIFT,   /* a share with a sign, such as -300ppm; in the struct ppm */
    MUSTER_FIELD_WORD,    /* one of `words`; in the struct `least` stands for the first */
    MUSTER_FIELD_MAPPING, /* `fields`, in the struct that this member is */
    MUSTER_FIELD_IDLE,    /* accepted, without effect */
    /* Read by code of their own. */
    MUSTER_FIELD_TEXT,
    MUSTER_FIELD_SCALAR, /* a text, a number, true or false */
    MUSTER_FIELD_ANY,
    MUSTER_FIELD_RANGE, /* of times: 2ms or 1ms..5ms */
    MUSTER_FIELD_WHO,   /* members of a simulated cluster */
};

/* How many values a key has. */
enum muster_field_form {
    MUSTER_FIELD_ONE,
    MUSTER_FIELD_LIST,          /* [a, b] */
    MUSTER_FIELD_BY_NAME,       /* {x: a, y: b} */
    MUSTER_FIELD_LISTS_BY_NAME, /* {x: [a, b], y: [c]} */
};

/* A key that takes values of several types has a row for each of them. */
struct muster_field {
    const char *key;
    enum muster_field_type type;
    const char *help; /* one line; begins small, ends without a full stop */
    enum muster_field_form form;
    bool required;
    bool late;             /* its limits hold for the whole config, not for what a file says */
    bool by_code;          /* it has a member, and code of its own reads and writes it */
    uint32_t at, size;     /* of the member; size 0: code of its own reads and writes it */
    uint64_t usual;        /* the default, in the unit of the struct (muster_fields_default) … */
    const char *otherwise; /* … as people read it, where it is no plain value */
    uint64_t least, most;  /* of the value, in the unit of the struct; of a list, how many */
    const char *const *words;
    const struct muster_field *fields;
    const char *example; /* of a mapping: {timeout: 30s} */
    const char *pattern; /* regular expressions: of a text, … */
    const char *names;   /* … and of the names in {x: a, y: b} */
};

/* A row: FIELD("lease_ttl", TIME, "help", INTO(muster_config, lease_ttl), .usual = …). */
#define FIELD(key_, type_, ...)                                                                    \
    {                                                                                              \
        .key = (key_), .type = MUSTER_FIELD_##type_, .help = __VA_ARGS__                           \
    }
/* The member that takes the value. */
#define INTO(tag, member)                                                                          \
    .at = offsetof(struct tag, member), .size = sizeof(((struct tag *)0)->member)
/* For a mapping whose fields are members of the same struct. */
#define WITHIN(tag) .at = 0, .size = sizeof(struct tag)

/* The value of a member with a size; in the unit of the struct, a boolean as 0 or 1. */
uint64_t muster_field_get(const struct muster_field *f, const void *from);
void muster_field_set(const struct muster_field *f, void *to, uint64_t value);

/* The greatest value: `most`, or what the type or the member can hold. */
uint64_t muster_field_most(const struct muster_field *f);

/* Set every member to its `usual`, those of mappings, too. */
void muster_fields_default(const struct muster_field *fields, void *to);

#ifdef __cplusplus
}
#endif

#endif
