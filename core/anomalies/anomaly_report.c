/* SPDX-License-Identifier: Apache-2.0 */
/* Parses the report of an anomaly: see anomaly_report.h. */
#include "core/anomalies/anomaly_report.h"

#include "core/base/json.h"
#include "core/base/text.h"

static uint32_t number_of(struct muster_bytes text, uint64_t most)
{
    uint64_t value;
    bool good = muster_text_parse_u64(text, &value) == 0 && value <= most;
    return good ? (uint32_t)value : MUSTER_NOT_REPORTED;
}

/* A type is written into records and the history, so it must not be able to forge a line there. */
bool muster_anomaly_is_type(struct muster_bytes text)
{
    for (size_t i = 0; i < text.size; i++) {
        if (text.at[i] <= ' ' || text.at[i] > '~' || text.at[i] == '"' || text.at[i] == '\\')
            return false;
    }
    return text.size > 0 && text.size <= MUSTER_NAME_MAX;
}

/* Metadata is handed to other programs, so it must be one JSON object without control
 * characters. */
bool muster_anomaly_is_metadata(struct muster_bytes text)
{
    struct muster_json json;
    struct muster_json_member member;
    int error = text.size > MUSTER_METADATA_MAX ? MUSTER_E_NOSPACE : muster_json_open(&json, text);
    while (error == 0)
        error = muster_json_next(&json, &member);
    for (size_t i = 0; i < text.size; i++) {
        if (text.at[i] < ' ' || text.at[i] == 0x7f)
            return false;
    }
    return error == MUSTER_E_NOTFOUND;
}

struct muster_anomaly_report muster_anomaly_parse(struct muster_bytes text)
{
    const uint8_t *end = text.at + text.size;
    struct muster_anomaly_report r = {.type = muster_text_bytes(MUSTER_ANOMALY_UNKNOWN),
                                      .severity_ppm = MUSTER_NOT_REPORTED,
                                      .confidence_ppm = MUSTER_NOT_REPORTED,
                                      .recurrence = MUSTER_NOT_REPORTED};
    for (;;) {
        struct muster_bytes value = muster_text_token(&text), key;
        if (value.size == 0)
            return r;
        if (!muster_text_split(&value, '=', &key))
            continue;
        if (muster_text_equal(key, "metadata")) {
            r.metadata = (struct muster_bytes){value.at, (size_t)(end - value.at)};
            return r;
        }
        if (muster_text_equal(key, "type") && muster_anomaly_is_type(value))
            r.type = value;
        else if (muster_text_equal(key, "severity_ppm"))
            r.severity_ppm = number_of(value, MUSTER_PPM);
        else if (muster_text_equal(key, "confidence_ppm"))
            r.confidence_ppm = number_of(value, MUSTER_PPM);
        else if (muster_text_equal(key, "recurrence"))
            r.recurrence = number_of(value, UINT32_MAX - 1);
        else if (muster_text_equal(key, "stands"))
            r.stands = muster_text_equal(value, "yes");
    }
}
