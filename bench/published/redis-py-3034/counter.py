# SPDX-License-Identifier: Apache-2.0
"""Counts requests in Redis."""
import asyncio
import contextlib
import os
from redis.asyncio import BlockingConnectionPool, Redis

pool = BlockingConnectionPool.from_url(os.environ["REDIS_URL"], max_connections=10)
redis = Redis(connection_pool=pool)


async def handle(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with contextlib.closing(writer):
        if not await reader.read(4096):
            return
        await redis.incr("hits")
        writer.write(b"HTTP/1.0 200 OK\r\n\r\n")


async def main() -> None:
    server = await asyncio.start_server(handle, "0.0.0.0", 8000)
    await server.serve_forever()


asyncio.run(main())
