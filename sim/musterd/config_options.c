/* SPDX-License-Identifier: Apache-2.0 */
/* Lists, samples and writes the options of a member's config: see config_options.h. */
#include "sim/musterd/config_options.h"

#include "config/node/enhanced_fields.h"
#include "core/base/config_fields.h"

#include <stdio.h>
#include <string.h>

/* The weights with which a key gets a value, a rare value, or none. */
#define USUAL      6
#define RARE       1
#define UNSET      9
#define NO_MAPPING 4 /* in place of UNSET, so that the keys inside get their turn */

#define NO_PARENT MUSTERD_KEYS_MAX

/* ---- listing ---- */

static struct musterd_sample sample_of(const char *path, const struct muster_field *f)
{
    const struct musterd_sample *row = musterd_samples;
    while (row->path && strcmp(row->path, path) != 0)
        row++;
    struct musterd_sample s = *row;
    s.always |= f->required;
    if (s.values[0] || s.left_out)
        return s;
    if (f->type == MUSTER_FIELD_MAPPING) {
        s.values[0] = "{}";
    } else if (f->type == MUSTER_FIELD_BOOLEAN && f->form == MUSTER_FIELD_ONE) {
        s.values[0] = "true";
        s.values[1] = "false";
    }
    for (uint32_t i = 0; f->type == MUSTER_FIELD_WORD && f->words[i]; i++) {
        assert(i < MUSTERD_VALUES_MAX);
        s.values[i] = f->words[i];
    }
    return s;
}

static void list_keys(struct musterd_options *o, const struct muster_field *table, uint32_t parent)
{
    for (const struct muster_field *f = table; f->key; f++) {
        if (f->type == MUSTER_FIELD_IDLE)
            continue;
        assert(o->count < MUSTERD_KEYS_MAX);
        const uint32_t index = o->count++;
        struct musterd_key *k = &o->key[index];
        *k = (struct musterd_key){.field = f, .parent = parent};
        struct muster_text path = muster_text_in(k->path, sizeof k->path);
        muster_text_add(&path, parent == NO_PARENT ? "" : o->key[parent].path);
        muster_text_add(&path, f->key);
        muster_text_add(&path, f->type == MUSTER_FIELD_MAPPING ? "." : "");
        assert(!muster_text_is_cut(&path));
        k->sample = sample_of(k->path, f);
        k->is_enhanced = table == muster_enhanced_fields && strcmp(f->key, "orchestrator") != 0;
        while (k->value_count < MUSTERD_VALUES_MAX && k->sample.values[k->value_count])
            k->value_count++;
        if (f->type == MUSTER_FIELD_MAPPING)
            list_keys(o, f->fields, index);
    }
}

void musterd_options_init(struct musterd_options *o)
{
    o->count = 0;
    list_keys(o, muster_config_fields, NO_PARENT);
    list_keys(o, muster_duty_fields, NO_PARENT);
    list_keys(o, muster_enhanced_fields, NO_PARENT);
    list_keys(o, muster_attempt_fields, NO_PARENT);
}

uint32_t musterd_options_find(const struct musterd_options *o, const char *option)
{
    const size_t size = strcspn(option, "=");
    uint32_t i = 0;
    assert(size < sizeof o->key[0].path);
    while (i < o->count && (strncmp(o->key[i].path, option, size) != 0 || o->key[i].path[size]))
        i++;
    assert(i < o->count);
    return i;
}

bool musterd_options_meet(const struct musterd_options *o, const char *condition)
{
    if (condition[0] == '!')
        return !musterd_options_meet(o, condition + 1);
    const struct musterd_key *k = &o->key[musterd_options_find(o, condition)];
    const char *value = strchr(condition, '=');
    return k->chosen > 0 && (!value || strcmp(value + 1, k->sample.values[k->chosen - 1]) == 0);
}

/* ---- sampling ---- */

static bool is_rare(const struct musterd_sample *s, const char *value)
{
    struct muster_bytes rest = muster_text_bytes(s->rare ? s->rare : "");
    while (rest.size > 0)
        if (muster_text_equal(muster_text_token(&rest), value))
            return true;
    return s->rare && strcmp(s->rare, value) == 0;
}

static uint32_t draw_value(const struct musterd_key *k, struct muster_random *r)
{
    const uint64_t unset = k->field->type == MUSTER_FIELD_MAPPING ? NO_MAPPING : UNSET;
    uint64_t total = k->sample.always ? 0 : unset;
    uint32_t chosen = 0;
    for (uint32_t i = 0; i < k->value_count; i++)
        if (draw_replaces(r, is_rare(&k->sample, k->sample.values[i]) ? RARE : USUAL, &total))
            chosen = i + 1;
    return chosen;
}

/* Drop the options whose conditions are not met. True if there were any. */
static bool drop_unmet(struct musterd_options *o)
{
    const bool is_enhanced = musterd_options_meet(o, "orchestrator=enhanced");
    bool has_dropped = false;
    for (struct musterd_key *k = o->key; k < o->key + o->count; k++)
        if ((k->is_enhanced && !is_enhanced) ||
            (k->parent != NO_PARENT && o->key[k->parent].chosen == 0))
            k->chosen = 0;
    for (const struct musterd_option_rule *rule = musterd_option_rules; rule->option; rule++) {
        if (!musterd_options_meet(o, rule->option) || musterd_options_meet(o, rule->needs))
            continue;
        o->key[musterd_options_find(o, rule->option)].chosen = 0;
        has_dropped = true;
    }
    return has_dropped;
}

void musterd_options_draw(struct musterd_options *o, uint32_t members, struct muster_random *r)
{
    for (struct musterd_key *k = o->key; k < o->key + o->count; k++)
        k->chosen = members >= k->sample.members ? draw_value(k, r) : 0;
    if (members > 1 && musterd_options_meet(o, "coordinator.type=local")) /* it knows no others */
        o->key[musterd_options_find(o, "coordinator.type")].chosen = 0;
    while (drop_unmet(o))
        continue;
}

/* ---- writing ---- */

static void write_value(const char *value, const struct muster_plan_frame *f,
                        struct plan_line *line)
{
    const size_t before = strcspn(value, "*");
    plan_append(line, "%.*s", (int)before, value);
    if (!value[before])
        return;
    for (uint32_t i = 1; i < f->members; i++)
        plan_append(line, "%s%s", i > 1 ? ", " : "", f->names[i]);
    plan_append(line, "%s", value + before + 1);
}

static void write_mapping(const struct musterd_options *o, uint32_t parent,
                          const struct muster_plan_frame *f, struct plan_line *line);

/* Write a list of mappings, or mappings by name. */
static void write_entries(const struct musterd_options *o, uint32_t index,
                          const struct muster_plan_frame *f, struct plan_line *line)
{
    const struct musterd_sample *s = &o->key[index].sample;
    const bool is_list = o->key[index].field->form == MUSTER_FIELD_LIST;
    assert(is_list || s->names[0]);
    plan_append(line, is_list ? "[" : "{");
    for (uint32_t i = 0; i < (s->names[1] ? 2 : 1); i++) {
        if (!is_list)
            plan_append(line, "%s%s: ", i > 0 ? ", " : "", s->names[i]);
        write_mapping(o, index, f, line);
    }
    plan_append(line, "%s%s%s", s->beside ? ", " : "", s->beside ? s->beside : "",
                is_list ? "]" : "}");
}

static void write_mapping(const struct musterd_options *o, uint32_t parent,
                          const struct muster_plan_frame *f, struct plan_line *line)
{
    const char *before = "";
    plan_append(line, "{");
    for (uint32_t i = 0; i < o->count; i++) {
        const struct musterd_key *k = &o->key[i];
        const bool is_of_one_member = strcmp(k->path, "witness") == 0;
        if (k->parent != parent || k->chosen == 0 || is_of_one_member)
            continue;
        plan_append(line, "%s%s: ", before, k->field->key);
        before = ", ";
        if (k->field->type != MUSTER_FIELD_MAPPING)
            write_value(k->sample.values[k->chosen - 1], f, line);
        else if (k->field->form == MUSTER_FIELD_ONE)
            write_mapping(o, i, f, line);
        else
            write_entries(o, i, f, line);
    }
    plan_append(line, "}");
}

void musterd_options_write(const struct musterd_options *o, const struct muster_plan_frame *f,
                           struct plan_line *line)
{
    plan_append(line, "cluster: {process: muster, nodes: %u, config: ", (unsigned)f->members);
    write_mapping(o, NO_PARENT, f, line);
    if (musterd_options_meet(o, "witness"))
        plan_append(line, ", configs: {witness: {witness: true, nodes: [%s]}}", f->names[1]);
    plan_append(line, "}\n");
}
