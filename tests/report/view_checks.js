/* SPDX-License-Identifier: Apache-2.0 */
/* The page is true, says what the terminal says, keeps its view, and works by keyboard. */
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { assertInert, assertSays, press, shows, textOf, viewOf, waitFor } from './report_pages.js';

/* The leader crashes, and its long lease keeps the others waiting. */
const LEASE = `{version: 2, seeds: 2..2, duration: 1m,
  cluster: {process: muster, nodes: 3, config: {lease_ttl: 25s}},
  timeline: [{at: 30s, for: 30s, crash: leader, as: first}],
  expect: [{after: 30s, by: 50.9s, leader: {not: first}}]}`;
/* The client reports a status ten times a second. After a power failure, the server is stuck. */
const HANG = String.raw`$| = 1; chdir $ENV{MUSTER_STATE};
if ($ENV{MUSTER_NODE} eq "server") {
    sleep 9999 if -e "notes";
    open F, ">notes"; syswrite F, "synced\n"; system "sync"; sleep 1; syswrite F, "in the cache";
    socket S, 2, 1, 0; bind S, pack "Snx12", 2, 80; listen S, 9; print "ready\n";
    accept C, S; 1 while sysread C, $_, 99; sleep 9999;
}
print "ready\n"; sleep 2; socket S, 2, 1, 0; connect S, pack "SnC4x8", 2, 80, 10, 0, 0, 1;
for $i (1..40) {
    syswrite S, "get $i"; printf "request $i: status %d\n", $i == 17 ? 500 : 200;
    select $_, $_, $_, 0.1;
}
sleep 9999;
`;
/* Both nodes say a word, at a time that the scenario chooses. */
const SPEAKER = 'sleep(config[me]) print("hello") leading(me == "n1") sleep(99999)';

export async function openLease(reports, hash = '', options = {}) {
    reports.once('lease.html', { 'lease.yaml': LEASE }, 'run', 'lease.yaml');
    return reports.open('lease.html', { hash, width: 1280, height: 800, ...options });
}

async function openHang(reports, hash = '') {
    reports.once('hang.html', { 'hang.pl': HANG, 'hang.yaml': `{version: 2, seeds: 1, duration: 9s,
        recovery: true, timeline: [{at: 7s, crash: server, for: 1s}], cluster: {process: command,
        nodes: [server, client], config: {run: [perl, hang.pl], ready: {output: ready}}}}` },
    'run', 'hang.yaml');
    return reports.open('hang.html', { hash, width: 1280, height: 800 });
}

/* Thirteen scenarios, so that the list has a filter. Returns what the command has printed. */
export function makeSuite(reports) {
    const scenario = (more) => `{version: 2, seeds: 1, duration: 30s, ${more}}`;
    const files = Object.fromEntries(Array.from({ length: 10 }, (_, i) =>
        [`all/calm-${i}.yaml`, scenario('cluster: {nodes: 1}')]));
    return reports.once('all.html', { ...files,
        'all/twin.yaml': scenario('cluster: {nodes: 3}, timeline: [{at: 9s, twin: n1}], '
            + 'assumptions: {unique_ids: false}'),
        'all/slow.yaml': scenario('cluster: {nodes: 3, config: {poll_every: 3s, vote_ttl: 7s}}, '
            + 'timeline: [{at: 9s, heal: true}]'),
        'all/lease.yaml': LEASE }, 'run', 'all', '--coverage', 'all.json');
}

/* Click the lane with this name at a time, which must be in a view that is drawn to scale. */
async function clickLane(page, name, seconds) {
    const { from, to } = await viewOf(page);
    const { left, y } = await page.evaluate(async (wanted) => {
        const { fillText } = CanvasRenderingContext2D.prototype;
        const found = {};
        CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
            if (this.canvas.className === 'chart' && text === wanted && place[0] === 10)
                found.y = place[1];
            fillText.call(this, text, ...place);
        };
        CanvasRenderingContext2D.prototype.rect = (x, top) => { /* the clip of the lanes */
            found.left ??= top ? undefined : x;
        };
        dispatchEvent(new Event('resize'));
        await new Promise(requestAnimationFrame);
        return found;
    }, name);
    const box = await (await page.$('.chart')).boundingBox();
    await page.mouse.click(box.x + left + (seconds - from) / (to - from) * (box.width - left),
                           box.y + y);
}

export async function reopen(reports, page, options) {
    await new Promise((resolve) => { setTimeout(resolve, 400); });
    const [file, hash] = page.url().split('/').at(-1).split('#');
    return reports.open(file, { hash: `#${hash}`, ...options });
}

async function isFocused(page, selector) {
    return page.evaluate((wanted) => document.activeElement.matches(wanted), selector);
}

/* The text of the rows that a list has scrolled into view. */
async function visibleRows(page) {
    return page.$eval('.scroller', (list) => [...list.querySelectorAll('button')].filter((row) =>
        row.offsetTop >= list.scrollTop && row.offsetTop < list.scrollTop + list.clientHeight)
        .map((row) => row.textContent).join('\n'));
}

export const viewChecks = {
    async 'view: a click on a lane shows that node at that time'(reports) {
        const page = await openLease(reports, '#from=0&to=51e9&even=0');
        await clickLane(page, 'n1', 45);
        await shows(page, '.details', /n1 at 4[45]\.\d+ s[^]*up, since[^]*n3 crashes[^]*Node state/);
        assert.match(await textOf(page, '.states'), /n3 \(down\)[^]*life\s+active\s+active/);
        assert.doesNotMatch(await textOf(page, '.states'), /all:/, 'not across a node that is down');
        const again = await reopen(reports, page);
        await shows(again, '.details', /n1 at 4[45]\.\d+ s[^]*n3 \(down\)/);
        await press(again, 'n', 'n');
        await shows(again, '.details', /n3 at 4[45]\.\d+ s\s+crashed, since 30\.0/);
        await press(again, ...Array(16).fill(','));
        await shows(again, '.details', /n3 at 28\.\d+ s[^]*leads \(lease of[^]*all: active/);
        await assertInert(again);
    },

    async 'view: the leader record ends with the lease, and that is a step'(reports) {
        const page = await openLease(reports, '#from=0&to=51e9&even=0');
        const { spans, ended } = JSON.parse(reports.parts('lease.html')['run-0']);
        const record = spans.find(({ what }) => what === 'store_knows');
        const [, expiry] = /lease ran until (\S+) s/.exec(await textOf(page, '.why'));
        assert.ok(Math.abs(record.to / 1e9 - expiry) < 0.1 && record.to < ended, `${record.to}`);
        await clickLane(page, 'Store', 45);
        await shows(page, '.details', /Store at[^]*leader record: n3/);
        await shows(page, '.steps li:last-child', new RegExp(`${expiry} s\\s+the lease of n3 exp`));
        await page.click('.steps li:last-child button');
        await shows(page, '.details', /expires[^]*Until now: leader record: n3/);
    },

    async 'view: Failure takes the list of events to the failure'(reports) {
        const page = await openLease(reports, '#from=0&to=26e9&at=5');
        await page.click('.tools button');
        await viewOf(page);
        assert.match(await visibleRows(page), /^50\.\d+ s.*$(?![^])/m);
    },

    async 'view: a search finds the word that is in the field'(reports) {
        const page = await openLease(reports, '#find=leads');
        await shows(page, '.found', /found/);
        await page.$eval('.search input', (input) => {
            input.value = 'crashes';
            input.dispatchEvent(new Event('input'));
            input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
        });
        await shows(page, '.details h3', /crashes/);
    },

    async 'view: a link that names nothing says so, or is ignored'(reports) {
        const page = await openLease(reports, '#from=abc&to=9&at=x&event=y&lane=77&time=z&tab=no');
        assert.ok((await viewOf(page)).to > 50);
        assert.doesNotMatch(await textOf(page, 'main'), /NaN|undefined/);
        for (const hash of ['run=5', 'run=x', 'compare=0,9']) {
            await page.evaluate((to) => { location.hash = to; }, hash);
            await shows(page, 'header', new RegExp(`no such run[^]*${hash.split('=')[1]}”`));
        }
        await page.click('.back');
        await page.waitForSelector('.run');
    },

    async 'view: the command takes the focus, and is copied'(reports) {
        const page = await openLease(reports);
        await page.evaluate(() => {
            navigator.clipboard.writeText = async (text) => { window.copied = text; };
        });
        await page.focus('.command pre');
        await press(page, 'Tab', 'Enter');
        await shows(page, '.command button', /Copied/);
        assert.equal(await page.evaluate(() => window.copied), 'muster run lease.yaml --seed 2');
    },

    async 'view: the command works for a scenario in another directory'(reports) {
        const cwd = join(reports.folder, 'elsewhere');
        const env = { PATH: `${dirname(reports.muster)}:${process.env.PATH}` };
        mkdirSync(cwd);
        const path = reports.write('far away/lease.yaml', LEASE);
        spawnSync(reports.muster, ['run', dirname(path), '--html', 'far.html'], { cwd });
        const text = await textOf(await reports.open('elsewhere/far.html'), '.command pre');
        assert.match(spawnSync('sh', ['-c', text], { cwd, env, encoding: 'utf8' }).stdout,
                     /there is no leader/, text);
    },

    async 'view: a run, and a suite, say all that the terminal says'(reports) {
        const run = await openLease(reports, '#tab=Terminal');
        await assertSays(run, reports.printed['lease.html']);
        const printed = makeSuite(reports);
        for (const kind of [/never tried:/, /not checked:/, /warning:/, /lease ran until/])
            assert.match(printed, kind);
        const page = await reports.open('all.html');
        assert.match(await textOf(page, '.suite'), /never tried:[^]*\d+ checks off[^]*“·” means/);
        await page.$$eval('.scenario', (all) => { all.forEach((one) => { one.open = true; }); });
        await assertSays(page, printed);
    },

    async 'view: neither a run nor a suite passes for more than it is'(reports) {
        const unmet = '{version: 2, seeds: 1, duration: 30s, cluster: {nodes: 1}, '
            + 'timeline: [{at: 9s, heal: true}]}';
        reports.once('strict.html', { 'strict.yaml': unmet }, 'run', 'strict.yaml', '--strict');
        const page = await reports.open('strict.html');
        assert.match(await textOf(page, '.suite'), /1 of 1 scenario failed[^]*Failed: strict/);
        await page.click('.card');
        await shows(page, '.run header.bad', /The scenario failed[^]*passed by itself/);
        makeSuite(reports);
        reports.once('first.html', {}, 'run', 'all/lease.yaml', 'all/twin.yaml', '--fail-fast');
        const first = await reports.open('first.html');
        assert.match(await textOf(first, '.scenario:has(.warned)'), /twin\s+1 seed not run/);
    },

    async 'view: a link and Back restore a suite'(reports) {
        makeSuite(reports);
        const page = await reports.open('all.html');
        await page.type('.suite h2 input', 'twin');
        await page.focus('.scenario:not([hidden]) summary');
        await press(page, 'Enter');
        await (await page.waitForSelector('.scenario[open] .links a')).click();
        await page.waitForSelector('.run');
        await page.goBack();
        for (const one of [page, await reopen(reports, page)]) {
            await one.bringToFront();
            await shows(one, '.scenario[open]', /twin[^]*not checked/);
            assert.equal((await one.$$('.scenario:not([hidden])')).length, 1);
        }
    },

    async 'view: a link and Back restore a run, and a reload the theme'(reports) {
        const page = await openHang(reports);
        await page.click('::-p-text(Space messages evenly)');
        await page.click('[name=Files]');
        await page.click('::-p-text(Hide writes)');
        await page.click('[name=Logs]');
        await page.select('.filters select', '3');
        await page.type('.filters input', '500');
        await page.click('.back');
        await page.waitForSelector('.suite');
        await page.goBack();
        for (const one of [page, await reopen(reports, page)]) {
            await one.bringToFront();
            await shows(one, '.filters', /^1 found/);
            assert.equal(await one.$eval('.filters select', (node) => node.value), '3');
            assert.equal(await textOf(one, '.tools [aria-pressed=true]'), 'Space messages evenly');
            await one.click('[name=Files]');
            await shows(one, '.filters [aria-pressed=true]', /Hide writes/);
        }
        await page.bringToFront();
        await page.click('.theme');
        await page.reload();
        await page.waitForSelector('[data-theme=dark]');
        await page.click('.theme');
    },

    async 'view: Tab leaves a list, and Enter and the arrows stay in it'(reports) {
        for (const page of [await openLease(reports), await openHang(reports, '#tab=Network')]) {
            await page.bringToFront();
            await viewOf(page);
            await page.focus('.scroller');
            await press(page, 'Enter');
            const first = await textOf(page, '.details.chosen');
            await press(page, ...Array(12).fill('ArrowUp'));
            await viewOf(page);
            assert.notEqual(await textOf(page, '.details.chosen'), first);
            await page.click('.rows [aria-pressed=true]');
            await viewOf(page);
            assert.ok(await isFocused(page, '.scroller'));
            await press(page, 'Tab');
            assert.ok(await isFocused(page, '.details .close'));
            await press(page, 'Enter');
            assert.ok(await isFocused(page, '.details'));
        }
    },

    async 'view: the keyboard opens the lanes of quiet nodes, and a link keeps them'(reports) {
        reports.once('many.html', { 'quiet.lua': 'sleep(99999)', 'many.yaml': `{version: 2, seeds: 1,
            duration: 9s, cluster: {process: quiet.lua, nodes: 12}}` }, 'run', 'many.yaml');
        const page = await reports.open('many.html', { hash: '#run=0' });
        const height = (one) => one.$eval('.chart', (canvas) => canvas.clientHeight);
        const folded = await height(page);
        await page.focus('.tools ::-p-text(All nodes)');
        await press(page, 'Enter');
        assert.ok(await height(await reopen(reports, page)) > 2 * folded);
    },

    async 'view: a link keeps the hex view of a payload'(reports) {
        const page = await openHang(reports, '#tab=Network');
        await page.$$eval('.entry', (all) => all.find((one) => /get/.test(one.innerText)).click());
        await (await page.waitForSelector('.payload details:not([open]) summary')).focus();
        await press(page, 'Enter');
        const again = await reopen(reports, page);
        await shows(again, '.payload details[open] .hex', /^0000 {2}67 65 74/);
        await again.click('.payload summary');
        await (await reopen(reports, again)).waitForSelector('.payload details:not([open])');
    },

    async 'view: a link keeps a list as long as it was'(reports) {
        const unused = Array.from({ length: 12 }, (_, i) => `void unused${i}(void) {}\n`);
        reports.write('idle.c', `#include <unistd.h>\n${unused.join('')}int main() { pause(); }`);
        execFileSync('cc', ['-g', 'idle.c', '-o', 'idle'], { cwd: reports.folder });
        reports.once('idle.html', { 'idle.yaml': `{version: 2, seeds: 1, duration: 1s,
            cluster: {process: command, nodes: 1, config: {run: [./idle]}}}` },
        'run', 'idle.yaml', '--code-coverage', 'idle-code');
        const page = await reports.open('idle.html', { hash: '#code=' });
        await shows(page, '.never .code-items', /unused7\s*4 more$/);
        await page.click('.never .more');
        await shows(await reopen(reports, page), '.never .code-items', /unused11$/);
    },

    async 'view: a rare status is not folded away'(reports) {
        const page = await openHang(reports, '#logs-node=3');
        await shows(page, '.logs', /request 1: status 200[^]*more lines[^]*request 17: status 500/);
        assert.doesNotMatch(await textOf(page, '.logs'), /request 9:/);
    },

    async 'view: healthy traffic leaves room for the last fault'(reports) {
        assert.equal(await (await openHang(reports)).$('.tools [aria-pressed=true]'), null);
        const page = await openHang(reports, '#from=0&to=18e9&even=1');
        await shows(page, '.hint', /not to scale/);
        const box = await (await page.$('.chart')).boundingBox();
        await page.mouse.click(box.x + box.width * 0.75, box.y + box.height - 6);
        await shows(page, '.details h3', /client at 0m(0?[89]|1\d)\./);
    },

    async 'view: a power failure is named, with the writes that it lost'(reports) {
        const page = await openHang(reports, '#tab=Files');
        await shows(page, '.steps', /server crashes\s+a power failure/);
        await shows(page, '.damaged', /notes was written[^`]*never synced.*size is \d+ bytes/);
        assert.deepEqual(await page.$$eval('.unsynced .bytes', (all) =>
            all.map((cell) => cell.textContent)), ['12']);
        await page.click('.damaged');
        await shows(page, '.details h3', /^on server, notes was written/);
    },

    async 'view: compared runs have names, and a late event is not called missing'(reports) {
        const scenario = (config) => `{version: 2, seeds: 1, duration: 9s,
            cluster: {process: speaker.lua, nodes: 2, config: ${config}}}`;
        reports.once('order.html', { 'speaker.lua': SPEAKER,
            'early.yaml': scenario('{n1: 1000, n2: 2000}'),
            'late.yaml': scenario('{n1: 3000, n2: 2000}'),
            'never.yaml': scenario('{n1: 30000, n2: 2000}') },
        'run', 'early.yaml', 'late.yaml', 'never.yaml');
        const page = await reports.open('order.html', { hash: '#compare=0,1' });
        assert.match(await textOf(page, '.small-runs'), /early, seed 1: Passed\s+late, seed 1: P/);
        assert.match(await textOf(page, '.why'), /at 1\.0+ s: .* In late, seed 1, .* at 3\.0+ s/);
        await page.evaluate(() => { location.hash = 'compare=0,2'; });
        await waitFor(page, () => /only in early/.test(document.querySelector('.why').innerText));
    },
};
