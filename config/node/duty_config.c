/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of the leader's duty: see duty_config.h. */
#include "config/node/duty_config.h"

#include "core/base/config_fields.h"

#include <string.h>

bool muster_config_has_command(const struct muster_doc *mapping, const char *key,
                               struct muster_diagnostics *d)
{
    const struct muster_doc *list = muster_field_value(mapping, key);
    if (!list ||
        muster_doc_expect(list, MUSTER_NODE_SEQUENCE,
                          "a program and its arguments, such as [/bin/app, --serve]", d) != 0)
        return false;
    for (const struct muster_doc *one = list->first; one; one = one->next)
        if (muster_doc_expect(one, MUSTER_NODE_SCALAR, "an argument", d) != 0)
            return false;
    if (list->first && list->first->text[0])
        return true;
    muster_refuse(d, list->mark, "'%s' needs a program, such as [/bin/app, --serve]", key);
    return false;
}

/* The key of the command that a setting is about; that of a command is its own. */
static const char *command_of(const struct muster_field *f)
{
    return strncmp(f->key, "on_change", strlen("on_change")) == 0 ? "on_change" : "while_leading";
}

void muster_duty_config_load(struct muster_config *c, const struct muster_doc *mapping,
                             struct muster_diagnostics *d)
{
    muster_fields_load(muster_duty_fields, mapping, c, d);
    c->duty.has_program = muster_config_has_command(mapping, "while_leading", d);
    c->duty.has_on_change = muster_config_has_command(mapping, "on_change", d);
    for (const struct muster_field *f = muster_duty_fields; f->key; f++) {
        const struct muster_doc *node = muster_field_value(mapping, f->key);
        if (node && !muster_field_value(mapping, command_of(f)))
            muster_complain(d, MUSTER_SEVERITY_WARNING, node->key_mark,
                            "'%s' has no effect without '%s'", f->key, command_of(f));
    }
}

void muster_duty_config_write(const struct muster_config *c, struct muster_text *t)
{
    for (const struct muster_field *f = muster_duty_fields; f->key; f++) {
        const bool is_of_on_change = strcmp(command_of(f), "on_change") == 0;
        if (!(is_of_on_change ? c->duty.has_on_change : c->duty.has_program))
            continue;
        if (f->form == MUSTER_FIELD_LIST) {
            muster_field_write_key(t, f->key);
            muster_text_add(t, "[program]");
        } else {
            muster_fields_write((const struct muster_field[]){*f, {0}}, c, t);
        }
    }
}
