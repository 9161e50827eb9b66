/* SPDX-License-Identifier: Apache-2.0 */
/* The part of the page's address behind #: which page is open, and what is in view. A link with it
 * opens the report at the same place. */

export type Address = Record<string, string>;

export function readAddress(): Address {
    return Object.fromEntries(new URLSearchParams(location.hash.slice(1)));
}

export function link(address: Address): string {
    return `#${new URLSearchParams(address).toString()}`;
}

/* Open another page. The browser's Back returns to this one. */
export function go(address: Address): void {
    location.hash = link(address);
}

let timer = 0;

/* Note what is in view, without a new entry in the browser's history. It is written when the view
 * rests: browsers limit how often a page may do that. */
export function noteView(address: Address): void {
    clearTimeout(timer);
    timer = setTimeout(() => { history.replaceState(null, '', link(address)); }, 250);
}

/* A page was left: what it wanted to note is void. */
export function forgetView(): void {
    clearTimeout(timer);
}
