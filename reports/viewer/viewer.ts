/* SPDX-License-Identifier: Apache-2.0 */
/* Begins here: unpacks the report and opens the page that the address names. */
import { link, View } from './address';
import { codeLink, hasCodePage, openCodePage } from './code_page';
import { ComparePage } from './compare_page';
import { button, element } from './element';
import { restoreCell } from './fault_matrix';
import { readLines, readReport, readRun, type ReportData } from './report_data';
import { runContext } from './run_context';
import { Run } from './run_index';
import { RunPage } from './run_page';
import { hasFailed } from './scenario_state';
import { suitePage } from './suite_page';
import { startTheme, toggleTheme } from './theme';

const runs = new Map<number, Run>(); /* those that were opened */
let page = new AbortController(); /* ends what the open page listens to */
let suiteScroll = 0; /* where the first page was left; Back does not always restore that */

async function runAt(index: number): Promise<Run> {
    const run = runs.get(index) ?? new Run(await readRun(index), (part) => readLines(part, index));
    runs.set(index, run);
    return run;
}

/* Only one run was made, or one scenario failed, in one way, and there is no fault matrix. */
function isAboutOneRun({ runs, suite = [], search, config }: ReportData): boolean {
    return runs.length === 1 && suite.length === 1 && !search?.matrices?.length && !config
        && (hasFailed(suite[0]) ? runs[0].mood === 'bad'
            : suite[0].runs.length === 1 && suite[0].not_run === 0);
}

function hasRuns({ runs, suite }: ReportData): boolean {
    return runs.length > 0 || suite !== undefined;
}

function missingRun(report: ReportData, wanted: string): HTMLElement {
    const back = element('a', 'back', '‹ First page');
    back.href = link({});
    return element('header', '', back, element('h1', '', 'This report has no such run'),
        element('p', 'why', `The link asks for “${wanted}”. The runs are numbered from 0, and `
            + `there are ${String(report.runs.length)}. The link may belong to another report.`));
}

/* wanted: the number of one run, or of two to compare. */
async function openRuns(report: ReportData, place: HTMLElement, view: View,
                        wanted: string[]): Promise<void> {
    if (!wanted.every((one) => /^\d+$/.test(one) && Number(one) < report.runs.length)) {
        place.replaceChildren(missingRun(report, wanted.join()));
        return;
    }
    const sides = await Promise.all(wanted.map(Number).map(async (index) =>
        ({ index, run: await runAt(index) })));
    if (view.signal.aborted)
        return;
    const [{ index, run }] = sides;
    const opened = sides.length > 1 ? new ComparePage(sides[0], sides[1], view)
        : new RunPage(run, view, runContext(report, index, view));
    place.replaceChildren(opened.root);
    scrollTo(0, 0);
    opened.open();
}

async function openPage(report: ReportData, place: HTMLElement): Promise<void> {
    page.abort();
    page = new AbortController();
    const view = new View(page.signal);
    const several = report.runs.length !== 1 || report.suite !== undefined;
    const isCode = hasCodePage() && (view.has('code') || !hasRuns(report));
    if (isCode) {
        await openCodePage(place, view, hasRuns(report));
    } else if (view.has('compare')) {
        await openRuns(report, place, view, view.get('compare').split(','));
    } else if (several && !view.has('run') && (view.has('all') || !isAboutOneRun(report))) {
        view.keepAsOverview();
        place.replaceChildren(suitePage(report, view));
        scrollTo(0, suiteScroll);
        restoreCell(view);
    } else {
        await openRuns(report, place, view, [view.get('run') || '0']);
    }
    if (hasCodePage() && !isCode)
        place.querySelector('header')?.append(codeLink());
    document.title = `${place.querySelector('h1')?.textContent ?? ''} · muster report`;
}

function fail(place: HTMLElement, error: unknown): void {
    const text = error instanceof Error ? error.message : String(error);
    place.replaceChildren(element('header', 'bad', element('h1', '', 'This report cannot be shown'),
                                  element('p', 'why', text)));
    document.documentElement.dataset.state = 'failed';
}

async function start(): Promise<void> {
    const place = document.getElementById('page');
    if (!place)
        return;
    startTheme();
    const theme = button('tool theme', toggleTheme, '◐');
    theme.setAttribute('aria-label', 'Light or dark');
    document.body.append(theme);
    try {
        const report = await readReport();
        const open = () => {
            if (place.querySelector('.suite'))
                suiteScroll = scrollY;
            openPage(report, place).catch((error: unknown) => { fail(place, error); });
        };
        addEventListener('hashchange', open);
        await openPage(report, place);
        document.documentElement.dataset.state = 'ready';
    } catch (error) {
        fail(place, error);
    }
}

/* Headless browsers take a screenshot at the `load` event, which waits for an open frame. */
async function delayLoad(work: Promise<void>): Promise<void> {
    const frame = element('iframe');
    frame.hidden = true;
    document.body.append(frame);
    frame.contentDocument?.open();
    try {
        await work;
    } finally {
        frame.contentDocument?.close();
        frame.remove();
    }
}

/* The script stands before the data, so that it can say when a file was cut off. */
document.addEventListener('DOMContentLoaded', () => { void delayLoad(start()); });
