/* SPDX-License-Identifier: Apache-2.0 */
/* The first page of a report of several runs: what failed and why, then each scenario. */
import { go, link } from './address';
import { faultTable, growthPlot } from './campaign_search';
import { configFiles, coveredShare } from './config_coverage';
import { coverageTable } from './coverage_table';
import { element } from './element';
import { matrixSection, type FindingOpener } from './fault_matrix';
import { runName, type Cause, type ReportData, type RunHead, type ScenarioResult,
    type SeedResult } from './report_data';
import { seedStrip } from './small_charts';
import { numbersTable, numberText, numberWords, seriesChart, seriesOf } from './suite_numbers';
import { durationText } from './time_text';

const SHOWN_FIRST = ['leaderless_longest_ns', 'leaderless_ns']; /* of the numbers */
const FAILURES_LISTED = 12;
const FILTERED_FROM = 12; /* scenarios; fewer are seen at once */

function isFailed(run: SeedResult): boolean {
    return run.verdict !== 'passed' && run.expected_failure !== true;
}

function count(number: number, one: string): string {
    return `${number.toLocaleString('en')} ${one}${number === 1 ? '' : 's'}`;
}

function openRun(index: number, className: string, ...content: (Node | string)[]): HTMLElement {
    const a = element('a', className, ...content);
    a.href = link({ run: String(index) });
    return a;
}

function clues(run: RunHead): HTMLElement[] {
    return (run.clues ?? []).map((clue) => element('span', 'clue', clue));
}

function causeCard(report: ReportData, cause: Cause): HTMLElement {
    const scenario = report.suite?.[cause.scenario];
    const run = report.runs[cause.run];
    const share = report.campaign ? scenario?.defends ?? ''
        : `${String(cause.seeds.length)} of ${count(scenario?.runs.length ?? 0, 'seed')}`;
    return openRun(cause.run, 'card bad', element('span', 'share', share),
                   element('b', '', run.topic ?? run.title),
                   element('span', 'faint', run.scenario),
                   element('span', '', run.why ?? ''), ...clues(run),
                   element('span', 'open', `Open seed ${String(run.seed ?? 0)} ›`));
}

function runCard(run: RunHead, index: number): HTMLElement {
    return openRun(index, `card ${run.mood}`, element('b', '', run.title),
                   element('span', 'faint', runName(run)),
                   element('span', '', run.why ?? ''), ...clues(run));
}

/* The command that makes a report of a scenario, with the options that it had. */
function commandOf(scenario: ScenarioResult): string {
    return ['muster run', scenario.path,
            ...scenario.process ? ['--process', scenario.process] : [],
            ...scenario.with ? ['--with', scenario.with] : [], '--html report.html'].join(' ');
}

function messages({ warnings = [], notes = [] }: ScenarioResult): HTMLElement[] {
    const warned = warnings.map(({ text, file, line }) => element(
        'p', 'warning', text, ' ',
        element('span', 'faint', line ? `${file}:${String(line)}` : file)));
    return [...warned, ...notes.map((text) => element('p', 'warning', `Note: ${text}`))];
}

/* What a scenario's line opens: numbers, warnings, and each failure with its command. */
function scenarioBody(report: ReportData, index: number): HTMLElement {
    const scenario = report.suite?.[index];
    const body = element('div', 'body');
    if (!scenario)
        return body;
    if (scenario.defends && !report.campaign)
        body.append(element('p', 'faint', scenario.defends));
    if (scenario.error)
        body.append(element('p', 'warning', scenario.error));
    body.append(...messages(scenario));
    const links = element('p', 'links');
    report.runs.forEach((run, i) => {
        if (run.of === index)
            links.append(openRun(i, 'tool', `${runName(run)}: ${run.title}`));
    });
    if (links.childElementCount)
        body.append(links);
    else if (!scenario.error && scenario.path)
        body.append(element('p', 'faint', 'No run of it is in this report. To look at one:'),
                    element('pre', '', commandOf(scenario)));
    const numbers = numbersTable(scenario);
    if (numbers)
        body.append(numbers);
    const failed = scenario.runs.filter(isFailed);
    for (const run of failed.slice(0, FAILURES_LISTED))
        body.append(element('p', 'failure', element('b', '', `Seed ${String(run.seed)} `),
                            `${run.property ?? ''}: ${run.text ?? ''}`));
    if (failed.length > FAILURES_LISTED)
        body.append(element('p', 'faint', `and ${String(failed.length - FAILURES_LISTED)} more`));
    if (failed.length)
        body.append(element('pre', '', failed[0].reproduce ?? ''));
    return body;
}

/* The way to the first run of a scenario that the report has. */
function firstRun(report: ReportData, scenario: number): HTMLElement {
    const index = report.runs.findIndex((run) => run.of === scenario);
    return index < 0 ? element('span') : openRun(index, 'open', 'Open ›');
}

function scenarioLine(report: ReportData, scenario: ScenarioResult, index: number): HTMLElement {
    const failed = scenario.runs.map(isFailed);
    const bad = failed.filter(Boolean).length;
    const state = scenario.error ?? bad ? 'bad' : scenario.warnings?.length ? 'warned' : 'good';
    const share = scenario.error ? 'cannot run' : report.campaign ? scenario.defends ?? '' : bad
        ? `${String(bad)} of ${String(failed.length)} seeds failed` : count(failed.length, 'seed');
    const summary = element('summary', '', element('span', `mark ${state}`),
                            element('b', '', scenario.name), element('span', 'faint', share),
                            bad && !report.campaign ? seedStrip(failed, share)
                                : element('span', 'small-chart'));
    const shown = seriesOf(scenario).find((series) => SHOWN_FIRST.includes(series.name));
    summary.append(shown ? seriesChart(shown) : element('span', 'small-chart'),
                   element('span', 'faint', shown
                       ? `${numberWords(shown.name)} ${numberText(shown.name, shown.worst)}` : ''),
                   firstRun(report, index));
    const line = element('details', 'scenario', summary);
    line.id = `scenario-${String(index)}`;
    line.addEventListener('toggle', () => {
        if (line.childElementCount === 1)
            line.append(scenarioBody(report, index));
    });
    line.open = Boolean(report.campaign && scenario.notes?.length);
    return line;
}

function suiteHeader(suite: ScenarioResult[]): HTMLElement {
    const runs = suite.flatMap((scenario) => scenario.runs);
    const bad = suite.filter((one) => one.error !== undefined || one.runs.some(isFailed)).length;
    const title = bad ? `${String(bad)} of ${count(suite.length, 'scenario')} failed`
        : suite.length === 1 ? 'The scenario passed'
            : `All ${String(suite.length)} scenarios passed`;
    const simulated = runs.reduce((sum, run) => sum + run.simulated_ns, 0);
    const missing = suite.reduce((sum, one) => sum + one.not_run, 0);
    const facts = `${count(runs.length, 'run')}, ${durationText(simulated)} of simulated time`;
    return element('header', bad ? 'bad' : 'good', element('h1', '', title),
                   element('p', 'why', facts
                       + (missing ? `; ${count(missing, 'run')} did not take place` : '')));
}

function campaignHeader(suite: ScenarioResult[], runs: number, simulated: number): HTMLElement {
    const found = suite.filter((one) => one.runs.some(isFailed)).length;
    const broken = suite.some((one) => one.error !== undefined);
    const title = found ? `Fuzzing found ${count(found, 'distinct failure')}`
        : broken ? 'Fuzzing did not pass' : 'Fuzzing found no new failure';
    const facts = `${count(runs, 'run')}, ${durationText(simulated)} of simulated time`;
    return element('header', found || broken ? 'bad' : 'good', element('h1', '', title),
                   element('p', 'why', facts));
}

function section(heading: string, className: string, items: Node[]): HTMLElement {
    return element('section', '', element('h2', '', heading),
                   element('div', className, ...items));
}

/* All scenarios, those that failed first, and a field that leaves only some of them. */
function scenarioList(report: ReportData, suite: ScenarioResult[]): HTMLElement {
    const lines = suite.map((scenario, i) => ({ line: scenarioLine(report, scenario, i),
        text: `${scenario.name} ${scenario.path} ${scenario.defends ?? ''}`.toLowerCase(),
        failed: scenario.error !== undefined || scenario.runs.some(isFailed) }));
    const list = section('Scenarios', 'scenarios', [...lines.filter((one) => one.failed),
        ...lines.filter((one) => !one.failed)].map((one) => one.line));
    if (suite.length > FILTERED_FROM) {
        const filter = element('input', 'tool');
        filter.type = 'search';
        filter.placeholder = 'Only those with …';
        filter.setAttribute('aria-label', 'Filter scenarios');
        filter.addEventListener('input', () => {
            const wanted = filter.value.trim().toLowerCase();
            for (const { line, text } of lines)
                line.hidden = !text.includes(wanted);
        });
        list.querySelector('h2')?.append(filter);
    }
    return list;
}

/* A finding opens at its run. One without a run, such as a known one, opens at its line. */
function findingOpener({ suite = [], runs }: ReportData): FindingOpener {
    return (path) => {
        const index = suite.findIndex((scenario) => scenario.path === path);
        const run = runs.findIndex((one) => one.of === index);
        if (run >= 0)
            return () => { go({ run: String(run) }); };
        return index < 0 ? undefined : () => {
            const line = document.getElementById(`scenario-${String(index)}`) as HTMLDetailsElement;
            line.hidden = false;
            line.open = true;
            line.querySelector('summary')?.focus();
        };
    };
}

export function suitePage(report: ReportData): HTMLElement {
    const { suite, causes = [], runs, campaign } = report;
    if (!suite)
        return element('div', 'suite',
            element('header', '', element('h1', '', count(runs.length, 'run'))),
            section('Open one', 'cards', runs.map(runCard)));
    const page = element('div', 'suite', campaign
        ? campaignHeader(suite, campaign.runs, campaign.simulated_ns) : suiteHeader(suite));
    if (causes.length)
        page.append(section('Why they failed', 'cards',
            [...causes].sort((a, b) => b.seeds.length - a.seeds.length)
                .map((cause) => causeCard(report, cause))));
    page.append(scenarioList(report, suite), ...(report.search?.matrices ?? [])
        .map((matrix) => matrixSection(matrix, findingOpener(report))));
    if (report.search?.faults.length)
        page.append(section(report.search.still_growing ? 'Coverage was still growing'
            : report.search.leveled_off ? 'Coverage had leveled off'
                : 'Too few runs to judge coverage', 'wide', [growthPlot(report.search)]),
        section('Faults', 'wide', [faultTable(report.search)]));
    if (report.config)
        page.append(section(`Config coverage: ${coveredShare(report.config)}`, 'wide',
                            configFiles(report.config)));
    if (report.coverage && Object.keys(report.coverage).length)
        page.append(section('Rules that fired, by fault and role', 'wide',
                            [coverageTable(report.coverage)]));
    return page;
}
