// SPDX-License-Identifier: Apache-2.0
// For Bun and Deno: a request for /ID stores that id, and one for / lists all.
import { appendFileSync, fsyncSync, openSync, readFileSync } from 'node:fs';
import { env } from 'node:process';

const file = openSync('ids', 'a');

async function fetch(request: Request): Promise<Response> {
    const id = new URL(request.url).pathname.slice(1);
    if (!id) return new Response(readFileSync('ids'));
    await new Promise((resolve) => setTimeout(resolve, Math.random() * 20));
    appendFileSync(file, `${id}\n`);
    if (env.SYNC !== 'no') fsyncSync(file);
    console.log(id, crypto.randomUUID(), Date.now());
    return new Response();
}

if ('Bun' in globalThis) Bun.serve({ port: 8000, fetch });
else Deno.serve({ port: 8000 }, fetch);
