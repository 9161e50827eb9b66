/* SPDX-License-Identifier: Apache-2.0 */
/* What a report must do, each in a real browser. */
import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { textOf, viewOf, waitFor, workOf } from './report_pages.js';

/* A lock that two members hold once Redis has forgotten it. It says something that looks like
 * markup. */
const LOCK = `
print("<img src=x onerror=document.title=1>")
while true do
  if redis("SET", "lock", me, "NX", "PX", 30000) == "OK" then
    leading(true)
    sleep(600000)
  end
  sleep(1000)
end
`;
const SCENARIO = `version: 2
name: forgetful
seeds: 1..12
duration: 60s
cluster: {process: lock.lua, nodes: [ann, bob, eve]}
store: {persistence: none}
timeline:
  - {at: 25s, store: restart}
always: [one_leader]
`;
const RUNS = 12;

/* A run of muster's own members with many records. */
function longScenario(minutes) {
    const pauses = Array.from({ length: minutes / 10 - 1 }, (_, i) =>
        `  - {at: ${(i + 1) * 10}m, for: 20s, pause: leader}\n`);
    return `version: 2\nname: long\nduration: ${minutes}m\nevents_max: 20000000\n`
        + `cluster: {process: muster, nodes: 5}\ntimeline:\n${pauses.join('')}`;
}

/* Two replicas of a register, of which one misses a write. */
const REGISTER = `
local value = 0
if me == "n1" then
  for new = 1, 2 do
    local op = workload.invoke("write", new)
    value = new
    send("n2", {type = "copy", value = new})
    sleep(100)
    workload.ok(op)
    sleep(2000)
  end
else
  task(function() while true do value = receive().value end end)
  sleep(3000)
  workload.ok(workload.invoke("read"), value)
end
`;
const STALE = `version: 2
seeds: 1
duration: 9s
cluster: {process: register.lua, nodes: 2}
workload: {model: register}
timeline: [{at: 1s, partition: [[n1], [n2]]}]
`;

export function prepare(reports) {
    reports.write('lock.lua', LOCK);
    reports.write('forgetful.yaml', SCENARIO);
    reports.write('fine.yaml', SCENARIO.replace('forgetful', 'fine').replace('60s', '20s')
        .replace(/timeline:.*\n.*\n/, ''));
    reports.write('long.yaml', longScenario(40));
    /* By absolute paths, of which nothing may be in the report. */
    reports.run('run', join(reports.folder, 'forgetful.yaml'), join(reports.folder, 'fine.yaml'),
                '--html', 'suite.html', '--trace-dir', 'traces');
    reports.run('report', 'traces/forgetful-1.jsonl', '-o', 'run.html');
}

async function openRun(reports, options) {
    const page = await reports.open('run.html', options);
    await viewOf(page);
    return page;
}

/* A point in the chart, at a share of its width. */
async function chartAt(page, share) {
    const box = await (await page.$('.run .chart')).boundingBox();
    return [box.x + box.width * share, box.y + box.height * 0.7];
}

export const checks = {
    'a campaign plots its coverage and lists its faults': async (reports) => {
        reports.run('fuzz', 'fine.yaml', '--runs', '3', '--html', 'fuzz.html');
        const page = await reports.open('fuzz.html');
        assert.match(await textOf(page, '.suite'), /too few runs.*run 3.*Had an effect.*pause/is);
        const heights = await page.$eval('.curve', (line) => [...line.points].map(({ y }) => y));
        assert.equal(heights.length, 4);
        assert.ok(heights[3] === heights[2] && heights[2] < heights[0]);
        assert.deepEqual(page.errors, []);
    },

    'a config shows the rules that never took effect': async (reports) => {
        reports.write('rules.yaml', 'version: 2\ncluster: {nodes: 1, config: {thresholds: ' +
                      '{retry_failures_1h: 5}}}\nduration: 60s\n');
        reports.run('run', 'rules.yaml', '--cobertura', 'rules.xml', '--html', 'rules.html');
        const page = await reports.open('rules.html');
        assert.match(await textOf(page, '.suite h2'), /Config coverage: 0 of 1 rules/i);
        assert.match(await textOf(page, '.config-rules .uncovered'),
                     /2\s*thresholds.retry_failures_1h\s*never started an action/);
        assert.match(await textOf(page, '.config-rules .uncovered'), /To do: set .*failures_1h: 6/);
        assert.deepEqual(page.errors, []);
    },

    async 'a failure is told in words'(reports) {
        const page = await openRun(reports);
        assert.match(await textOf(page, 'h1'), /^Two leaders at once/);
        assert.match(await textOf(page, '.steps li:last-child'), /leads, too/);
        assert.match(await textOf(page, '.details'), /one_leader/);
        assert.deepEqual(page.errors, []);
    },

    async 'a cycle of transactions is drawn'(reports) {
        reports.write('skew.lua', `for key, other in ipairs({2, 1}) do
  local op = workload.invoke("txn", {{"r", other}, {"append", key, "<b>"}})
  workload.ok(op, {{"r", other}, {"append", key, "<b>"}})
end`);
        reports.write('skew.yaml', `{version: 2, seeds: 1, duration: 2s,
  cluster: {process: skew.lua, nodes: 1}, workload: {model: transactions}}`);
        reports.run('run', 'skew.yaml', '--html', 'skew.html');
        const page = await reports.open('skew.html', { hash: '#run=0' });
        assert.equal(await page.$eval('.cycle svg', (svg) => svg.textContent), 'T1rwT2rw');
        assert.match(await textOf(page, '.cycle li'), /T1 missed T2's append of "<b>" to key 2/);
    },

    async 'a stale read is explained'(reports) {
        reports.write('register.lua', REGISTER);
        reports.write('stale.yaml', STALE);
        reports.run('run', 'stale.yaml', '--html', 'stale.html');
        assert.doesNotMatch(await (await reports.open('stale.html', { hash: '#all' }))
            .evaluate(() => document.querySelector('.suite, .run').textContent), /leader/);
        const page = await reports.open('stale.html', { hash: '#run=0' });
        assert.match(await textOf(page, '.culprit'), /read → 1/);
        await page.evaluate(() => {
            window.drawn = new Set();
            CanvasRenderingContext2D.prototype.fillText = (text) => window.drawn.add(text);
        });
        await page.click('.culprit');
        await page.waitForSelector('.states');
        assert.match(await textOf(page, '.states'), /value\s+2\s+1/);
        assert.match(await textOf(page, '.active'), /n1.*n2/);
        await waitFor(page, () => window.drawn.has('{type="copy",value=2}'));
        assert.ok(await page.evaluate(() => !window.drawn.has('Store')));
        assert.deepEqual(page.errors, []);
    },

    async 'nothing is loaded'(reports) {
        const page = await openRun(reports);
        assert.equal(page.requests.length, 1);
        const refused = await page.evaluate(async () => {
            const found = [];
            addEventListener('securitypolicyviolation',
                             (event) => found.push(event.effectiveDirective));
            const image = new Image();
            image.src = 'other.png';
            await new Promise((resolve) => { image.onerror = resolve; });
            try {
                document.body.innerHTML = '<b>markup</b>';
            } catch { /* as it should be */ }
            await new Promise((resolve) => { setTimeout(resolve, 100); });
            return found.sort();
        });
        assert.deepEqual(refused, ['img-src', 'require-trusted-types-for']);
    },

    async 'texts of a trace are no markup'(reports) {
        const page = await openRun(reports);
        await page.type('.search input', '<img');
        await waitFor(page, () => /found|of/.test(document.querySelector('.found').textContent));
        await page.keyboard.press('Enter');
        await waitFor(page, () => document.querySelector('.details').innerText.includes('<img src=x'));
        assert.equal(await page.$('img'), null);
    },

    async 'bidirectional controls are spelled out'(reports) {
        reports.write('bidi.lua', 'sleep(9) error("a\u202eb\u009bc")');
        reports.write('bidi.yaml',
                      'version: 2\nduration: 9s\ncluster: {process: bidi.lua, nodes: 1}\n');
        reports.run('run', 'bidi.yaml', '--html', 'bidi.html');
        const page = await reports.open('bidi.html', { hash: '#run=0' });
        assert.match(await textOf(page, '.why'), /a\\u202eb\\u009bc/);
        assert.doesNotMatch(await textOf(page, '.run'), /[\u202e\u009b]/);
    },

    async 'the list of events opens at the failure'(reports) {
        const page = await openRun(reports);
        assert.match(await textOf(page, '.events .rows'), /bob leads/);
        assert.ok(await page.$eval('.events .scroller', (list) => list.scrollTop > 0));
    },

    async 'a crash is listed once'(reports) {
        reports.write('crash.yaml', `{version: 2, seeds: 1, duration: 1m, cluster: {nodes: 3},
            timeline: [{at: 30s, crash: leader}], expect: [{at: 50s, leader: n1},
            {at: 50s, leader: n2}]}`);
        reports.run('run', 'crash.yaml', '--html', 'crash.html');
        const page = await reports.open('crash.html', { hash: '#from=0&to=50e9', height: 3000 });
        assert.match(await textOf(page, '.events h2'), /^Events in view/);
        assert.equal((await textOf(page, '.events .rows')).match(/crashes/g).length, 1);
    },

    async 'wheel, keys and dragging move the view'(reports) {
        const page = await openRun(reports);
        const whole = await viewOf(page);
        await page.mouse.move(...await chartAt(page, 0.5));
        await page.mouse.wheel({ deltaY: -400 });
        const near = await viewOf(page);
        assert.ok(near.to - near.from < (whole.to - whole.from) / 2, 'the wheel does not zoom');
        await page.mouse.down();
        await page.mouse.move(...await chartAt(page, 0.3), { steps: 4 });
        await page.mouse.up();
        const moved = await viewOf(page);
        assert.ok(moved.from > near.from + 0.1, 'dragging does not move');
        await page.keyboard.press('ArrowLeft');
        assert.ok((await viewOf(page)).from < moved.from, 'the left arrow does not move');
        await page.keyboard.press('0');
        assert.ok((await viewOf(page)).to > near.to, 'the key 0 does not show the whole run');
    },

    async 'two fingers zoom'(reports) {
        const page = await openRun(reports, { width: 400, height: 800, touch: true });
        const before = await viewOf(page);
        const [x, y] = await chartAt(page, 0.5);
        const touch = (type, ...places) => page.client.send('Input.dispatchTouchEvent',
            { type, touchPoints: places.map((place, id) => ({ x: place, y, id })) });
        await touch('touchStart', x - 20, x + 20);
        for (let far = 30; far <= 80; far += 10)
            await touch('touchMove', x - far, x + far);
        await touch('touchEnd');
        const after = await viewOf(page);
        assert.ok(after.to - after.from < (before.to - before.from) / 2);
    },

    async 'an event shows what led to it'(reports) {
        const page = await openRun(reports);
        const last = '.steps li:last-child button';
        await page.click(last);
        await waitFor(page, () => /Because/.test(document.querySelector('.details').innerText));
        const chosen = await textOf(page, '.details h3');
        await waitFor(page, () => document.querySelector('.rows [aria-pressed=true]'));
        for (let i = 0; i < 12; i++)
            await page.keyboard.press('+');
        const { from, to } = await viewOf(page);
        assert.ok(from < 25.15 && to > 25, 'zooming loses the chosen event');
        await page.keyboard.press('c');
        assert.notEqual(await textOf(page, '.details h3'), chosen);
        await waitFor(page, () => /^\{"i":\d+/.test(document.querySelector('.details pre').innerText));
    },

    async 'the address opens the same view'(reports) {
        const page = await openRun(reports);
        await page.keyboard.press('f');
        await page.click('.steps li:last-child button');
        await page.type('.search input', 'leads');
        const { from, to } = await viewOf(page);
        const hash = await page.evaluate(() => location.hash);
        const again = await openRun(reports, { hash });
        const view = await viewOf(again);
        assert.deepEqual([view.from, view.to], [from, to]);
        assert.equal(await textOf(again, '.details h3'), await textOf(page, '.details h3'));
        assert.match(await textOf(again, '.search .found'), /found/);
    },

    async 'a link works while the view is being noted'(reports) {
        const page = await reports.open('suite.html', { hash: '#run=0' });
        await page.evaluate(async () => {
            dispatchEvent(new Event('resize'));
            await new Promise((resolve) => { requestAnimationFrame(resolve); });
            /* On a busy machine, the click and the overdue timer both precede `hashchange`. */
            setTimeout(() => { document.querySelector('.back').click(); }, 100);
            const end = performance.now() + 400;
            while (performance.now() < end);
        });
        await page.waitForSelector('.suite');
        assert.equal(await page.evaluate(() => location.hash), '#all=');
    },

    async 'a page that was left notes no view'(reports) {
        const page = await reports.open('suite.html', { hash: '#run=0' });
        await page.evaluate(() => {
            document.querySelector('.tools button').click(); /* begins to glide to the failure */
            document.querySelector('.back').click();
        });
        await page.waitForSelector('.suite');
        await new Promise((resolve) => { setTimeout(resolve, 1500); });
        assert.equal(await page.evaluate(() => location.hash), '#all=');
    },

    async 'the suite groups failures by cause'(reports) {
        const page = await reports.open('suite.html');
        assert.match(await textOf(page, 'h1'), /^1 of 2 scenarios failed/);
        assert.equal((await page.$$('.card')).length, 1);
        assert.match(await textOf(page, '.card'), new RegExp(`${RUNS} of ${RUNS} seeds`));
        await page.click('.card');
        await waitFor(page, () => document.querySelector('.run h1'));
        assert.match(await textOf(page, 'h1'), /^Two leaders at once/);
        await page.goBack();
        await waitFor(page, () => document.querySelector('.suite'));
        assert.deepEqual(page.errors, []);
    },

    async 'two runs are compared'(reports) {
        const page = await reports.open('suite.html', { hash: '#run=0' });
        await page.click('.menu summary');
        await page.click('.menu a');
        await waitFor(page, () => document.querySelector('.compare'));
        assert.equal((await page.$$('.pairs .first')).length, 1);
        assert.match(await textOf(page, '.why'), /^They differ first at/);
    },

    async 'a phone shows everything'(reports) {
        for (const [name, hash] of [['run.html', ''], ['suite.html', ''],
            ['suite.html', '#compare=0,1']]) {
            const page = await reports.open(name, { hash, width: 400, height: 800, touch: true });
            const width = await page.evaluate(() => document.documentElement.scrollWidth);
            assert.ok(width <= 400, `${name}${hash} is ${width} pixels wide`);
        }
    },

    async 'dark and light'(reports) {
        const page = await openRun(reports);
        const look = () => page.evaluate(() => [getComputedStyle(document.body).backgroundColor,
            document.querySelector('.run .chart').toDataURL()]);
        const before = await look();
        await page.click('.theme');
        await viewOf(page);
        const after = await look();
        assert.notEqual(before[0], after[0]);
        assert.notEqual(before[1], after[1], 'the chart keeps its colours');
        await page.click('.theme'); /* later pages would remember it */
    },

    async 'a file that was cut off says so'(reports) {
        const whole = readFileSync(join(reports.folder, 'run.html'));
        reports.write('cut.html', whole.subarray(0, whole.indexOf('id="report"') - 500));
        const page = await reports.open('cut.html');
        assert.match(await textOf(page, 'main'), /cannot be shown[^]*cut off/);
    },

    'no path of this machine is in a report'(reports) {
        const parts = Object.entries(reports.parts('suite.html'));
        assert.ok(parts.length > 2);
        for (const [name, text] of parts) {
            const place = text.indexOf(reports.folder.slice(1));
            assert.equal(place, -1, `${name}: ${text.slice(place - 60, place + 90)}`);
        }
    },

    /* The limits are those of an idle machine: only the page's own work is measured. */
    async '100,000 records: small, soon open, and fluent'(reports) {
        reports.run('run', 'long.yaml', '--trace-dir', 'traces');
        reports.run('report', 'traces/long-1.jsonl', '-o', 'long.html');
        const { all, time } = JSON.parse(reports.parts('long.html')['run-0']).records;
        assert.ok(all >= 100000 && time.length === all, `${all} records`);
        const size = statSync(join(reports.folder, 'long.html')).size;
        const page = await reports.open('long.html');
        const opened = await workOf(page);
        const frames = await page.evaluate(async () => {
            const seen = new Set();
            const key = (name) => dispatchEvent(new KeyboardEvent('keydown', { key: name }));
            for (let i = 0; i < 4; i++)
                key('+');
            for (let i = 0; i < 60; i++) {
                key(i < 30 ? 'ArrowRight' : 'ArrowLeft');
                await new Promise(requestAnimationFrame);
                await new Promise(requestAnimationFrame);
                seen.add(document.querySelector('.run .chart').getContext('2d')
                    .getImageData(0, 0, 1400, 20).data.join());
            }
            return seen.size;
        });
        assert.ok(frames > 20, `only ${frames} pictures differ`);
        const began = await workOf(page);
        await page.evaluate(async () => {
            for (let i = 0; i < 120; i++) {
                dispatchEvent(new KeyboardEvent('keydown',
                                                { key: i < 60 ? 'ArrowRight' : 'ArrowLeft' }));
                await new Promise(requestAnimationFrame);
            }
        });
        const frame = (await workOf(page) - began) / 120;
        console.log(`        ${(size / 1e6).toFixed(1)} MB, open after ${(opened * 1e3).toFixed(0)}`
            + ` ms of work, ${(frame * 1e3).toFixed(1)} ms a frame`);
        assert.ok(size < 10e6 && opened < 2 && frame < 1 / 30);
    },

    async 'a longer run is thinned out, with a word'(reports) {
        reports.write('longer.yaml', longScenario(120).replace('name: long', 'name: longer'));
        reports.run('run', 'longer.yaml', '--html', 'longer.html');
        const { all, time, number, cause } = JSON.parse(reports.parts('longer.html')['run-0']).records;
        assert.ok(all > 200000 && time.length <= 200000 && number.at(-1) === all);
        assert.ok(cause.every((one, i) => one < i));
        const page = await reports.open('longer.html', { hash: '#run=0' });
        assert.match(await textOf(page, '.details'), /too many for a browser/);
    },
};
