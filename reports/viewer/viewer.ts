/* SPDX-License-Identifier: Apache-2.0 */
/* Begins here: unpacks the report and opens the page that the address names. */
import { readAddress } from './address';
import { codeLink, hasCodePage, openCodePage } from './code_page';
import { ComparePage } from './compare_page';
import { button, element } from './element';
import { readLines, readReport, readRun, type ReportData } from './report_data';
import { Run } from './run_index';
import { RunPage } from './run_page';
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
        && (suite[0].runs.length === 1 || runs[0].mood === 'bad');
}

function hasRuns({ runs, suite }: ReportData): boolean {
    return runs.length > 0 || suite !== undefined;
}

async function openPage(report: ReportData, place: HTMLElement): Promise<void> {
    page.abort();
    page = new AbortController();
    const { signal } = page;
    const address = readAddress();
    const several = report.runs.length !== 1 || report.suite !== undefined;
    const isCode = hasCodePage() && ('code' in address || !hasRuns(report));
    if (isCode) {
        await openCodePage(place, address, hasRuns(report), signal);
    } else if (several && 'compare' in address) {
        const [left, right] = address.compare.split(',').map(Number);
        const runs = [await runAt(left), await runAt(right)];
        if (signal.aborted)
            return;
        const view = new ComparePage({ run: runs[0], index: left }, { run: runs[1], index: right },
                                     signal);
        place.replaceChildren(view.root);
        view.draw();
    } else if (several && !('run' in address) && ('all' in address || !isAboutOneRun(report))) {
        place.replaceChildren(suitePage(report));
        scrollTo(0, suiteScroll);
    } else {
        const run = await runAt(Number(address.run || 0));
        if (signal.aborted)
            return;
        const view = new RunPage(run, address, several ? report.runs : [], signal);
        place.replaceChildren(view.root);
        scrollTo(0, 0);
        view.open();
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
