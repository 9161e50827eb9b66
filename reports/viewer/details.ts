/* SPDX-License-Identifier: Apache-2.0 */
/* The panel beside the list: the chosen event with what led to it; or, if none is chosen, what
 * failed, why that matters, and how to run it again. */
import type { View } from './address';
import { button, element, prose } from './element';
import { eventRow, eventWords } from './event_row';
import { legend } from './legend';
import { longList } from './long_list';
import { payloadPreview, transferFacts } from './message_details';
import type { Span } from './report_data';
import type { Run } from './run_index';
import type { Moment, Scene } from './scene';
import { settingsList } from './settings_list';
import { stateTable } from './state_table';
import { command } from './terminal_text';
import { durationText } from './time_text';

const CAUSES_SHOWN = 10;
const EFFECTS_SHOWN = 8;
const KEYS = [['← →', 'move the view'], ['+ −', 'zoom'], ['0', 'show the whole run'],
    ['F', 'go to the failure'], ['1–9', 'go to a step'], ['↑ ↓', 'select the previous or next row'],
    ['C', 'select its cause'], ['N', 'show the next node at the selected time'],
    [', .', 'show that node earlier or later'], ['/', 'search'], ['Esc', 'clear the selection']];

function section(heading: string, ...content: (Node | string)[]): HTMLElement {
    return element('section', '', element('h2', '', heading), ...content);
}

/* Rows of events, of which the rest appears on a click. */
function rows(scene: Scene, view: View, name: string, records: number[],
              shown: number): HTMLElement {
    return element('div', 'chain', ...longList(view, `${name}-${String(scene.chosen)}`, records,
                                               shown, (record) => eventRow(scene, record, 1e7)));
}

/* A section that appears when its content is ready, if there is any. */
function lateSection(heading: string, content: Promise<HTMLElement | null>): HTMLElement {
    const root = section(heading);
    root.hidden = true;
    void content.catch((error: unknown) => String(error)).then((node) => {
        root.append(node ?? '');
        root.hidden = !node;
    });
    return root;
}

/* The whole message of an event, if its heading shows only the beginning. */
async function contents(run: Run, record: number): Promise<HTMLElement | null> {
    const { k, data } = JSON.parse(await run.line(record)) as { k: string; data?: string };
    if (k === 'lost' && run.cause[record] >= 0)
        return contents(run, run.cause[record]);
    if (!data || !['out.send', 'in.message'].includes(k) || !run.words(record).endsWith('…'))
        return null;
    const bytes = Uint8Array.from(data, (byte) => byte.charCodeAt(0));
    return element('pre', '', new TextDecoder().decode(bytes));
}

async function callStack(run: Run, record: number): Promise<HTMLElement | null> {
    const { stack } = JSON.parse(await run.line(record)) as { stack?: string };
    if (!stack)
        return null;
    const bytes = Uint8Array.from(stack.replaceAll(' < ', '\n'), (byte) => byte.charCodeAt(0));
    return element('pre', 'stack', new TextDecoder().decode(bytes));
}

function activeFaults(run: Run, time: number): HTMLElement[] {
    return run.faultsBetween(time, time).filter((span) => span.to > span.from)
        .map((span) => element('p', 'active', `Active fault: ${span.words ?? ''}`));
}

function headingAndBody(run: Run, view: View, record: number): HTMLElement[] {
    const transfer = run.traffic.find((one) => one.record === record);
    const line = run.data.programs?.logs.rows.find((row) => row[0] === record);
    if (transfer?.socket)
        return [element('h3', '', transfer.route), transferFacts(transfer),
            element('p', 'label', transfer.text),
            lateSection('Payload', payloadPreview(run, view, transfer))];
    if (line)
        return [element('h3', '', `Output of ${run.nodeOf(record)}`),
            section(run.data.unusual?.includes(record)
                ? 'A fault-free run prints no such line' : '', element('pre', '', line[1]))];
    return [element('h3', '', ...eventWords(run, record)),
        lateSection('Message', contents(run, record)),
        lateSection('Call stack', callStack(run, record))];
}

function spanWords({ what, words = what, more }: Span): string {
    return `${what === 'store_knows' ? 'leader record: ' : ''}${words}${more ? ` (${more})` : ''}`;
}

function eventHead(scene: Scene, record: number, heading: HTMLElement): HTMLElement[] {
    const { run } = scene;
    const before = run.failedAt === null ? 0 : run.failedAt - run.time[record];
    const relation = run.failedAt === null ? ''
        : before > 0 ? `, ${durationText(before)} before the failure` : ', at the failure';
    return [button('close', () => { scene.choose(-1); }, 'Close'), heading,
        element('p', 'faint', `${run.timeText(run.time[record], 1e6)}${relation}`),
        ...activeFaults(run, run.time[record])];
}

function describeEvent(scene: Scene, view: View, record: number): HTMLElement[] {
    const { run } = scene;
    if (!run.isRecorded(record))
        return describeUnrecorded(scene, view, record);
    const causes = run.causes(record);
    const effects = Array.from(run.effects(record))
        .sort((a, b) => run.weight[b] - run.weight[a] || a - b);
    const [heading, ...body] = headingAndBody(run, view, record);
    const parts = [...eventHead(scene, record, heading), ...body];
    const chain = [causes.length
        ? section('Because', rows(scene, view, 'causes', causes, CAUSES_SHOWN))
        : element('p', 'faint', run.data.programs ? '' : 'Nothing in this run caused it.')];
    if (effects.length)
        chain.push(section('It led to', rows(scene, view, 'effects', effects, EFFECTS_SHOWN)));
    const state = lateSection('Node state after this step', stateTable(run, record));
    /* Where there are arrows, the chart already shows the causes. */
    parts.push(...run.data.messages.length ? [state, ...chain] : [...chain, state]);
    const line = element('pre', '', '…');
    parts.push(section(`Record ${run.numberOf(record).toLocaleString('en')} of the trace`, line));
    run.line(record).then((text) => { line.textContent = text; },
                          (error: unknown) => { line.textContent = String(error); });
    return parts;
}

/* A step that has left no record: what ends with it, and the steps that came before. */
function describeUnrecorded(scene: Scene, view: View, event: number): HTMLElement[] {
    const { run } = scene;
    const [time, lane] = [run.time[event], run.lane[event]];
    const ending = run.spansOf(lane).between(time, time).filter((span) => span.to === time)
        .map((span) => element('p', 'state',
            `Until now: ${spanWords(span)}, since ${run.timeText(span.from, 1e9)}`));
    const earlier = run.steps.filter((step) => step.time < time).map((step) => step.record);
    return [...eventHead(scene, event, element('h3', '', run.words(event))), ...ending,
        element('p', 'faint', 'This happens by itself as time passes, so it has no record.'),
        ...earlier.length
            ? [section('Steps before it', rows(scene, view, 'steps', earlier, CAUSES_SHOWN))] : [],
        lateSection('Node state', stateTable(run, run.recordAt(time), lane))];
}

/* A lane at a time: what lasts there, the state of the nodes, and the lane's last events. */
function describeMoment(scene: Scene, view: View, { lane, time }: Moment): HTMLElement[] {
    const { run } = scene;
    const { name = '', kind } = run.lanes.find(({ id }) => id === lane) ?? {};
    const at = (when: number) => run.timeText(when, 1e9);
    const spans = run.spansOf(lane).between(time, time)
        .filter((span) => span.what !== 'fault' && (span.to > time || span.to >= run.ended))
        .map((span) => element('p', 'state', `${spanWords(span)}, since ${at(span.from)}`));
    const last = Array.from(run.between(0, time, 1).filter((one) => run.lane[one] === lane)
        .subarray(-EFFECTS_SHOWN));
    return [button('close', () => { scene.choose(-1); }, 'Close'),
        element('h3', '', `${name} at ${at(time)}`),
        element('p', 'faint', time > run.ended ? `The run ended at ${at(run.ended)}.` : ''),
        ...spans, ...activeFaults(run, time),
        ...kind === 'member' && time >= run.time[0]
            ? [lateSection('Node state', stateTable(run, run.recordAt(time), lane))] : [],
        ...last.length
            ? [section('Last events here', rows(scene, view, 'last', last, EFFECTS_SHOWN))] : []];
}

function describeRun(run: Run): HTMLElement[] {
    const { data } = run;
    const parts = [];
    if (data.records.all > run.count)
        parts.push(section('A long run', element('p', '',
            `This run has ${data.records.all.toLocaleString('en')} events, too many for a browser. `
            + `The report has ${run.count.toLocaleString('en')}: all near the steps and the end, `
            + 'but only the main ones where the overview strip is hatched.')));
    if (data.property && data.rule)
        parts.push(section(`The rule: ${data.property}`, element('p', '', ...prose(data.rule)),
                           element('p', 'faint', ...prose(data.explain ?? ''))));
    if (data.text)
        parts.push(section('Failure message', element('pre', '', data.text)));
    if (data.command)
        parts.push(section('Reproduce', command(data.command)));
    const signs = legend(run);
    if (signs.childElementCount)
        parts.push(section('Legend', signs));
    const settings = settingsList(data.settings ?? {}, data.default_settings);
    if (settings)
        parts.push(section('Settings', settings));
    if (data.programs)
        parts.push(section('Before you share this report', element('p', 'faint',
            'It has logs and network payloads, which can contain secrets.')));
    parts.push(section('Keys', element('dl', 'keys', ...KEYS.flatMap(([keys, action]) =>
        [element('dt', '', keys), element('dd', '', action)]))));
    return parts;
}

export class Details {
    readonly root = element('section', 'details');

    constructor(private readonly scene: Scene, private readonly view: View) {
        this.root.setAttribute('aria-live', 'polite');
        this.root.tabIndex = -1;
    }

    update(): void {
        const { scene, view } = this;
        const { chosen, moment, run } = scene;
        if (this.root.contains(document.activeElement))
            this.root.focus({ preventScroll: true });
        this.root.classList.toggle('chosen', chosen >= 0 || moment !== null);
        this.root.replaceChildren(...chosen >= 0 ? describeEvent(scene, view, chosen)
            : moment ? describeMoment(scene, view, moment) : describeRun(run));
        this.root.scrollTop = 0;
    }
}
