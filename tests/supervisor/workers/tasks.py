# SPDX-License-Identifier: Apache-2.0
import asyncio
import random
import time


async def work():
    reader, writer = await asyncio.open_connection('store', 6379)
    while True:
        writer.write(b'INCR jobs\r\n')
        job = await asyncio.to_thread(int, (await reader.readline())[1:])
        print(f'job {job} done {time.time()} {object()}')
        await asyncio.sleep(random.random() / 2)


async def main():
    await asyncio.gather(work(), work(), work())


asyncio.run(main())
