/* SPDX-License-Identifier: Apache-2.0 */
/* The menu "Compare with …". It has links, because a <select> chooses with every arrow key. */
import { link } from './address';
import { element } from './element';
import { runName, type RunHead } from './report_data';

/* here: the index of the open run among all runs. */
export function compareMenu(here: number, runs: RunHead[], signal: AbortSignal): HTMLElement {
    const title = element('summary', 'tool', 'Compare with …');
    const links = runs.flatMap((run, i) => i === here ? []
        : Object.assign(element('a', '', `${runName(run)}: ${run.title}`),
                        { href: link({ compare: `${String(here)},${String(i)}` }) }));
    const menu = element('details', 'menu', title, element('div', '', ...links));
    const stops: HTMLElement[] = [title, ...links];
    menu.addEventListener('keydown', (event) => {
        const by = Number(event.key === 'ArrowDown') - Number(event.key === 'ArrowUp');
        if (!by && event.key !== 'Escape')
            return;
        event.preventDefault();
        event.stopPropagation();
        const next = by ? Math.max(0, stops.indexOf(event.target as HTMLElement) + by) : 0;
        menu.open = next > 0;
        stops.at(next)?.focus();
    });
    for (const leaving of ['click', 'focusin'])
        addEventListener(leaving, ({ target }) => {
            menu.open &&= target instanceof Node && menu.contains(target);
        }, { signal });
    return menu;
}
