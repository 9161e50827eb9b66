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

/* Returns a function that notes what is in view, without a new entry in the browser's history. It
 * writes when the view rests: browsers limit how often a page may do that. signal: the open page's;
 * once that page is left, nothing is written. */
export function viewWriter(signal: AbortSignal): (address: Address) => void {
    let timer = 0;
    let hash = location.hash;
    return (address) => {
        clearTimeout(timer);
        timer = setTimeout(() => {
            /* A link changes the address at once, but `hashchange` may come after this timer. */
            if (signal.aborted || location.hash !== hash)
                return;
            history.replaceState(null, '', link(address));
            hash = location.hash;
        }, 250);
    };
}
