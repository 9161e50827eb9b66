# SPDX-License-Identifier: Apache-2.0
"""Each request does some work under a lock."""
import asyncio
import contextlib
import os
from aioredlock import Aioredlock

locks = Aioredlock([(os.environ["REDIS_HOST"], 6379)])


async def handle(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with contextlib.closing(writer):
        if not await reader.read(4096):
            return
        async with await locks.lock("resource"):
            await asyncio.sleep(0.01)
        writer.write(b"HTTP/1.0 200 OK\r\n\r\n")


async def main() -> None:
    server = await asyncio.start_server(handle, "0.0.0.0", 8000)
    await server.serve_forever()


asyncio.run(main())
