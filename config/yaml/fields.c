/* SPDX-License-Identifier: Apache-2.0 */
/* Mappings by tables of their keys: see fields.h. */
#include "config/yaml/fields.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define KEYS_MAX 160 /* of one mapping */
#define DAY      (86400 * MUSTER_SECOND)

/* ---- keys ---- */

const struct muster_field *muster_field_find(const struct muster_field_tables *tables,
                                             const char *key)
{
    for (const struct muster_field *const *table = tables->at; *table; table++) {
        for (const struct muster_field *f = *table; f->key; f++) {
            if (strcmp(f->key, key) == 0)
                return f;
        }
    }
    return NULL;
}

/* Every key once: one that takes values of several types has several rows. */
static const char *const *list_keys(const struct muster_field_tables *tables,
                                    const char *room[KEYS_MAX])
{
    size_t n = 0;
    for (const struct muster_field *const *table = tables->at; *table; table++) {
        for (const struct muster_field *f = *table; f->key; f++) {
            assert(n + 1 < KEYS_MAX);
            if (n == 0 || strcmp(room[n - 1], f->key) != 0)
                room[n++] = f->key;
        }
    }
    room[n] = NULL;
    return room;
}

const char *muster_field_suggest(const struct muster_field_tables *tables, const char *key)
{
    const char *keys[KEYS_MAX];
    return muster_suggest(key, list_keys(tables, keys));
}

void muster_fields_check(const struct muster_field_tables *tables, const struct muster_doc *mapping,
                         struct muster_diagnostics *d)
{
    const char *keys[KEYS_MAX];
    muster_doc_keys(mapping, list_keys(tables, keys), d);
}

/* ---- reading ---- */

const struct muster_doc *muster_field_value(const struct muster_doc *mapping, const char *key)
{
    const struct muster_doc *node = muster_doc_get(mapping, key);
    return node && !muster_doc_is_null(node) ? node : NULL;
}

const struct muster_doc *muster_field_part(const struct muster_field *fields,
                                           const struct muster_doc *mapping, const char *key,
                                           struct muster_diagnostics *d)
{
    const struct muster_field *f = fields;
    const struct muster_doc *node = muster_field_value(mapping, key);
    char what[128];
    while (strcmp(f->key, key) != 0 ||
           (f->type != MUSTER_FIELD_MAPPING && f->form == MUSTER_FIELD_ONE)) {
        f++;
        assert(f->key); /* only keys that stand in the table are asked for */
    }
    bool list = f->form == MUSTER_FIELD_LIST;
    snprintf(what, sizeof what, "a %s %s%s%s", list ? "list" : "mapping",
             f->example ? "such as " : "under '", f->example ? f->example : key,
             f->example ? "" : "'");
    if (!node ||
        muster_doc_expect(node, list ? MUSTER_NODE_SEQUENCE : MUSTER_NODE_MAPPING, what, d) != 0)
        return NULL;
    if (f->form == MUSTER_FIELD_ONE && f->fields)
        muster_fields_check(&(struct muster_field_tables){{f->fields}}, node, d);
    return node;
}

/* One value, in the unit of the struct. Returns 0, or MUSTER_E_INVALID after a complaint. */
static int read_value(const struct muster_field *f, const struct muster_doc *node, uint64_t *value,
                      struct muster_diagnostics *d)
{
    const uint64_t least = f->late ? 0 : f->least, most = muster_field_most(f);
    uint32_t number = 0;
    int64_t step = 0;
    int32_t drift = 0;
    bool flag = false;
    int error = MUSTER_E_INVALID;
    switch (f->type) {
    case MUSTER_FIELD_BOOLEAN:
        error = muster_doc_boolean(node, &flag, d);
        *value = flag;
        break;
    case MUSTER_FIELD_NUMBER:
        return muster_doc_integer(node, least, most, value, d);
    case MUSTER_FIELD_TIME:
    case MUSTER_FIELD_SECONDS:
        return muster_doc_duration(node, least, most, f->type == MUSTER_FIELD_SECONDS, value, d);
    case MUSTER_FIELD_DAYS:
        error = muster_doc_integer(node, least / DAY, most / DAY, value, d);
        *value *= DAY;
        break;
    case MUSTER_FIELD_SHARE:
        error = muster_doc_ppm(node, (uint32_t)least, (uint32_t)most, &number, d);
        *value = number;
        break;
    case MUSTER_FIELD_STEP:
        error = muster_doc_signed_duration(node, &step, d);
        *value = (uint64_t)step;
        break;
    case MUSTER_FIELD_DRIFT:
        error = muster_doc_signed_ppm(node, &drift, d);
        *value = (uint32_t)drift;
        break;
    case MUSTER_FIELD_WORD:
        error = muster_doc_word(node, f->words, &number, d);
        *value = least + number;
        break;
    case MUSTER_FIELD_MAPPING:
    case MUSTER_FIELD_IDLE:
    case MUSTER_FIELD_TEXT:
    case MUSTER_FIELD_SCALAR:
    case MUSTER_FIELD_ANY:
    case MUSTER_FIELD_RANGE:
    case MUSTER_FIELD_WHO:
        assert(false); /* it is no plain value */
        break;
    }
    return error;
}

void muster_fields_load(const struct muster_field *fields, const struct muster_doc *mapping,
                        void *to, struct muster_diagnostics *d)
{
    for (const struct muster_field *f = fields; f->key; f++) {
        const struct muster_doc *node = muster_doc_get(mapping, f->key);
        uint64_t value = 0;
        if (node && muster_doc_is_null(node)) {
            if (!*node->text)
                muster_complain(d, MUSTER_SEVERITY_WARNING, node->key_mark,
                                "'%s' has no value: its default holds", f->key);
            node = NULL;
        }
        if (!node && f->required)
            muster_refuse(d, mapping->mark, "'%s' is missing: %s%s%s%s%s", f->key, f->help,
                          f->example ? ", such as " : "", f->example ? f->key : "",
                          f->example ? ": " : "", f->example ? f->example : "");
        if (node && f->type == MUSTER_FIELD_IDLE)
            muster_note_once(d, node->key_mark, "'%s' has no effect here", f->key);
        if (!node || f->size == 0 || f->by_code)
            continue;
        if (f->type != MUSTER_FIELD_MAPPING) {
            if (read_value(f, node, &value, d) == 0)
                muster_field_set(f, to, value);
        } else if ((node = muster_field_part(fields, mapping, f->key, d))) {
            muster_fields_load(f->fields, node, (uint8_t *)to + f->at, d);
        }
    }
}

bool muster_fields_read(const struct muster_field *fields, const struct muster_doc *node,
                        const char *what, void *to, struct muster_diagnostics *d)
{
    if (muster_doc_expect(node, MUSTER_NODE_MAPPING, what, d) != 0)
        return false;
    muster_fields_check(&(struct muster_field_tables){{fields}}, node, d);
    muster_fields_load(fields, node, to, d);
    return true;
}

/* ---- writing ---- */

void muster_field_write_key(struct muster_text *t, const char *key)
{
    bool first = muster_text_is_cut(t) || t->length == 0 || t->at[t->length - 1] == '{';
    muster_text_add(t, first ? "" : ", ");
    muster_text_add(t, key);
    muster_text_add(t, ": ");
}

static void write_value(const struct muster_field *f, uint64_t value, struct muster_text *t)
{
    if (f->type == MUSTER_FIELD_BOOLEAN) {
        muster_text_add(t, value ? "true" : "false");
    } else if (f->type == MUSTER_FIELD_WORD) {
        muster_text_add(t, f->words[value - f->least]);
    } else {
        bool time = f->type == MUSTER_FIELD_TIME || f->type == MUSTER_FIELD_SECONDS;
        muster_text_add_u64(t, f->type == MUSTER_FIELD_DAYS ? value / DAY : value);
        muster_text_add(t, time ? "ns" : f->type == MUSTER_FIELD_SHARE ? "ppm" : "");
    }
}

void muster_fields_write(const struct muster_field *fields, const void *from, struct muster_text *t)
{
    for (const struct muster_field *f = fields; f->key; f++) {
        if (f->size == 0 || f->by_code)
            continue;
        if (f->type == MUSTER_FIELD_MAPPING) {
            muster_field_write_key(t, f->key);
            muster_text_add(t, "{");
            muster_fields_write(f->fields, (const uint8_t *)from + f->at, t);
            muster_text_add(t, "}");
        } else if (muster_field_get(f, from) >= f->least) {
            muster_field_write_key(t, f->key);
            write_value(f, muster_field_get(f, from), t);
        }
    }
}
