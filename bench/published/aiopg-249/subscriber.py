# SPDX-License-Identifier: Apache-2.0
"""A request sends a notification, and succeeds when the listener receives one."""
import asyncio
import contextlib
import aiopg

DSN = "dbname=postgres"  # with PGHOST and PGUSER
received = asyncio.Event()


async def handle(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with contextlib.closing(writer):
        if not await reader.read(4096):
            return
        received.clear()
        async with aiopg.connect(DSN) as db, db.cursor() as cursor:
            await cursor.execute("NOTIFY news")
        await received.wait()
        writer.write(b"HTTP/1.0 200 OK\r\n\r\n")


async def main() -> None:
    server = await asyncio.start_server(handle, "0.0.0.0", 8000)
    async with server, aiopg.connect(DSN) as db, db.cursor() as cursor:
        await cursor.execute("LISTEN news")
        while True:  # an error ends the program, which is then restarted
            await db.notifies.get()
            received.set()


asyncio.run(main())
