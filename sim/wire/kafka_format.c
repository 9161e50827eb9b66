/* SPDX-License-Identifier: Apache-2.0 */
/* Kafka's protocol: see message_format.h. A call is named after its API, as in "OffsetCommit", and
 * "Produce" also after its first topic, up to the version that has only its id. */
#include "sim/wire/message_format.h"

enum { PRODUCE = 0, METADATA = 3, OFFSET_COMMIT = 8, SASL_HANDSHAKE = 17, API_VERSIONS = 18 };
enum { TXN_OFFSET_COMMIT = 28, SHARE_ACKNOWLEDGE = 79 };
enum { HAS_TRANSACTION = 3, IS_FLEXIBLE = 9, HAS_TOPIC_IDS = 13 }; /* versions of Produce */
enum { HEAD = 14, VERSION_MAX = 40, SIZE_MAX_BYTES = 1 << 30, NO_STRING = 0xffff };

/* Offsets are not decoded, so a commit stands for all that the client has fetched. */
#define ANY_DELIVERY 1

/* clang-format off */
static const char *const apis[] = {
    "Produce", "Fetch", "ListOffsets", "Metadata",
    [OFFSET_COMMIT] = "OffsetCommit", "OffsetFetch", "FindCoordinator", "JoinGroup", "Heartbeat",
    "LeaveGroup", "SyncGroup", "DescribeGroups", "ListGroups", "SaslHandshake", "ApiVersions",
    "CreateTopics", "DeleteTopics", "DeleteRecords", "InitProducerId", "OffsetForLeaderEpoch",
    "AddPartitionsToTxn", "AddOffsetsToTxn", "EndTxn", "WriteTxnMarkers", "TxnOffsetCommit",
    [32] = "DescribeConfigs", "AlterConfigs",
    [36] = "SaslAuthenticate", "CreatePartitions",
    [42] = "DeleteGroups",
    [44] = "IncrementalAlterConfigs",
    [52] = "Vote", "BeginQuorumEpoch", "EndQuorumEpoch", "DescribeQuorum", "AlterPartition",
    [60] = "DescribeCluster",
    [62] = "BrokerRegistration", "BrokerHeartbeat",
    [68] = "ConsumerGroupHeartbeat",
    [71] = "GetTelemetrySubscriptions", "PushTelemetry",
    [76] = "ShareGroupHeartbeat",
    [78] = "ShareFetch", "ShareAcknowledge"};
/* clang-format on */

static uint64_t size_of(struct muster_bytes start)
{
    if (start.size < 4)
        return 0;
    const uint64_t size = call_take_big(&start, 4);
    return size > SIZE_MAX_BYTES ? MESSAGE_MALFORMED : 4 + size;
}

static uint64_t take_varint(struct muster_bytes *rest)
{
    uint64_t value = 0, byte = 0x80;
    for (unsigned shift = 0; shift < 32 && byte >= 0x80; shift += 7) {
        byte = call_take_big(rest, 1);
        value |= (byte & 0x7f) << shift;
    }
    return value;
}

/* Empty if it is null or cut off. */
static struct muster_bytes take_string(struct muster_bytes *rest, bool is_compact)
{
    const uint64_t count = is_compact ? take_varint(rest) : call_take_big(rest, 2);
    const uint64_t size = is_compact ? count - (count > 0) : count == NO_STRING ? 0 : count;
    const struct muster_bytes text = call_take(rest, size);
    return text.size == size ? text : call_take(rest, 0);
}

struct request {
    uint64_t api, version;
    uint32_t key;
    struct muster_bytes client;
};

static uint32_t take_key(struct muster_bytes *rest)
{
    return (uint32_t)call_take_big(rest, 4) | UINT32_C(1) << 31;
}

static struct request take_request(struct muster_bytes *rest)
{
    call_take(rest, 4);
    struct request r = {call_take_big(rest, 2)};
    r.version = call_take_big(rest, 2);
    r.key = take_key(rest);
    r.client = take_string(rest, false);
    return r;
}

/* The protocol has no greeting, so the first request must be plausible in every field. */
static bool opens(struct muster_bytes data)
{
    const uint64_t size = size_of(data);
    if (data.size < HEAD || size != data.size)
        return false;
    const struct request r = take_request(&data);
    for (size_t i = 0; i < r.client.size; i++)
        if (r.client.at[i] < ' ' || r.client.at[i] > '~')
            return false;
    const bool is_usual = r.api == API_VERSIONS || r.api == METADATA || r.api == SASL_HANDSHAKE;
    return r.api < sizeof apis / sizeof *apis && apis[r.api] && r.version <= VERSION_MAX &&
           (r.client.size >= (is_usual ? 1 : 4) || (r.api == API_VERSIONS && size == HEAD));
}

static void read_produce(struct message *m, struct muster_text *name, uint64_t version,
                         struct muster_bytes rest)
{
    const bool is_compact = version >= IS_FLEXIBLE;
    if (is_compact && take_varint(&rest) != 0) /* no request has tagged fields in its header */
        return;
    if (version >= HAS_TRANSACTION)
        (void)take_string(&rest, is_compact);
    if (call_take_big(&rest, 2) == 0) /* acks */
        m->reply_key = 0;
    call_take(&rest, 4); /* the timeout */
    const uint64_t topics = is_compact ? take_varint(&rest) : call_take_big(&rest, 4);
    if (topics > is_compact && version < HAS_TOPIC_IDS)
        call_add_subject(name, take_string(&rest, is_compact));
}

static void read_client(struct message *m, struct muster_bytes start, struct message_session *)
{
    const struct request r = take_request(&start);
    const char *api = r.api < sizeof apis / sizeof *apis ? apis[r.api] : NULL;
    struct muster_text name = message_call(m, api ? api : "Kafka request");
    m->reply_key = api ? r.key : 0; /* old clients send SASL's tokens without a header */
    if (r.api == PRODUCE)
        read_produce(m, &name, r.version, start);
    if (r.api == OFFSET_COMMIT || r.api == TXN_OFFSET_COMMIT || r.api == SHARE_ACKNOWLEDGE) {
        m->role = MESSAGE_ACKNOWLEDGMENT;
        m->delivery_key = ANY_DELIVERY;
    }
}

/* A response does not say its API. If it has an item, it is that of a Fetch. */
static void read_server(struct message *m, struct muster_bytes start)
{
    call_take(&start, 4);
    *m = (struct message){MESSAGE_DELIVERY, .reply_key = take_key(&start),
                          .delivery_key = ANY_DELIVERY};
}

const struct message_format kafka_format = {opens, size_of, read_client, read_server, true};
