/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of musterd's file beside those of a member's config; config/daemon reads them. */
#include "config/node/daemon_fields.h"

#include "config/node/health_options.h"
#include "core/config.h"

const char *const muster_log_levels[] = {"debug", "info", "warning", "error", NULL};

const struct muster_field muster_tls_fields[] = {
    FIELD("ca_file", TEXT, "the CAs that may have signed the server's certificate, in PEM",
          .otherwise = "those of the system"),
    FIELD("cert_file", TEXT,
          "client certificate and chain, if the server requires one"),
    FIELD("key_file", TEXT, "its private key, without a passphrase"),
    FIELD("server_name", TEXT, "the name that the server's certificate must have",
          .otherwise = "the host that is connected to"),
    {0},
};

static const struct muster_field sentinel_fields[] = {
    FIELD("master", TEXT, "name of the primary in Sentinel", .required = true),
    FIELD("addresses", TEXT, "`sentinel-1:26379`", .form = MUSTER_FIELD_LIST, .required = true,
          .least = 1, .most = 8),
    FIELD("user", SCALAR, "Sentinel user"),
    FIELD("password", SCALAR, "Sentinel password"),
    FIELD("password_file", TEXT, "file containing that password"),
    FIELD("tls", BOOLEAN, "use TLS for the Sentinels", .otherwise = "as to Redis"),
    FIELD("tls", MAPPING, "the same, with separate certificates", .fields = muster_tls_fields,
          .example = "{ca_file: ca.pem}"),
    {0},
};

const struct muster_field muster_redis_fields[] = {
    FIELD("url", TEXT, "`redis://`, `rediss://` or `unix://` URL, with login and database"),
    FIELD("host", TEXT, "Redis host; alternatives are `url`, `path`, `addresses` and `sentinel`"),
    FIELD("port", NUMBER, "TCP port", .least = 1, .most = UINT16_MAX, .otherwise = "6379"),
    FIELD("path", TEXT, "Unix socket path"),
    FIELD("addresses", TEXT, "possible primaries, or Redis Cluster nodes: `redis-1:6379`",
          .form = MUSTER_FIELD_LIST, .least = 1, .most = 8),
    FIELD("sentinel", MAPPING, "Sentinels for discovering the primary", .fields = sentinel_fields,
          .example = "{master: mymaster, addresses: [sentinel-1]}"),
    FIELD("user", SCALAR, "Redis user; needs a password"),
    FIELD("password", SCALAR, "Redis password"),
    FIELD("password_file", TEXT, "file containing the password; read for each new connection"),
    FIELD("tls", BOOLEAN, "use TLS, and verify the server against the system CAs",
          .otherwise = "`false`"),
    FIELD("tls", MAPPING, "the same, with custom certificates: the keys of `store.sentinel.tls`",
          .fields = muster_tls_fields, .example = "{ca_file: ca.pem}"),
    FIELD("database", NUMBER, "Redis database number", .most = UINT16_MAX, .otherwise = "0"),
    {0},
};

static const char *const no_limit[] = {"none", NULL};

const struct muster_field muster_health_source_fields[] = {
    FIELD("file", TEXT, "the health state, as JSON; alternatives are `url`, `tcp` and `command`"),
    FIELD("max_age", TIME, "a file that was not modified for this long yields no sample",
          INTO(muster_live_health_config, max_age), .usual = 300 * MUSTER_SECOND, .least = 1,
          .by_code = true),
    FIELD("max_age", WORD, "no limit, for a file that is written only when it changes",
          .words = no_limit),
    FIELD("url", TEXT,
          "probe: a GET of this HTTP or HTTPS URL returns 200 to 399, and no failure "
          "in a JSON body"),
    FIELD("tcp", SCALAR, "probe: `HOST:PORT`, or a port of localhost, accepts a connection"),
    FIELD("command", SCALAR,
          "probe: this program, with arguments, exits with 0; it may print JSON with `numbers`",
          .form = MUSTER_FIELD_LIST, .least = 1, .example = "[pg_isready, -q]"),
    FIELD("interval", TIME, "time between probes", INTO(muster_live_health_config, interval),
          .usual = 2 * MUSTER_SECOND, .least = 10 * MUSTER_MILLISECOND,
          .most = 3600 * MUSTER_SECOND),
    FIELD("timeout", TIME, "a probe fails after this long",
          INTO(muster_live_health_config, timeout), .usual = MUSTER_SECOND,
          .least = MUSTER_MILLISECOND, .most = 3600 * MUSTER_SECOND),
    FIELD("failure_threshold", NUMBER, "consecutive failed probes that make the health FAILED",
          INTO(muster_live_health_config, failure_threshold), .usual = 3, .least = 1),
    {0},
};

static const struct muster_field log_fields[] = {
    FIELD("level", WORD, "minimum severity to log", .words = muster_log_levels,
          .otherwise = "`info`"),
    FIELD("file", TEXT, "file to append to; SIGUSR1 reopens it",
          .otherwise = "standard output"),
    {0},
};

static const struct muster_field api_fields[] = {
    FIELD("enabled", BOOLEAN, "false: no socket and no port", .otherwise = "true"),
    FIELD("socket", TEXT, "path of the Unix socket", .otherwise =
          "`api.sock` in the state directory"),
    FIELD("listen", TEXT, "an address and a port as well: `127.0.0.1:8008`", .otherwise = "none"),
    FIELD("token_file", TEXT,
          "file containing the port's token; without one, the port is read-only and on loopback"),
    FIELD("request_timeout", TIME,
          "timeout for sending headers and body, and for reading the response",
          .least = 100 * MUSTER_MILLISECOND, .most = 3600 * MUSTER_SECOND, .otherwise = "10s"),
    FIELD("idle_timeout", TIME, "timeout for idle connections",
          .least = 100 * MUSTER_MILLISECOND, .most = 3600 * MUSTER_SECOND, .otherwise = "90s"),
    {0},
};

static const struct muster_field recording_fields[] = {
    FIELD("path", TEXT, "the newest part; older ones are `PATH.1`, `PATH.2`, …", .required = true),
    FIELD("max_size", TEXT, "total size limit, in KiB, MiB or GiB",
          .pattern = "^[0-9]+ ?[KMG]iB$", .otherwise = "256MiB"),
    {0},
};

const struct muster_field muster_electorate_fields[] = {
    FIELD("generation", NUMBER, "1 for the first electorate, then 2, …", .required = true,
          .least = 1),
    FIELD("previous", TEXT, "voters of the previous electorate, while it still counts",
          .form = MUSTER_FIELD_LIST, .least = 1, .most = MUSTER_VOTERS_MAX),
    {0},
};

const struct muster_field muster_daemon_fields[] = {
    FIELD("node", TEXT, "the name of this member", .required = true),
    FIELD("members", TEXT, "all member names; optional with `type: local`",
          .form = MUSTER_FIELD_LIST, .required = true, .least = 1, .most = MUSTER_MEMBERS_MAX),
    FIELD("voters", NUMBER, "number of voters, taken from the start of `members`", .least = 1,
          .most = MUSTER_VOTERS_MAX, .otherwise = "all, at most 15"),
    FIELD("electorate", MAPPING, "voter generation, and any change in progress",
          .fields = muster_electorate_fields, .example = "{generation: 2, previous: [n1, n2, n3]}"),
    FIELD("state", TEXT, "directory of this member's durable state", .required = true),
    FIELD("store", MAPPING, "Redis connection", .fields = muster_redis_fields,
          .example = "{host: 127.0.0.1, port: 6379}"),
    FIELD("health", MAPPING,
          "health source; optional only with `while_leading`, `on_change` or `work_items`",
          .fields = muster_health_source_fields, .example = "{file: health.json}"),
    FIELD("actions", SCALAR, "program and arguments of each action; `default`: every other",
          .form = MUSTER_FIELD_LISTS_BY_NAME, .example = "{safe_mode: [/bin/valve, close]}"),
    FIELD("recording", TEXT, "file for a trace of this process", .otherwise = "none"),
    FIELD("recording", MAPPING, "the same, with another size limit", .fields = recording_fields,
          .example = "{path: n1.jsonl, max_size: 256MiB}"),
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
