# SPDX-License-Identifier: Apache-2.0
# Parsers of the protocols that programs speak. Reports use the formats, too.
sim_sources += files(
  'amqp_format.c',
  'call_names.c',
  'kafka_format.c',
  'mongodb_format.c',
  'mqtt_format.c',
  'nats_format.c',
)
wire_sources = files(
  'call_stream.c',
  'http1_calls.c',
  'http2_calls.c',
  'http_response.c',
  'message_calls.c',
  'mysql_calls.c',
  'postgres_calls.c',
  'redis_calls.c',
  'sql_calls.c',
)
