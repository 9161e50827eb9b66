/* SPDX-License-Identifier: Apache-2.0 */
/* The fault matrix in the report of a campaign, in a real browser. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { assertInert, assertSays, isInView, shows, textOf, waitFor } from './report_pages.js';

/* The client calls the server every second. If it is fragile, it exits when a reply is lost. */
const PROGRAM = String.raw`$SIG{PIPE} = "IGNORE";
if ($ENV{MUSTER_NODE} eq "server") {
    socket S, 2, 1, 0; setsockopt S, 1, 2, 1; bind S, pack "Snx12", 2, 80; listen S, 9;
    sysread C, $_, 999 and syswrite C, "HTTP/1.1 204 OK\r\n\r\n" while accept C, S;
}
while (sleep 1) {
    socket S, 2, 1, 0; connect S, pack "SnC4x8", 2, 80, 10, 0, 0, 1 or next;
    syswrite S, "POST /orders HTTP/1.1\r\n\r\n";
    sysread S, $_, 999 or $ARGV[0] ne "fragile" or exit 3;
}
`;
const SIGNS = { passed: '✓', failed: '✕', not_run: '○', off: 'off' };
const STATUS = '.matrix [role=status]';

/* Fuzz the client of this kind into NAME.html, once. Returns the report's data. */
function campaign(reports, name, kind = name, ...options) {
    if (!existsSync(join(reports.folder, `${name}.html`))) {
        reports.write('calls.pl', PROGRAM);
        reports.write(`${kind}.yaml`, `{version: 2, duration: 5s, cluster: {process: command,
            nodes: [server, client], config: {run: [perl, calls.pl, ${kind}]}}}`);
        reports.run('fuzz', `${kind}.yaml`, '--runs', '12', '--html', `${name}.html`,
                    '--output', join(reports.folder, name), ...options);
    }
    return JSON.parse(reports.parts(`${name}.html`).report);
}

/* Open the failing campaign's report, after `change` has edited its data. */
async function openChanged(reports, change, options) {
    const data = campaign(reports, 'fragile');
    change(data.search.matrices[0], data);
    reports.write('changed.html', readFileSync(join(reports.folder, 'fragile.html'), 'utf8')
        .replace(/(?<=id="report">)[^<]*/, gzipSync(JSON.stringify(data)).toString('base64')));
    return reports.open('changed.html', options);
}

/* Every cell is under its column with the sign of its state, and no column is empty. */
async function assertDrawn(page, { rows }) {
    const tables = await page.$$eval('.matrix table', (all) => all.map((table) =>
        [...table.rows].map((row) => [...row.cells].map((cell) => cell.textContent))));
    const drawn = tables.flatMap(([head, ...body]) => body.flatMap((row) =>
        row.flatMap((sign, i) => i && sign ? `${row[0]}|${head[i]}|${sign}` : [])));
    assert.deepEqual(drawn.sort(), rows.flatMap(({ label, cells }) => cells.map((cell) =>
        `${label}|${cell.column.replaceAll('_', ' ')}|${SIGNS[cell.state]}`)).sort());
    assert.equal(tables.length, new Set(rows.map((row) => row.kind)).size);
    for (const [head, ...body] of tables)
        assert.ok(head.every((_, i) => body.some((row) => row[i])), head.join());
}

export const matrixChecks = {
    async 'matrix: a failed cell opens its finding, and Back returns to it'(reports) {
        const [matrix] = campaign(reports, 'fragile').search.matrices;
        const page = await reports.open('fragile.html');
        await assertDrawn(page, matrix);
        await assertSays(page, reports.printed['fragile.html']);
        await page.click('td .failed');
        await shows(page, '.run header', /client exited with status 3/);
        await shows(page, '.notice', /The fault “.+” led to this finding.*other faults/);
        await page.goBack();
        await page.waitForSelector('.matrix');
        await page.focus('td .failed');
        await shows(page, STATUS, /failed with input \d+\n.*\nFinding: fragile\/service_runs/);
        await page.keyboard.press('Enter');
        await page.waitForSelector('.run');
        await page.goBack();
        await page.waitForSelector('.cell.failed:focus');
        assert.deepEqual(page.errors, []);
    },

    async 'matrix: a known finding opens at its line'(reports) {
        const { path } = campaign(reports, 'fragile').suite[0];
        campaign(reports, 'known', 'fragile', '--known', path);
        const page = await reports.open('known.html');
        await page.click('td .failed');
        await shows(page, '.scenario[open]:focus-within', new RegExp(`known[^]*run ${path}`));
    },

    async 'matrix: a pass says what it covers, to the mouse and the keyboard'(reports) {
        const [matrix] = campaign(reports, 'sturdy').search.matrices;
        const page = await reports.open('sturdy.html');
        await assertDrawn(page, matrix);
        await assertSays(page, reports.printed['sturdy.html']);
        await page.click('.verbose summary');
        await shows(page, '.verbose', /runs that exercised each check[^]*not run: /);
        assert.equal(await textOf(page, '.matrix .why'),
                     `Planned faults: ${matrix.done} of ${matrix.total} tried`);
        assert.ok(reports.printed['sturdy.html']
            .includes(`planned faults: ${matrix.done} of ${matrix.total} tried`));
        assert.equal(await page.$('.matrix button'), null);
        await page.click('td .off[title*="no_reply:"]');
        await shows(page, STATUS,
            /no_reply: off in this scenario\n.*\nTo turn it on: fuzz: {often: \[no_reply]}$/);
        await page.keyboard.press('ArrowRight');
        assert.doesNotMatch(await textOf(page, STATUS), /no_reply: off/);
        await page.keyboard.press('ArrowLeft');
        await shows(page, STATUS, /no_reply: off/);
        await page.keyboard.press('ArrowUp');
        await shows(page, STATUS, /^no_reply\nThe connection falls silent/);
        await page.keyboard.down('Shift');
        await page.keyboard.press('Tab');
        await page.keyboard.up('Shift');
        await page.keyboard.press('ArrowDown');
        await shows(page, STATUS, /^client → server, \w+: /);
        assert.deepEqual(page.errors, []);
    },

    async 'matrix: labels stay text, and every reason is told'(reports) {
        const odd = '</script><img src=x>\u202e\x1b';
        const page = await openChanged(reports, (matrix) => Object.assign(matrix, {
            scenario: odd, done: 2, total: 4,
            rows: [{ column: 'restart', state: 'failed', finding: odd },
                { column: 'pause', state: 'off', enable: odd },
                { column: 'restart', state: 'not_run', earlier: true },
                { column: 'restart', state: 'not_run', reason: 'no_effect' },
                { column: 'restart', state: 'not_run', reason: 'other_shard' },
            ].map((cell) => ({ kind: 'nodes', label: odd, cells: [cell] })) }));
        assert.equal(await textOf(page, '.matrix tbody th'), '</script><img src=x>\\u202e\\u001b');
        await page.click('td .failed');
        for (const text of [/Finding: <\/script><img/, /tried only by an earlier campaign/,
            /tried without effect\n[^]*had no effect/, /another shard/]) {
            await shows(page, STATUS, text);
            await assertInert(page);
            await page.keyboard.press('ArrowDown');
        }
    },

    async 'matrix: 300 rows stay readable, also on a phone'(reports) {
        const grow = (matrix) => {
            const cells = matrix.columns.filter(({ kind }) => kind === 'nodes').map(({ name }) =>
                ({ column: name, state: 'failed', finding: matrix.rows.flatMap((row) => row.cells)
                    .find((cell) => cell.finding).finding }));
            matrix.rows = Array.from({ length: 300 }, (_, i) =>
                ({ kind: 'nodes', label: `${'long'.repeat(i % 9)}${i}`, cells }));
        };
        for (const width of [400, 1110]) {
            const page = await openChanged(reports, grow, { width, height: 700 });
            assert.ok(await page.$eval('html', (html) => html.scrollWidth) <= width);
            await page.focus('.matrix tr:nth-child(200) .cell');
            for (const key of ['ArrowUp', 'ArrowDown']) {
                for (let i = 0; i < 25; i++)
                    await page.keyboard.press(key);
                for (const part of [':focus', '.matrix thead span', STATUS])
                    assert.ok(await page.$eval(part, isInView), `${part} at ${width}, ${key}`);
            }
            await page.keyboard.press('Enter');
            await page.waitForSelector('.run');
            assert.ok(await page.$eval('h1', isInView), `the finding's title at ${width}`);
            await page.goBack();
            const cell = await page.waitForSelector('.matrix tr:nth-child(200) .cell');
            await waitFor(page, isInView, cell);
            const { y } = await (await page.$(STATUS)).boundingBox();
            const { x, y: top, height } = await cell.boundingBox();
            await page.evaluate((by) => { scrollBy(0, by); }, top + height - y);
            await page.mouse.click(x + 10, y - 5); /* just above the details */
            await page.waitForSelector('.run');
        }
    },

    async 'matrix: a report without one opens at its only finding'(reports) {
        const page = await openChanged(reports, (_, data) => { delete data.search.matrices; });
        await page.click('.run .back');
        await page.waitForSelector('.suite');
        assert.equal(await page.$('.matrix'), null);
    },
};
