/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of musterd's file beside those of a member's config; live/daemon_config.c reads them. */
#include "config/node/daemon_fields.h"

#include "core/config.h"

const char *const muster_log_levels[] = {"debug", "info", "warning", "error", NULL};

const struct muster_field muster_tls_fields[] = {
    FIELD("ca_file", TEXT, "the CAs that may have signed the server's certificate, in PEM",
          .otherwise = "those of the system"),
    FIELD("cert_file", TEXT,
          "this member's certificate and its chain, for a server that wants one"),
    FIELD("key_file", TEXT, "its private key, without a passphrase"),
    FIELD("server_name", TEXT, "the name that the server's certificate must have",
          .otherwise = "the host that is connected to"),
    {0},
};

static const struct muster_field sentinel_fields[] = {
    FIELD("master", TEXT, "the name of the primary there", .required = true),
    FIELD("addresses", TEXT, "`sentinel-1:26379`", .form = MUSTER_FIELD_LIST, .required = true,
          .least = 1, .most = 8),
    FIELD("user", SCALAR, "of the Sentinels"),
    FIELD("password", SCALAR, "of the Sentinels"),
    FIELD("password_file", TEXT, "has that password instead"),
    FIELD("tls", BOOLEAN, "to the Sentinels", .otherwise = "as to Redis"),
    FIELD("tls", MAPPING, "the same, with files of their own", .fields = muster_tls_fields,
          .example = "{ca_file: ca.pem}"),
    {0},
};

const struct muster_field muster_redis_fields[] = {
    FIELD("host", TEXT, "where Redis is: this, `path`, `addresses` or `sentinel`"),
    FIELD("port", NUMBER, "of the host", .least = 1, .most = UINT16_MAX, .otherwise = "6379"),
    FIELD("path", TEXT, "of a Unix socket"),
    FIELD("addresses", TEXT, "one of them is the primary: `redis-1:6379`",
          .form = MUSTER_FIELD_LIST, .least = 1, .most = 8),
    FIELD("sentinel", MAPPING, "Sentinels that say where the primary is", .fields = sentinel_fields,
          .example = "{master: mymaster, addresses: [sentinel-1]}"),
    FIELD("user", SCALAR, "of Redis; needs a password"),
    FIELD("password", SCALAR, "of Redis"),
    FIELD("password_file", TEXT, "has the password instead; it is read for each new connection"),
    FIELD("tls", BOOLEAN, "encrypt, and verify the server by the CAs of the system",
          .otherwise = "`false`"),
    FIELD("tls", MAPPING, "the same, with files of your own", .fields = muster_tls_fields,
          .example = "{ca_file: ca.pem}"),
    FIELD("database", NUMBER, "of Redis", .most = UINT16_MAX, .otherwise = "0"),
    {0},
};

static const struct muster_field health_fields[] = {
    FIELD("file", TEXT, "the health state, as JSON", .required = true),
    {0},
};

static const struct muster_field log_fields[] = {
    FIELD("level", WORD, "less severe lines are left out", .words = muster_log_levels,
          .otherwise = "`info`"),
    FIELD("file", TEXT, "lines are appended to it; SIGUSR1 opens it again",
          .otherwise = "standard output"),
    {0},
};

static const struct muster_field api_fields[] = {
    FIELD("enabled", BOOLEAN, "false: no socket and no port", .otherwise = "true"),
    FIELD("socket", TEXT, "path of the Unix socket", .otherwise = "`api.sock` in the state folder"),
    FIELD("listen", TEXT, "an address and a port as well: `127.0.0.1:8008`", .otherwise = "none"),
    FIELD("token_file", TEXT, "has the token for that port; needed unless it is on loopback"),
    FIELD("request_timeout", TIME, "to send a request, and to read its answer",
          .least = 100 * MUSTER_MILLISECOND, .most = 3600 * MUSTER_SECOND, .otherwise = "10s"),
    FIELD("idle_timeout", TIME, "of a connection without a request",
          .least = 100 * MUSTER_MILLISECOND, .most = 3600 * MUSTER_SECOND, .otherwise = "90s"),
    {0},
};

static const struct muster_field recording_fields[] = {
    FIELD("path", TEXT, "the newest part; older ones are `PATH.1`, `PATH.2`, …", .required = true),
    FIELD("max_size", TEXT, "of all parts together, in KiB, MiB or GiB",
          .pattern = "^[0-9]+ ?[KMG]iB$", .otherwise = "256MiB"),
    {0},
};

const struct muster_field muster_electorate_fields[] = {
    FIELD("generation", NUMBER, "1 for the first electorate, then 2, …", .required = true,
          .least = 1),
    FIELD("previous", TEXT, "who voted in the one before, while that one counts",
          .form = MUSTER_FIELD_LIST, .least = 1, .most = MUSTER_VOTERS_MAX),
    {0},
};

const struct muster_field muster_daemon_fields[] = {
    FIELD("node", TEXT, "the name of this member", .required = true),
    FIELD("members", TEXT, "the names of all members", .form = MUSTER_FIELD_LIST, .required = true,
          .least = 1, .most = MUSTER_MEMBERS_MAX),
    FIELD("voters", NUMBER, "so many vote: the first of the members", .least = 1,
          .most = MUSTER_VOTERS_MAX, .otherwise = "all, at most 15"),
    FIELD("electorate", MAPPING, "while the voters change", .fields = muster_electorate_fields,
          .example = "{generation: 2, previous: [n1, n2, n3]}"),
    FIELD("state", TEXT, "folder of this member's durable state", .required = true),
    FIELD("store", MAPPING, "where Redis is", .fields = muster_redis_fields,
          .example = "{host: 127.0.0.1, port: 6379}"),
    FIELD("health", MAPPING, "where the health comes from", .fields = health_fields,
          .example = "{file: health.json}"),
    FIELD("actions", SCALAR, "program and arguments of each action; `default`: every other",
          .form = MUSTER_FIELD_LISTS_BY_NAME, .example = "{safe_mode: [/bin/valve, close]}"),
    FIELD("recording", TEXT, "file for a trace of this process", .otherwise = "none"),
    FIELD("recording", MAPPING, "the same, with a size that it keeps to",
          .fields = recording_fields, .example = "{path: n1.jsonl, max_size: 256MiB}"),
    FIELD("log", MAPPING, "what is logged", .fields = log_fields, .example = "{level: info}"),
    FIELD("api", MAPPING, "where the admin API and the metrics are served", .fields = api_fields,
          .example = "{listen: '127.0.0.1:8008'}"),
    {0},
};

/* Before anything else is read: muster_config_include. */
const struct muster_field muster_include_fields[] = {
    FIELD("include", TEXT, "a file that is merged beneath this one"),
    FIELD("include", TEXT, "files that are merged beneath this one, later ones over earlier ones",
          .form = MUSTER_FIELD_LIST),
    {0},
};
