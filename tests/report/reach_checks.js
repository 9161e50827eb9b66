/* SPDX-License-Identifier: Apache-2.0 */
/* Everything in a report can be seen and reached: on small screens, by keyboard, and in Firefox. */
import assert from 'node:assert/strict';
import { isInView, press, shows, textOf, viewOf, waitFor } from './report_pages.js';
import { makeSuite, openLease, reopen } from './view_checks.js';

const PHONE = { width: 390, height: 800, touch: true };
const LAPTOP = { width: 1366, height: 650 };

/* Acknowledges notes that it has not synced. */
const NOTES = String.raw`$| = 1; chdir $ENV{MUSTER_STATE}; $directory = "a-deep/directory/of/the/service";
system "mkdir -p $directory && touch $directory/notes.txt && sync" unless -d $directory;
socket S, 2, 1, 0; setsockopt S, 1, 2, 1; bind S, pack "Snx12", 2, 80; listen S, 9;
while (accept C, S) {
    sysread C, $_, 999; open F, "+>>", "$directory/notes.txt"; seek F, 0, 0;
    if (m{^POST /(\S+)}) { syswrite F, "$1\n"; print "stored $1\n"; $all = "" }
    else { $all = join "", <F> }
    syswrite C, "HTTP/1.1 200 OK\r\nContent-Length: " . length($all) . "\r\n\r\n$all"; close C;
}
`;

function openNotes(reports, options) {
    reports.once('notes.html', { 'notes.pl': NOTES, 'notes.yaml': `{version: 2, seeds: 1,
        duration: 6s, timeline: [{at: 4s, crash: app, for: 200ms}],
        workload: {model: set, write: {method: POST, url: 'http://app/$ID'},
            read: {url: 'http://app/'}, clients: [client]},
        cluster: {process: command, groups: {app: {run: [perl, notes.pl], ready: {port: 80}},
            client: {idle: true, after: [app]}}}}` }, 'run', 'notes.yaml');
    return reports.open('notes.html', options);
}

/* Runs in the page: the text of an element that is not cut off by it or by what it is in. */
function visibleText(element) {
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    let text = '';
    while (walker.nextNode()) {
        const node = walker.currentNode;
        for (let i = 0; i < node.length; i++) {
            range.setStart(node, i);
            range.setEnd(node, i + 1);
            const { x, y, width, height } = range.getBoundingClientRect();
            if (node.data[i] === ' '
                || document.elementFromPoint(x + width / 2, y + height / 2) === node.parentNode)
                text += node.data[i];
        }
    }
    return text;
}

async function assertDamageIsWhole(page) {
    const row = await page.waitForSelector('.line.damaged');
    await row.evaluate((one) => { one.scrollIntoView({ block: 'center' }); });
    await viewOf(page);
    const text = await page.$eval('.line.damaged .path', (path) => path.textContent);
    assert.match(text, /never synced/);
    assert.equal(await page.$eval('.line.damaged .path', visibleText), text);
}

export const reachChecks = {
    async 'reach: the end of a lease is an event like others'(reports) {
        const page = await openLease(reports);
        await shows(page, '.events .rows', /3\s+the lease of n3 expires/);
        await page.type('.search input', 'lease of n3 exp');
        await press(page, 'Enter');
        await shows(page, '.found', /^1 of 1/);
        for (const one of [page, await reopen(reports, page)]) {
            await one.bringToFront();
            await shows(one, '.details', /n3 expires\s+50\.[^]*n3 crashes[^]*Node state/);
            await shows(one, '.rows [aria-pressed=true]', /the lease of n3 expires/);
        }
        await page.bringToFront();
        await page.focus('.scroller');
        await press(page, 'ArrowUp');
        assert.doesNotMatch(await textOf(page, '.details h3'), /expires/);
        await press(page, 'ArrowDown');
        assert.match(await textOf(page, '.details h3'), /expires/);
        assert.deepEqual(page.errors, []);
    },

    async 'reach: on a phone, the details leave their list in view'(reports) {
        for (const open of [() => openNotes(reports, { ...PHONE, hash: '#tab=Network' }),
            () => openLease(reports, '', PHONE)]) {
            const page = await open();
            await viewOf(page);
            await page.evaluate(() => {
                document.querySelector('.scroller').scrollIntoView({ block: 'end' });
            });
            await page.tap('.rows .now');
            await viewOf(page);
            const [list, sheet] = await Promise.all(['.scroller', '.details.chosen']
                .map(async (part) => (await page.$(part)).boundingBox()));
            assert.ok(list.y >= 0 && list.y + list.height <= sheet.y + 1, JSON.stringify(list));
            assert.ok(await page.$eval('.rows [aria-pressed=true]', isInView));
        }
    },

    async 'reach: on a phone, a run of a suite fits the screen'(reports) {
        const name = 'a_lease_outlasts_the_leader_that_has_held_it_for_a_long_time.yaml';
        reports.once('named.html', { [name]: `{version: 2, seeds: 1, duration: 1s,
            cluster: {nodes: 1}}` }, 'run', name, 'fine.yaml');
        const page = await reports.open('named.html', { ...PHONE, hash: '#run=0' });
        const width = () => page.$eval('html', (html) => html.scrollWidth);
        assert.equal(await width(), PHONE.width);
        await page.tap('.menu summary');
        assert.equal(await width(), PHONE.width);
    },

    async 'reach: on a phone, a path keeps the name of its file'(reports) {
        const page = await openNotes(reports, { ...PHONE, hash: '#tab=Files' });
        await assertDamageIsWhole(page);
        const texts = await Promise.all((await page.$$('.unsynced .path'))
            .map((path) => path.evaluate(visibleText)));
        assert.match(texts.at(-1), /\/notes\.txt$/);
    },

    async 'reach: a low window has the cause, the lanes, the tabs and the whole damage'(reports) {
        const page = await openNotes(reports, LAPTOP);
        assert.ok((await page.$$('.clue')).length > 6);
        for (const part of ['.clue:last-child', '.chart', '[name=Files]'])
            assert.ok(await page.$eval(part, isInView), part);
        await page.click('[name=Files]');
        await assertDamageIsWhole(page);
        const lower = await openNotes(reports, { width: 1000, height: 600 });
        assert.ok(await lower.$eval('[name=Files]', isInView), 'the lanes give way to the tabs');
        const higher = await openNotes(reports, { width: 1000, height: 1000 });
        assert.ok(await higher.$eval('.lanes', (lanes) => lanes.scrollHeight <= lanes.offsetHeight));
        assert.equal(await higher.$eval('html', (html) => html.scrollHeight), 1000);
    },

    async 'reach: the arrows move through the runs to compare with, and Enter chooses'(reports) {
        makeSuite(reports);
        const page = await reports.open('all.html', { hash: '#run=0' });
        await page.focus('nav .tool');
        await press(page, 'ArrowDown', 'ArrowDown', 'Escape', 'ArrowDown', 'ArrowDown', 'ArrowDown',
                    'ArrowUp');
        assert.equal((await viewOf(page)).address.get('run'), '0');
        assert.equal(await page.$('.details.chosen'), null);
        await press(page, 'Enter');
        await page.waitForSelector('.compare');
        assert.equal(await page.evaluate(() => location.hash), '#compare=0%2C2');
    },

    async 'reach: with the focus on Close, Down scrolls the details'(reports) {
        const page = await openLease(reports);
        await page.click('.steps button');
        await shows(page, '.details', /Node state/);
        const heading = await textOf(page, '.details h3');
        await page.focus('.close');
        await press(page, 'ArrowDown');
        assert.equal(await textOf(page, '.details h3'), heading);
        await waitFor(page, () => document.querySelector('.details').scrollTop > 0);
    },

    async 'reach: All runs returns to the filter and the open lines'(reports) {
        makeSuite(reports);
        const page = await reports.open('all.html');
        await page.type('.suite h2 input', 'twin');
        await page.click('.scenario:not([hidden]) summary b');
        await (await page.waitForSelector('.scenario[open] .links a')).click();
        await (await page.waitForSelector('.run .back')).click();
        await page.waitForSelector('.suite');
        assert.equal(await page.$eval('.suite h2 input', (input) => input.value), 'twin');
        assert.match(await textOf(page, '.scenario[open]'), /twin/);
    },

    async 'reach: Firefox opens a report from a file, and its pages work'(reports) {
        const suite = await reports.open('suite.html', { firefox: true });
        assert.match(await textOf(suite, 'h1'), /^1 of 2 scenarios failed/);
        await suite.click('.card');
        await shows(suite, '.run h1', /^Two leaders at once/);
        await suite.click('.steps li:last-child button');
        await shows(suite, '.details', /Because[^]*\{"i":\d+/);
        const { from, to } = await viewOf(suite);
        await press(suite, '+');
        const near = await viewOf(suite);
        assert.ok(near.to - near.from < to - from);
        assert.ok(await suite.$eval('.chart', (chart) => new Set(new Uint32Array(chart
            .getContext('2d').getImageData(0, 0, chart.width, chart.height).data.buffer)).size > 9));
        await suite.focus('.menu summary');
        await press(suite, 'ArrowDown', 'Enter');
        await shows(suite, '.compare .why', /^They differ first at/);
        const notes = await openNotes(reports, { ...LAPTOP, hash: '#tab=Files', firefox: true });
        assert.ok(await notes.$eval('[name=Files]', isInView));
        await assertDamageIsWhole(notes);
        assert.deepEqual([...suite.errors, ...notes.errors], []);
    },
};
