/* SPDX-License-Identifier: Apache-2.0 */
/* The numbers of a scenario over its seeds: the usual value, the worst, and how they spread. */
import { element } from './element';
import type { Numbers, ScenarioResult } from './report_data';
import { distribution, largest } from './small_charts';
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
    recovery_longest_ns: 'from a fault to its recovery',
    handovers: 'hand-overs',
    recoveries: 'recoveries started',
    held_back: 'recoveries held back',
    store_commands: 'Redis commands',
};

export function numberWords(name: string): string {
    return WORDS[name] ?? name.replace(/_ns$/, '').replace(/_/g, ' ');
}

/* Numbers in groups, such as the rules that held an action back, as one list. */
function flat(numbers: Numbers): Record<string, number> {
    const all: Record<string, number> = {};
    for (const [name, value] of Object.entries(numbers)) {
        if (typeof value === 'number')
            all[name] = value;
        else
            for (const [inner, count] of Object.entries(flat(value)))
                all[`${name}: ${inner}`] = count;
    }
    return all;
}

export interface Series {
    name: string;
    values: number[]; /* of each seed, in their order */
    median: number;
    worst: number;
    worstSeed: number;
}

/* Every number that is not 0 in all runs. */
export function seriesOf(scenario: ScenarioResult): Series[] {
    const runs = scenario.runs.filter((run) => run.numbers)
        .map((run) => ({ seed: run.seed, numbers: flat(run.numbers ?? {}) }));
    const names = new Set(runs.flatMap((run) => Object.keys(run.numbers)));
    const elects = runs.some((run) => run.numbers.elections > 0);
    return [...names].filter((name) => elects || !name.includes('leader')).map((name) => {
        const values = runs.map((run) => run.numbers[name] ?? 0);
        const worst = largest(values);
        return { name, values, worst, worstSeed: runs[values.indexOf(worst)].seed,
            median: [...values].sort((a, b) => a - b)[(values.length - 1) >> 1] };
    }).filter((series) => series.worst > 0);
}

export function seriesChart(series: Series): HTMLElement {
    const text = `${numberText(series.name, series.median)} usually, `
        + `${numberText(series.name, series.worst)} at worst (seed ${String(series.worstSeed)})`;
    return distribution(series.values, `${numberWords(series.name)}: ${text}`);
}

/* A table with a line for each number. */
export function numbersTable(scenario: ScenarioResult): HTMLElement | null {
    const all = seriesOf(scenario);
    if (!all.length)
        return null;
    const head = element('tr');
    for (const title of ['', 'usual', 'worst', 'seed', 'over the seeds'])
        head.append(element('th', '', title));
    const table = element('table', 'numbers', element('thead', '', head));
    const body = element('tbody');
    for (const series of all)
        body.append(element('tr', '',
            element('th', '', numberWords(series.name)),
            element('td', 'value', numberText(series.name, series.median)),
            element('td', 'value', numberText(series.name, series.worst)),
            element('td', 'value', String(series.worstSeed)),
            element('td', 'faint', series.values.every((value) => value === series.worst)
                ? 'the same in all' : seriesChart(series))));
    table.append(body);
    return table;
}
