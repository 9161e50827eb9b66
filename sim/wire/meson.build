# SPDX-License-Identifier: Apache-2.0
# Parsers of the protocols that programs speak.
wire_sources = files(
  'call_names.c',
  'call_stream.c',
  'http2_calls.c',
  'http_response.c',
)
