/* SPDX-License-Identifier: Apache-2.0 */
/* The figures in a report are the true ones, and those that the terminal prints. */
import assert from 'node:assert/strict';
import { shows, textOf } from './report_pages.js';

/* It claims the lead after `wait`, and repeats that claim and a word at each `every`. */
const CLAIMER = `sleep(config.wait)
while true do leading(true) print("working") sleep(config.every) end`;

function compare(reports, name, ...changes) {
    reports.once(name, { 'claimer.lua': CLAIMER, 'claimer.yaml': `{version: 2, seeds: 1,
        duration: 20s, cluster: {process: claimer.lua, nodes: 1, config: {wait: 3s, every: 1s}}}` },
    'run', 'claimer.yaml', ...changes.flatMap((change) => ['--with', change]));
    return reports.open(name, { hash: '#compare=0,1' });
}

async function settingsOf(reports, name, config) {
    reports.once(`${name}.html`, { [`${name}.yaml`]: `{version: 2, seeds: 1, duration: 1s,
        cluster: {nodes: 1, config: ${config}}}` }, 'run', `${name}.yaml`);
    const page = await reports.open(`${name}.html`);
    return Object.fromEntries(await page.$$eval('.settings dt', (keys) =>
        keys.map((key) => [key.textContent, key.nextSibling.textContent])));
}

/* Open the scenario's line. Returns the page, and a row's usual and worst value from both. */
async function statistics(reports, name, timeline) {
    const printed = reports.once(`${name}.html`, { [`${name}.yaml`]: `{version: 2, seeds: 1..20,
        duration: 3m, cluster: {nodes: 3, config: {lease_ttl: 25100ms}}, ${timeline}}` },
    'run', `${name}.yaml`, '--stats');
    const page = await reports.open(`${name}.html`, { hash: '#all=&open=0' });
    const row = async (label) => {
        const [usual, , worst] = printed.split('\n').find((line) => line.startsWith(`  ${label}`))
            .slice(32).trim().split(/ {2,}/).map((text) => text.replace('.0 ', ' '));
        const rows = await page.$$eval('.numbers tbody tr', (all) =>
            all.map((one) => [...one.cells].map((cell) => cell.textContent)));
        assert.deepEqual(rows.find(([first]) => first === label).slice(1, 3), [usual, worst]);
        return usual;
    };
    return { page, printed, row };
}

export const figureChecks = {
    async 'figures: settings have their exact values'(reports) {
        const long = await settingsOf(reports, 'long-lease',
            "{cluster: 'sessions', lease_ttl: 150s, poll_interval: 2h, quorum_threshold: 0.625}");
        assert.deepEqual(
            [long.cluster, long.lease_ttl, long.poll_interval, long.quorum_threshold],
            ['sessions', '150 s', '2 h', '0.625']);
        const short = await settingsOf(reports, 'short-lease',
                                       '{lease_ttl: 10500ms, stop_time: 100250us}');
        assert.deepEqual([short.lease_ttl, short.stop_time, short['thresholds.circuit_open_duration']],
                         ['10.5 s', '100.25 ms', '5 min']);
    },

    async 'figures: a list among the settings is whole'(reports) {
        const settings = await settingsOf(reports, 'chain', `{orchestrator: enhanced,
            recovery_actions: {cool: {}, vent: {}}, recovery_policies: {heat: {escalation_chain: [
                {action: cool, params: {note: "a, b: {c}]"}}, {action: vent}]}}}`);
        assert.match(settings['recovery_policies.heat.escalation_chain'],
                     /^\[{action: cool, .*"a, b: {c}]"}}, {action: vent.*}]$/);
        assert.equal(settings['action_backoff.cap'], '8 s');
    },

    async 'figures: runs that ended early do not lower the usual values'(reports) {
        const { page, printed, row } = await statistics(reports, 'early-end', `timeline: [
            {at: 30s, for: 30s, crash: leader, as: first},
            {at: 120s, health: {follower: {failed_components: 2}}}],
            expect: [{after: 30s, by: 51s, leader: {not: first}}]`);
        const { runs } = JSON.parse(reports.parts('early-end.html').report).suite[0];
        const times = runs.filter((run) => run.verdict === 'passed')
            .map((run) => run.numbers.recovery_longest_ns).sort((a, b) => a - b);
        assert.ok(times.length > 2 && times.length < 10, 'most runs must fail');
        assert.equal(await row('unhealthy without recovery'),
                     `${Math.floor(times[(times.length - 1) >> 1] / 1e8) / 10} s`);
        assert.equal(await row('recoveries started'), '1');
        for (const text of [printed, await textOf(page, 'caption')])
            assert.match(text, new RegExp(`leave out ${20 - times.length} runs that ended early`));
    },

    async 'figures: a run without a fault has no recovery time'(reports) {
        const { page, printed, row } = await statistics(reports, 'rare-fault',
            `timeline: [{when: leader_elected, of: n1, optional: true,
                health: {n2: {failed_components: 2}}}]`);
        const healthy = JSON.parse(reports.parts('rare-fault.html').report).suite[0].runs
            .filter((run) => !run.numbers.recovery_longest_ns).length;
        assert.ok(healthy > 10 && healthy < 20, 'most runs must have no fault');
        assert.ok(parseFloat(await row('unhealthy without recovery')) > 0);
        assert.equal(await row('recoveries started'), '0');
        for (const text of [printed, await textOf(page, 'caption')])
            assert.match(text, new RegExp(`leave out ${healthy} runs in which no member was`));
    },

    async 'figures: runs part when only one has a leader'(reports) {
        const page = await compare(reports, 'waits.html', 'wait=3s', 'wait=6s,every=2s');
        assert.match(await textOf(page, '.why'),
                     /first at 3\.00 s: “n1 leads” happens in .*wait=3s.*comes at 6\.00 s\.$/);
        assert.match(await textOf(page, '.pairs .first'), /3\.0 s\s+n1 leads\s+6\.0 s\s+n1 leads/);
        const run = await reports.open('waits.html', { hash: '#run=0' });
        assert.equal((await run.$$('.steps li')).length, 1, 'a repeated claim is no election');
        await shows(run, '.events .rows', /n1 leads[^]*n1 still leads/);
    },

    async 'figures: an event that repeats is paired by its time, not its count'(reports) {
        const page = await compare(reports, 'paces.html', 'every=1s', 'every=2s');
        assert.match(await textOf(page, '.why'),
                     /first at 4\.00 s: “.*working” happens in .*every=1s.*not at that point in/);
    },

    async 'figures: no time on the axis is partly covered or cut off'(reports) {
        const page = await reports.open('run.html');
        const clashes = await page.evaluate(async () => {
            const found = [];
            let [texts, flags] = [[], 0];
            CanvasRenderingContext2D.prototype.fillText = function (text, left, y) {
                if (this.canvas.className === 'chart' && y === 12)
                    texts.push({ text, left, right: left + this.measureText(text).width });
            };
            dispatchEvent(new KeyboardEvent('keydown', { key: '0' }));
            for (let width = 700; width < 1400; width += 23) {
                document.querySelector('.chart').style.width = `${width}px`;
                texts = [];
                dispatchEvent(new Event('resize'));
                await new Promise(requestAnimationFrame);
                const flag = texts.find(({ text }) => text === 'failed here');
                flags += Number(flag !== undefined);
                found.push(...texts.filter((one) => one !== flag && (one.right > width
                    || (flag && one.right > flag.left - 6 && one.left < flag.right + 6))));
            }
            return flags ? found : 'no flag was drawn';
        });
        assert.deepEqual(clashes, []);
    },
};
