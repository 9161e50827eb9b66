/* SPDX-License-Identifier: Apache-2.0 */
/* The keys `redis`, `services` and `logging` of the AstraGuard package's files. */
#include "config/node/legacy_keys.h"

static const struct {
    const char *mapping, *key, *instead;
} replaced[] = {
    {"logging", "level", "musterd has log: {level: debug}, info, warning or error"},
    {"logging", "file", "musterd has log: {file: PATH}"},
    {"logging", "format", "musterd writes one line of JSON for each event"},
    {"services", "health_check_url", "musterd reads a file: health: {file: PATH}"},
    {"services", "alert_webhook", "call it from a program under 'actions'"},
    {"services", "monitoring_endpoint", "musterd sends nothing; your monitoring asks it"},
};

void muster_legacy_keys_explain(const struct muster_doc *config, struct muster_diagnostics *d)
{
    const struct muster_doc *redis = muster_doc_get(config, "redis");
    if (redis && !muster_doc_is_null(redis))
        muster_note_once(d, redis->key_mark, "%s",
                         muster_doc_get(config, "store")
                             ? "'redis' has no effect beside 'store'"
                             : "musterd reads 'redis' as 'store', in which 'db' is called "
                               "'database'");
    for (size_t i = 0; i < sizeof replaced / sizeof *replaced; i++) {
        const struct muster_doc *node =
            muster_doc_get(muster_doc_get(config, replaced[i].mapping), replaced[i].key);
        if (node)
            muster_note_once(d, node->key_mark, "in place of '%s.%s': %s", replaced[i].mapping,
                             replaced[i].key, replaced[i].instead);
    }
}
