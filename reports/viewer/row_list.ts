/* SPDX-License-Identifier: Apache-2.0 */
/* A long list of which only the rows on the screen exist. These come and go, so the list itself
 * holds the focus: it is one stop for Tab, and the page's arrow keys move through it. */
import { element } from './element';

export function rowList(label: string, rows: HTMLElement, scrolled: () => void): HTMLElement {
    const list = element('div', 'scroller', rows);
    list.tabIndex = 0;
    list.role = 'group';
    list.ariaLabel = `${label}; the arrow keys select a row`;
    list.addEventListener('scroll', scrolled, { passive: true });
    rows.addEventListener('focusin', () => { list.focus({ preventScroll: true }); });
    list.addEventListener('keydown', ({ key }) => {
        if (key === 'Enter')
            rows.querySelector<HTMLElement>('.now')?.click();
    });
    return list;
}

/* first: the index of the first row in the list. now: of the row at the selected instant. */
export function placeRows(rows: HTMLElement, shown: HTMLElement[], first: number,
                          topOf: (index: number) => number, now: number): void {
    shown.forEach((row, i) => {
        row.tabIndex = -1;
        row.style.top = `${String(topOf(first + i))}px`;
        row.classList.toggle('now', first + i === now);
    });
    rows.replaceChildren(...shown);
}
