/* SPDX-License-Identifier: Apache-2.0 */
/* The first page of a report of several runs: what failed and why, then each scenario. */
import { go, link, type View } from './address';
import { faultTable, growthPlot } from './campaign_search';
import { configFiles, coveredShare } from './config_coverage';
import { coverageTable } from './coverage_table';
import { clueLines, element, prose } from './element';
import { matrixSection, type FindingOpener } from './fault_matrix';
import { runName, type Cause, type ReportData, type RunHead,
    type ScenarioResult } from './report_data';
import { count, hasFailed, isFailed, reservations } from './scenario_state';
import { seedStrip } from './small_charts';
import { numbersTable, numberText, numberWords, seriesChart, seriesOf } from './suite_numbers';
import { command, quoted, terminalText } from './terminal_text';
import { durationText } from './time_text';

const SHOWN_FIRST = ['leaderless_longest_ns', 'leaderless_ns']; /* of the numbers */
const FILTERED_FROM = 12; /* scenarios; fewer are seen at once */

function openRun(index: number, className: string, ...content: (Node | string)[]): HTMLElement {
    const a = element('a', className, ...content);
    a.href = link({ run: String(index) });
    return a;
}

function causeCard(report: ReportData, cause: Cause): HTMLElement {
    const scenario = report.suite?.[cause.scenario];
    const run = report.runs[cause.run];
    const share = report.campaign ? scenario?.defends ?? ''
        : `${String(cause.seeds.length)} of ${count(scenario?.runs.length ?? 0, 'seed')}`;
    const failure = run.mood === 'bad' ? undefined /* the run shows nothing wrong by itself */
        : scenario?.runs.find(({ seed }) => seed === cause.seeds[0]);
    return openRun(cause.run, 'card bad', element('span', 'share', share),
                   element('b', '', failure ? `Failed: ${failure.property ?? ''}`
                       : run.topic ?? run.title),
                   element('span', 'faint', run.scenario),
                   element('span', '', ...prose(failure?.text ?? run.why ?? '')),
                   ...clueLines(run.clues),
                   element('span', 'open', `Open seed ${String(run.seed ?? 0)} ›`));
}

function runCard(run: RunHead, index: number): HTMLElement {
    return openRun(index, `card ${run.mood}`, element('b', '', run.title),
                   element('span', 'faint', runName(run)),
                   element('span', '', ...prose(run.why ?? '')), ...clueLines(run.clues));
}

/* The command that makes a report of a scenario, with the options that it had. */
function commandOf(scenario: ScenarioResult): string {
    return ['muster', 'run', scenario.path,
            ...scenario.process ? ['--process', scenario.process] : [],
            ...scenario.with ? ['--with', scenario.with] : [],
            '--html', 'report.html'].map(quoted).join(' ');
}

/* What a scenario's line opens: its runs, its lines from the terminal, and its numbers. */
function scenarioBody(report: ReportData, scenario: ScenarioResult, index: number): HTMLElement {
    const body = element('div', 'body');
    const printed = report.printed.scenarios.at(index) ?? '';
    if (scenario.defends && !report.campaign)
        body.append(element('p', 'faint', scenario.defends));
    if (scenario.error)
        body.append(element('p', 'warning', ...prose(scenario.error)));
    /* Those from loading the file are not among its lines. */
    for (const { text, file, line } of printed ? scenario.warnings ?? [] : [])
        if (!printed.includes(text))
            body.append(element('p', 'warning', ...prose(text), ' ',
                                element('span', 'faint', line ? `${file}:${String(line)}` : file)));
    const links = element('p', 'links');
    report.runs.forEach((run, i) => {
        if (run.of === index)
            links.append(openRun(i, 'tool', `${runName(run)}: ${run.title}`));
    });
    if (links.childElementCount)
        body.append(links);
    else if (!scenario.error && scenario.path)
        body.append(element('p', 'faint', 'No run of it is in this report. To look at one:'),
                    command(commandOf(scenario)));
    const failed = scenario.runs.find(isFailed);
    if (printed)
        body.append(terminalText(printed));
    else if (failed)
        body.append(element('p', 'failure', ...prose(failed.text ?? '')));
    if (failed?.reproduce)
        body.append(command(failed.reproduce));
    body.append(element('div', 'wide', numbersTable(scenario) ?? ''));
    return body;
}

/* The way to the first run of a scenario that the report has. */
function firstRun(report: ReportData, scenario: number): HTMLElement {
    const index = report.runs.findIndex((run) => run.of === scenario);
    return index < 0 ? element('span') : openRun(index, 'open', 'Open ›');
}

function outcome(report: ReportData, scenario: ScenarioResult): string {
    const { error, not_played, not_run, runs, defends } = scenario;
    const bad = runs.filter(isFailed).length;
    if (error !== undefined || not_played !== undefined)
        return !error ? 'skipped' : report.campaign ? 'did not pass' : 'cannot run';
    if (report.campaign)
        return defends ?? '';
    return [bad ? `${String(bad)} of ${count(runs.length, 'seed')} failed`
        : runs.length && count(runs.length, 'seed'),
    not_run && `${count(not_run, 'seed')} not run`, reservations(scenario)]
        .filter(Boolean).join(', ');
}

function scenarioLine(report: ReportData, scenario: ScenarioResult, index: number,
                      view: View): HTMLElement {
    const failed = scenario.runs.map(isFailed);
    const bad = failed.includes(true);
    const state = hasFailed(scenario) ? 'bad'
        : scenario.not_run || scenario.warnings?.length ? 'warned' : 'good';
    const share = outcome(report, scenario);
    const summary = element('summary', '', element('span', `mark ${state}`),
                            element('b', '', scenario.name), element('span', 'faint', share),
                            bad && !report.campaign ? seedStrip(failed, share)
                                : element('span', 'small-chart'));
    const shown = seriesOf(scenario).find((series) => SHOWN_FIRST.includes(series.name));
    summary.append(shown ? seriesChart(shown) : element('span', 'small-chart'),
                   element('span', 'faint', shown
                       ? `${numberWords(shown.name)}: up to ${numberText(shown.name, shown.worst)}`
                       : ''),
                   firstRun(report, index));
    const line = view.keepOpen(String(index), element('details', 'scenario', summary));
    const fill = () => {
        if (line.open && line.childElementCount === 1)
            line.append(scenarioBody(report, scenario, index));
    };
    line.id = `scenario-${String(index)}`;
    line.addEventListener('toggle', fill);
    fill();
    return line;
}

function suiteHeader(suite: ScenarioResult[]): HTMLElement {
    const runs = suite.flatMap((scenario) => scenario.runs);
    const bad = suite.filter(hasFailed).length;
    const unfinished = suite.filter((one) => one.not_run > 0).length;
    const all = count(suite.length, 'scenario');
    const title = bad ? `${String(bad)} of ${all} failed`
        : unfinished ? `${String(unfinished)} of ${all} did not run in full`
            : suite.length === 1 ? 'The scenario passed' : `All ${all} passed`;
    const simulated = runs.reduce((sum, run) => sum + run.simulated_ns, 0);
    const missing = suite.reduce((sum, one) => sum + one.not_run, 0);
    const reserved = suite.filter(reservations).length;
    const facts = [count(runs.length, 'run')
        + (simulated ? `, ${durationText(simulated)} of simulated time` : ''),
    missing && `${count(missing, 'run')} did not take place`,
    reserved && `${count(reserved, 'scenario')} with warnings, notes or checks that are off`];
    return element('header', bad ? 'bad' : unfinished ? '' : 'good', element('h1', '', title),
                   element('p', 'why', facts.filter(Boolean).join('; ')));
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
function scenarioList(report: ReportData, suite: ScenarioResult[], view: View): HTMLElement {
    const lines = suite.map((scenario, i) => ({ line: scenarioLine(report, scenario, i, view),
        text: `${scenario.name} ${scenario.path} ${scenario.defends ?? ''}`.toLowerCase(),
        failed: hasFailed(scenario) }));
    const list = section('Scenarios', 'scenarios', [...lines.filter((one) => one.failed),
        ...lines.filter((one) => !one.failed)].map((one) => one.line));
    if (suite.length > FILTERED_FROM) {
        const filter = element('input', 'tool');
        filter.type = 'search';
        filter.placeholder = 'Only those with …';
        filter.setAttribute('aria-label', 'Filter scenarios');
        const apply = () => {
            const wanted = filter.value.trim().toLowerCase();
            for (const { line, text } of lines)
                line.hidden = !text.includes(wanted);
        };
        view.keepValue('filter', filter);
        filter.addEventListener('input', apply);
        apply();
        list.querySelector('h2')?.append(filter);
    }
    return list;
}

/* A finding opens at its run. One without a run, such as a known one, opens at its line. */
function findingOpener({ suite = [], runs }: ReportData): FindingOpener {
    return (path, cell) => {
        const index = suite.findIndex((scenario) => scenario.path === path);
        const run = runs.findIndex((one) => one.of === index);
        if (run >= 0)
            return () => { go({ run: String(run), cell }); };
        return index < 0 ? undefined : () => {
            const line = document.getElementById(`scenario-${String(index)}`) as HTMLDetailsElement;
            line.hidden = false;
            line.open = true;
            line.querySelector('summary')?.focus();
        };
    };
}

/* The closing lines of the command say what a pass leaves out, so they are always in view. */
function printedSection({ printed }: ReportData, view: View): HTMLElement[] {
    const { summary = '', verbose, messages = '', lacks_messages } = printed;
    const text = messages + (lacks_messages ? '… and more messages\n' : '') + summary;
    const more = verbose ? [view.keepOpen('verbose', element('details', 'verbose',
        element('summary', '', 'The longer summary of --verbose'), terminalText(verbose)))] : [];
    return text ? [section('Terminal output', 'printed', [terminalText(text), ...more])] : [];
}

export function suitePage(report: ReportData, view: View): HTMLElement {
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
    if (report.config) /* it was asked for, and the lists below can be long */
        page.append(section(`Config coverage: ${coveredShare(report.config)}`, 'wide',
                            configFiles(report.config, view)));
    page.append(...printedSection(report, view), scenarioList(report, suite, view),
        ...(report.search?.matrices ?? [])
            .map((matrix, index) => matrixSection(matrix, index, findingOpener(report), view)));
    if (report.search?.faults.length)
        page.append(section(report.search.still_growing ? 'Coverage was still growing'
            : report.search.leveled_off ? 'Coverage had leveled off'
                : 'Too few runs to judge coverage', 'wide', [growthPlot(report.search)]),
        section('Faults', 'wide', [faultTable(report.search)]));
    if (report.coverage && Object.keys(report.coverage).length)
        page.append(section('Rules that fired, by fault and role', 'wide',
                            coverageTable(report.coverage)));
    return page;
}
