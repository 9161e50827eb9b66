/* SPDX-License-Identifier: Apache-2.0 */
/* One event as a line of text: its time, its words, and the number of the step if it is one. */
import { button, element, prose } from './element';
import type { Run } from './run_index';
import type { Scene } from './scene';

const WEIGHTS = ['traffic', 'minor', '', 'headline'];

export function eventWords(run: Run, record: number): (Node | string)[] {
    return run.isDamage(record) ? prose(run.words(record)) : [run.words(record)];
}

/* span: how much time the list covers; it decides how exact the times are. */
export function eventRow(scene: Scene, record: number, span: number): HTMLButtonElement {
    const { run } = scene;
    const step = run.steps.findIndex((one) => one.record === record);
    const hot = step >= 0 && run.steps[step].hot;
    const row = button(`event ${WEIGHTS[run.weight[record]]}${hot ? ' hot' : ''}`,
                       () => { scene.choose(record, true); },
                       element('time', '', run.timeText(run.time[record], span)));
    if (step >= 0)
        row.append(element('span', 'number', String(step + 1)));
    row.append(element('span', 'words', ...eventWords(run, record)));
    row.title = run.words(record);
    row.setAttribute('aria-pressed', String(scene.chosen === record));
    return row;
}
