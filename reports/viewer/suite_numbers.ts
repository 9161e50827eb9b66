/* SPDX-License-Identifier: Apache-2.0 */
/* The numbers of a scenario over its seeds: the usual value, the worst, and how they spread. */
import { element } from './element';
import type { Numbers, ScenarioResult, SeedResult, Total, Totals } from './report_data';
import { count } from './scenario_state';
import { distribution } from './small_charts';
import { durationText } from './time_text';

/* A name in the data says what it is; those that end in _ns are times. */
export function numberText(name: string, value: number): string {
    return name.endsWith('_ns') ? durationText(value) : value.toLocaleString('en');
}

/* Words for names that would not be understood alone. */
const WORDS: Record<string, string> = {
    first_leader_ns: 'until the first leader',
    leaderless_ns: 'without a leader, in all',
    leaderless_longest_ns: 'without a leader, longest',
    recovery_longest_ns: 'unhealthy without recovery',
    handovers: 'hand-overs',
    recoveries: 'recoveries started',
    held_back: 'recoveries held back',
    store_commands: 'Redis commands',
};

export function numberWords(name: string): string {
    return WORDS[name] ?? name.replace(/_ns$/, '').replace(/_/g, ' ');
}

export interface Series extends Total {
    name: string;
    values: number[]; /* those that the usual value is taken from */
}

function isTotal(value: Total | Totals): value is Total {
    return typeof value.worst === 'number';
}

/* Numbers in groups, such as the rules that held an action back, as one list. */
function flat(totals: Totals, runs: Numbers[]): Series[] {
    return Object.entries(totals).flatMap(([name, total]) => {
        const all = runs.map((numbers) => numbers[name] as Numbers[string] | undefined);
        if (!isTotal(total))
            return flat(total, all.map((group) => typeof group === 'object' ? group : {}))
                .map((series) => ({ ...series, name: `${name}: ${series.name}` }));
        /* Runs without a value have a 0, and so come last. */
        const values = all.map((value) => Number(value ?? 0)).sort((a, b) => b - a);
        return { ...total, name, values: values.slice(0, total.runs) };
    });
}

/* The runs that the usual values are taken from. */
function countedRuns({ runs }: ScenarioResult): SeedResult[] {
    const whole = runs.filter((run) => !run.cut_short);
    return whole.length ? whole : runs;
}

/* Every number that is not 0 in all runs. */
export function seriesOf(scenario: ScenarioResult): Series[] {
    const all = flat(scenario.numbers ?? {}, countedRuns(scenario).map((run) => run.numbers ?? {}))
        .filter((series) => series.worst > 0);
    const elects = all.some((series) => series.name === 'elections');
    return all.filter((series) => elects || !series.name.includes('leader'));
}

function usualText(series: Series): string {
    return series.runs ? numberText(series.name, series.p50) : '–';
}

export function seriesChart(series: Series): HTMLElement {
    const text = `${usualText(series)} usually, `
        + `${numberText(series.name, series.worst)} at worst (seed ${String(series.worst_seed)})`;
    return distribution(series.values, `${numberWords(series.name)}: ${text}`);
}

function spread(series: Series): HTMLElement | string {
    if (series.runs < 2)
        return '';
    return series.values.every((value) => value === series.p50)
        ? `the same in all ${series.runs.toLocaleString('en')}` : seriesChart(series);
}

/* Which runs the usual values leave out. */
function leftOut(scenario: ScenarioResult, all: Series[]): string {
    const cut = scenario.runs.filter((run) => run.cut_short).length;
    const healthy = Math.max(...all.map((series) => countedRuns(scenario).length - series.runs));
    return [cut === scenario.runs.length
        ? 'Every run ended early at a failure, and so did these numbers.'
        : cut && `Usual values leave out ${count(cut, 'run')} that ended early at a failure.`,
    healthy && `Recovery times leave out ${count(healthy, 'run')} in which no member was `
        + 'unhealthy.',
    ].filter(Boolean).join(' ');
}

/* A table with a line for each number. */
export function numbersTable(scenario: ScenarioResult): HTMLElement | null {
    const all = seriesOf(scenario);
    if (!all.length)
        return null;
    const head = element('tr');
    for (const title of ['', 'usual', 'worst', 'seed', 'over the seeds'])
        head.append(element('th', '', title));
    const table = element('table', 'numbers',
        element('caption', 'faint', leftOut(scenario, all)), element('thead', '', head));
    const body = element('tbody');
    for (const series of all)
        body.append(element('tr', '',
            element('th', '', numberWords(series.name)),
            element('td', 'value', usualText(series)),
            element('td', 'value', numberText(series.name, series.worst)),
            element('td', 'value', String(series.worst_seed)),
            element('td', 'faint', spread(series))));
    table.append(body);
    return table;
}
