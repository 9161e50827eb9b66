/* SPDX-License-Identifier: Apache-2.0 */
/* `muster schema` prints the keys of scenarios or configs, as a JSON Schema or as a page. */
#include "tools/muster/schema.h"

#include "config/node/daemon_fields.h"
#include "config/node/enhanced_fields.h"
#include "config/node/node_config.h"
#include "core/base/config_fields.h"
#include "tools/muster/cli/options.h"

#include <string.h>

const struct muster_schema_part *muster_schema_config_parts(void)
{
    static struct muster_node_config c;
    static const struct muster_schema_part parts[] = {
        {"Every member", muster_config_fields, &c.core},
        {"Your program where the leader is", muster_duty_fields, &c.core},
        {"The enhanced orchestrator", muster_enhanced_fields, &c.enhanced},
        {"How actions are tried again", muster_attempt_fields, &c.enhanced.intents},
        {"Several files", muster_include_fields, NULL},
        {"musterd alone", muster_daemon_fields, NULL},
        {NULL, NULL, NULL},
    };
    muster_config_defaults(&c.core);
    muster_enhanced_config_defaults(&c.enhanced, &c.core.recovery);
    return parts;
}

const void *muster_schema_within(const struct muster_field *f, const void *defaults)
{
    bool has = defaults && f->size > 0 && f->form == MUSTER_FIELD_ONE;
    return has ? (const uint8_t *)defaults + f->at : NULL;
}

const char *muster_schema_default(const struct muster_field *f, const void *defaults,
                                  char room[MUSTER_SCHEMA_TEXT_MAX])
{
    struct muster_text t = muster_text_in(room, MUSTER_SCHEMA_TEXT_MAX);
    if (f->otherwise || f->size == 0 || f->form != MUSTER_FIELD_ONE ||
        f->type == MUSTER_FIELD_MAPPING) {
        muster_text_add(&t, f->otherwise ? f->otherwise : "");
        return room;
    }
    uint64_t value = defaults ? muster_field_get(f, defaults) : f->usual;
    if (f->type == MUSTER_FIELD_BOOLEAN)
        muster_text_add(&t, value ? "true" : "false");
    else if (f->type == MUSTER_FIELD_SHARE || f->type == MUSTER_FIELD_DRIFT)
        muster_text_add_share(&t, value);
    else if (f->type == MUSTER_FIELD_NUMBER)
        muster_text_add_u64(&t, value);
    else if (f->type == MUSTER_FIELD_DAYS)
        muster_text_add_u64(&t, value / (86400 * MUSTER_SECOND));
    else if (f->type != MUSTER_FIELD_WORD)
        muster_text_add_duration(&t, value);
    else if (value >= f->least) {
        muster_text_add(&t, "`");
        muster_text_add(&t, f->words[value - f->least]);
        muster_text_add(&t, "`");
    }
    return room;
}

static const struct muster_option options[] = {
    {"--markdown", NULL, "print the reference page instead of the JSON Schema",
     .type = MUSTER_OPTION_FLAG},
    {NULL, NULL, NULL},
};

static int run(struct muster_options *o, const struct muster_registry *)
{
    static const char *const kinds[] = {"scenario", "config", NULL};
    bool page = false;
    if (muster_options_read(o, &page, NULL) != 0)
        return MUSTER_EXIT_USAGE;
    if (o->operand_count != 1)
        return muster_options_usage(o, "expected 'scenario' or 'config'");
    const char *kind = o->operand;
    for (int i = 0; kinds[i]; i++) {
        if (strcmp(kind, kinds[i]) == 0) {
            (page ? muster_schema_page : muster_schema_json)((enum muster_schema_kind)i, stdout);
            return 0;
        }
    }
    const char *near = muster_suggest(kind, kinds);
    return muster_options_usage(o, "no schema for '%s'%s%s%s", kind,
                                near ? ", did you mean '" : "; expected 'scenario' or 'config'",
                                near ? near : "", near ? "'?" : "");
}

const struct muster_command muster_command_schema = {
    .name = "schema",
    .operands = "scenario|config",
    .summary = "print the keys of scenarios or configs, as a JSON Schema or as a page",
    .options = options,
    .run = run,
};
