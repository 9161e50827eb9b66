/* SPDX-License-Identifier: Apache-2.0 */
/* The views for real programs and client operations, each in a real browser. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { assertInert, shows, textOf, viewOf, waitFor } from './report_pages.js';

/* n2 sends, logs and stores awkward text, then ticks through two partitions until it exits. */
const PROGRAM = String.raw`$| = 1;
if ($ENV{MUSTER_NODE} eq "n1") {
    socket S, 2, 1, 0; bind S, pack "Snx12", 2, 80; listen S, 9; print "listening\n";
    accept C, S; 1 while sysread C, $_, 9999; sleep 999;
}
sleep 1; socket S, 2, 1, 0; connect S, pack "SnC4x8", 2, 80, 10, 0, 0, 1;
$odd = "<img src=x>\xe2\x80\xaegpj\xff";
syswrite S, "PUT /etc/passwd HTTP/1.1\r\nToken: sesame\r\n\r\n</script>$odd";
syswrite S, pack "C*", 0..255;
print "\e[31m$odd\e[0m", "." x 900, "end\n";
chdir $ENV{MUSTER_STATE}; open F, ">", $odd;
for $i (1..200) {
    syswrite S, "tick $i"; syswrite F, "x" x $i; print "tick $i\n"; select $_, $_, $_, 0.1;
}
rename $odd, "done"; print "panic: giving up\n"; exit 3;
`;
const SCENARIO = `version: 2
seeds: 1
duration: 30s
cluster: {process: command, nodes: 2, config: {run: [perl, program.pl]}}
timeline:
  - {at: 5.05s, partition: [[n1], [n2]], for: 1s}
  - {at: 20.05s, partition: [[n1], [n2]]}
`;
/* Never becomes ready after a restart. */
const STUCK = `mkdir lock 2>/dev/null && echo ready && exec sleep 999
for i in $(seq 30); do echo "$(date +%T) attempt $i"; echo "the lock is held"; sleep 1; done
echo "giving up"; exec sleep 9999
`;
/* Forgets 12 of 30 items, more than a trace names. */
const FORGETFUL = `
local kept = {}
for i = 1, 30 do
  local op = workload.invoke("ADD", i)
  sleep(i)
  if i <= 10 or i > 22 then kept[#kept + 1] = i end
  workload.ok(op)
end
workload.fail(workload.invoke("ADD", 31))
workload.info(workload.invoke("ADD", 32))
workload.ok(workload.invoke("READ"), kept)
`;

const SOURCE = `#include <unistd.h>
void repair(void) { write(1, "/usr/bin/env </script><img src=x>\\n", 34); }
void unused(void) { pause(); }
int main(void) { if (symlink("x", "started")) repair(); pause(); }
`;

async function open(reports, options) {
    if (!existsSync(join(reports.folder, 'program.html'))) {
        reports.write('program.pl', PROGRAM);
        reports.write('program.yaml', SCENARIO);
        reports.run('run', 'program.yaml', '--html', 'program.html', '--trace-dir', 'traces');
    }
    return reports.open('program.html', options);
}

async function filter(page, text, count) {
    await page.$eval('.filters input', (input, value) => {
        input.value = value;
        input.dispatchEvent(new Event('input', { bubbles: true }));
    }, text);
    await shows(page, '.filters [role=status]', new RegExp(`^${count} found`));
}

export const programChecks = {
    async 'programs: one run opens at its failure'(reports) {
        const page = await open(reports);
        await shows(page, '.logs', /panic: giving up/);
        const { from, to } = await viewOf(page);
        assert.ok(from > 1 && to > 21, `${from} to ${to}`);
        await page.click('.back');
        await page.waitForSelector('.suite');
        const phone = await open(reports, { hash: '#tab=Network', width: 400, touch: true });
        assert.ok(await phone.evaluate(() => document.documentElement.scrollWidth <= 400));
    },

    async 'programs: a hang opens at its fault, and repeated lines are folded'(reports) {
        reports.write('stuck.sh', STUCK);
        reports.write('stuck.yaml', `{version: 2, seeds: 1, duration: 9s, recovery: true,
            cluster: {process: command, nodes: 1,
                      config: {run: [sh, stuck.sh], ready: {output: ready}}},
            timeline: [{at: 4s, crash: n1, disk: cached, for: 1s}]}`);
        reports.run('run', 'stuck.yaml', '--html', 'stuck.html');
        const page = await reports.open('stuck.html');
        const { from, to } = await viewOf(page);
        assert.ok(from < 4 && to > 5 && to < 30, `${from} to ${to}`);
        await shows(page, '.now', /attempt 1$/);
        await shows(page, '.logs', /attempt 1\n[^]*is held[^]*57 more lines[^]*giving up/);
        assert.doesNotMatch(await textOf(page, '.logs'), /attempt 2/);
        await page.click('.fold');
        await shows(page, '.logs', /attempt 2\n/);
        await assertInert(page);
        const again = await reports.open('stuck.html');
        await shows(again, '.now', /attempt 1$/);
        await again.click('.now');
        await again.keyboard.press('ArrowDown');
        await again.keyboard.press('ArrowDown');
        await shows(again, '.now', /attempt 2$/);
    },

    async 'programs: a late failure opens with the last fault in view'(reports) {
        reports.write('late.yaml', `{version: 2, seeds: 1, duration: 5m,
            cluster: {process: command, nodes: 1, config: {run: [sh, -c, 'sleep 200; exit 1']}},
            timeline: [{at: 50s, pause: n1, for: 1s}]}`);
        reports.run('run', 'late.yaml', '--html', 'late.html');
        const { from, to } = await viewOf(await reports.open('late.html'));
        assert.ok(from > 20 && from < 50 && to > 200, `${from} to ${to}`);
    },

    async 'programs: the first screen names the damaged file'(reports) {
        reports.write('lost.yaml', `{version: 2, seeds: 1, duration: 3s,
            cluster: {process: command, nodes: 1, config: {run: [sh, -c,
                'f="<img src=x>"; [ -e a -a ! -s "$f" ] && exit 1; >a; sync; echo >"$f"; sleep 9']}},
            timeline: [{at: 1s, crash: n1, for: 1s}]}`);
        reports.run('run', 'lost.yaml', '--html', 'lost.html');
        const page = await reports.open('lost.html');
        await shows(page, 'header .clue', /on n1, .*<img src=x>/);
        assert.match(await textOf(page, 'header .clue code'), /^[^`]*<img src=x>$/);
        await page.click('.back');
        await shows(page, '.card .clue', /<img src=x>/);
        await assertInert(page);
    },

    async 'programs: call stacks, and coverage with its source'(reports) {
        reports.write('app.c', SOURCE);
        reports.write('app.yaml', `{version: 2, seeds: 1, duration: 3s,
            cluster: {process: command, nodes: 1, config: {run: [./app]}},
            timeline: [{at: 1s, crash: n1, disk: cached, for: 1s}]}`);
        execFileSync('cc', ['-g', 'app.c', '-o', 'app'], { cwd: reports.folder });
        reports.run('run', 'app.yaml', '--html', 'app.html', '--code-coverage', 'code');
        const page = await reports.open('app.html', { hash: '#tab=Files' });
        await page.click('.entry');
        await shows(page, '.stack', /^main \(app.c:4\)$/);
        await page.click('.code-link');
        await shows(page, '.no-fault .code-items', /^main$/);
        await shows(page, '.never .code-items', /^unused$/);
        await page.type('.code-tools input', 'repair');
        await page.click('.after-fault .code-items a');
        await shows(page, '.code-chosen.after-fault', /repair.*"\/usr\/bin\/env <\/script><img/);
        await assertInert(page);
        await page.goBack();
        await waitFor(page, () => document.querySelector('.code-tools input')?.value === 'repair');
        const phone = await reports.open('code/index.html', { width: 400, touch: true });
        await shows(phone, '.why', /66% of 3 lines/);
        await phone.type('.code-tools input', 'absent');
        await shows(phone, '.why', /^No file or function matches “absent”\.$/);
        assert.ok(await phone.evaluate(() => document.documentElement.scrollWidth <= 400));
    },

    async 'programs: the views follow the instant, and so does the address'(reports) {
        const page = await open(reports);
        await filter(page, '"tick 77"', 1);
        await page.click('.entry');
        await page.click('[name=Files]');
        await shows(page, '.now .bytes', /^77$/);
        await page.click('[name=Network]');
        await shows(page, '.now', /tick 77/);
        await page.keyboard.press('ArrowDown');
        await shows(page, '.payload', /tick 78/);
        const again = await open(reports, { hash: `#${(await viewOf(page)).address}` });
        await shows(again, '.network .now', /tick 78/);
        await again.click('.overview');
        await shows(again, '.now', /tick 9\d/);
    },

    async 'programs: markup, bidirectional and binary data stay text'(reports) {
        const page = await open(reports);
        await filter(page, '-tick -panic', 2);
        await page.select('.filters select', '3');
        await shows(page, '.filters', /^1 found/);
        await page.click('.entry');
        await shows(page, '.details pre', /^<img src=x>\\xe2\\x80\\xaegpj\\xff\.{900}end$/);
        await assertInert(page);
        await page.click('[name=Files]');
        await filter(page, 'renamed', 1);
        await shows(page, '.entry', /<img src=x>.* -> done/);
        await assertInert(page);
        await page.click('[name=Network]');
        await filter(page, 'sesame', 1);
        await page.click('.entry');
        await shows(page, '.payload', /PUT \/etc\/passwd[^]*<\/script><img src=x>\\u202egpj·/);
        await assertInert(page);
        await filter(page, 'abcdef', 1);
        await page.click('.entry');
        await shows(page, '.hex', /^0000 {2}00 01 02[^]*00f8 {2}f8 f9 fa fb fc fd fe ff/);
        await assertInert(page);
    },

    async 'programs: lost and delayed messages are listed and drawn'(reports) {
        const page = await open(reports, { hash: '#tab=Network' });
        await filter(page, 'lost tick', 9);
        await filter(page, 'delayed "tick 42"', 1);
        await page.evaluate(() => {
            window.drawn = new Set();
            CanvasRenderingContext2D.prototype.fillText = (text) => window.drawn.add(text);
            CanvasRenderingContext2D.prototype.setLineDash = (d) => window.drawn.add(d.join());
        });
        await page.click('.entry');
        await shows(page, '.facts', /delayed 1\.\d s\s+\d packets dropped/);
        await page.click('::-p-text(Zoom to messages)');
        await waitFor(page, () => ['3,3', '9,2', 'tick 41'].every((one) => window.drawn.has(one)));
    },

    async 'programs: bulk data is cut, and the view says so'(reports) {
        reports.write('bulk.pl', `${PROGRAM.split('$odd')[0]}syswrite S, "\\0" x 1e6;`
            + 'syswrite S, "x" x 50000 for 1..90; sleep 999');
        reports.write('bulk.yaml', SCENARIO.split('timeline')[0].replace('program', 'bulk'));
        assert.equal(reports.run('run', 'bulk.yaml', '--html', 'bulk.html'), 0);
        const payloads = Object.values(JSON.parse(reports.parts('bulk.html')['payloads-0']));
        const kept = payloads.join('');
        const limit = Math.max(...payloads.map((payload) => payload.length));
        assert.ok(kept.length > 2 ** 21 && kept.length <= 2 ** 22, `${kept.length} bytes`);
        const page = await reports.open('bulk.html', { hash: '#tab=Network' });
        await shows(page, '.omitted', new RegExp(`cut after ${limit} bytes`));
        await filter(page, '-xxxx -connection', '[1-9]\\d*');
        await page.click('.entry');
        await shows(page, '.payload', new RegExp(`The first ${limit} of \\d+ bytes`));
    },

    async 'every lost item is marked, and plotted with the other outcomes'(reports) {
        for (const [model, add, read] of [['set', 'add', 'read'], ['queue', 'enqueue', 'drain']]) {
            reports.write('items.lua', FORGETFUL.replaceAll('ADD', add).replace('READ', read));
            reports.write('items.yaml', 'version: 2\nseeds: 1\nduration: 1s\n'
                + `cluster: {process: items.lua, nodes: 1}\nworkload: {model: ${model}}\n`);
            reports.run('run', 'items.yaml', '--html', 'items.html');
            const page = await reports.open('items.html');
            assert.deepEqual((await textOf(page, '.lost-items')).split('\n'),
                             Array.from({ length: 12 }, (_, i) => `${add} ${11 + i}`));
            await shows(page, '.latency', /19 ok.*1 failed.*1 unknown.*12 acknowledged, then lost/);
            const offset = await page.$eval('.latency canvas', (canvas) => {
                const { width, height } = canvas;
                const { data } = canvas.getContext('2d').getImageData(0, 0, width, height);
                const red = data.findIndex((r, i) => i % 4 === 0 && r - data[i + 1] > 150) / 4;
                return { x: red % width, y: red / width };
            });
            await page.click('.latency canvas', { offset });
            await shows(page, '.details h3', /later lost/);
            const plot = () => page.$eval('.latency canvas', (canvas) => canvas.toDataURL());
            const before = await plot();
            await page.keyboard.press('+');
            await page.evaluate(() => new Promise(requestAnimationFrame));
            assert.notEqual(await plot(), before, 'the plot follows the axis of the lanes');
        }
    },
};
