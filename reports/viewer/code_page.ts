/* SPDX-License-Identifier: Apache-2.0 */
/* Coverage of the user's program: what needed a fault and what never ran, and annotated source. */
import { allRunsLink, link, type Address, type View } from './address';
import { element } from './element';
import { longList } from './long_list';
import { unpack } from './report_data';
import { count as counted } from './scenario_state';

type Reach = 0 | 1 | 2; /* an index in KINDS */

interface CoveredFile {
    path: string;
    functions: [line: number, reach: Reach, name: string][];
    lines: [line: number, reach: Reach][]; /* none for a program without line information */
    source?: string;
}

const KINDS = [{ name: 'never', title: 'Never reached', sign: '✗' },
    { name: 'after-fault', title: 'Only after a fault', sign: '!' },
    { name: 'no-fault', title: 'Reached without faults', sign: '✓' }];
const ORDER: Reach[] = [2, 1, 0];
const FILES_LISTED = 25;
const ITEMS_LISTED = 8;
const DEPENDENCY = [/(^|\/)(vendor|node_modules|(site|dist)-packages|third_party|_deps)\//,
    /@v\d|\/registry\/src\/|\/git\/checkouts\/|^\/usr\/(local\/)?(include|share|lib)\//];
const GENERATED = /\.pb\.|_pb2/;
const GO_OWNER = /^[\w-]+\.[\w.-]+\/[^/@]+(?=.*\.go$)/; /* of an import path */

let loaded: CoveredFile[] | undefined;
let listAddress: Address = {}; /* the filters of the list, for the way back from a file */

function foreignFiles(files: CoveredFile[]): Set<CoveredFile> {
    const owners = files.filter((file) => file.functions.some(([, , name]) => name === 'main.main'))
        .map(({ path }) => GO_OWNER.exec(path)?.[0]);
    return new Set(files.filter(({ path }) => {
        const owner = path.includes('/vendor/') ? undefined : GO_OWNER.exec(path)?.[0];
        return GENERATED.test(path)
            || (owner ? !owners.includes(owner) : DEPENDENCY.some((one) => one.test(path)));
    }));
}

/* Lines by reach; functions if there are no lines. */
function totals(files: CoveredFile[]): { counts: number[]; unit: string } {
    const hasLines = files.some((file) => file.lines.length > 0);
    const counts = [0, 0, 0];
    for (const file of files)
        for (const [, reach] of hasLines ? file.lines : file.functions)
            counts[reach]++;
    return { counts, unit: hasLines ? 'line' : 'function' };
}

function bar(counts: number[]): HTMLElement {
    return element('div', 'code-bar', ...ORDER.map((reach) => {
        const part = element('span', KINDS[reach].name);
        part.style.flexGrow = String(counts[reach]);
        return part;
    }));
}

function summary(files: CoveredFile[]): HTMLElement[] {
    const { counts, unit } = totals(files);
    const all = counts[0] + counts[1] + counts[2];
    const percent = String(Math.floor(100 * (all - counts[0]) / all));
    return [element('p', 'why', all ? `${percent}% of ${counted(all, unit)} ran.` : 'No code.'),
        bar(counts)];
}

function anchor(className: string, address: Address, text: string): HTMLElement {
    const a = element('a', className, text);
    a.href = link(address);
    return a;
}

/* The functions with this reach, and then the runs of such lines inside other functions. */
function itemsOf(file: CoveredFile, wanted: Reach): [line: number, text: string][] {
    const functions = [...file.functions].sort((a, b) => a[0] - b[0]);
    const runs: [number, number][] = [];
    let next = 0;
    let isOpen = false;
    for (const [line, reach] of file.lines) {
        while (next < functions.length && functions[next][0] <= line)
            next++;
        const isListed = reach === wanted && !(next > 0 && functions[next - 1][1] === wanted);
        if (isListed && isOpen)
            runs[runs.length - 1][1] = line;
        else if (isListed)
            runs.push([line, line]);
        isOpen = isListed;
    }
    return [...functions.filter(([, reach]) => reach === wanted)
        .map(([line, , name]): [number, string] => [line, name]),
    ...runs.map(([first, last]): [number, string] => [first,
        first === last ? `line ${String(first)}` : `lines ${String(first)}–${String(last)}`])];
}

function itemList(view: View, file: CoveredFile, reach: Reach, count: number): HTMLElement {
    return element('p', 'code-items',
        ...longList(view, `${KINDS[reach].name}-${file.path}`, itemsOf(file, reach), count,
                    ([line, text]) => anchor('', { code: file.path, line: String(line) }, text)));
}

function heading(files: CoveredFile[], reach: Reach): HTMLElement {
    const { counts, unit } = totals(files);
    return element('h2', '', `${KINDS[reach].sign} ${KINDS[reach].title}`,
                   element('span', 'faint', counted(counts[reach], unit)));
}

function column(view: View, files: CoveredFile[], reach: Reach): HTMLElement {
    const rows = files.map((file) => ({ file, ...totals([file]) }))
        .filter(({ counts }) => counts[reach] > 0)
        .sort((a, b) => b.counts[reach] - a.counts[reach]);
    const { name } = KINDS[reach];
    return element('section', name, heading(files, reach),
        ...longList(view, name, rows, FILES_LISTED, ({ file, counts, unit }) => element(
            'div', 'code-file', anchor('', { code: file.path }, file.path),
            element('span', 'faint', counted(counts[reach], unit)),
            itemList(view, file, reach, ITEMS_LISTED))));
}

function listPage(files: CoveredFile[], hasRuns: boolean, view: View): HTMLElement {
    const foreign = foreignFiles(files);
    const facts = element('div');
    const columns = element('div', 'code-columns');
    const filter = Object.assign(element('input', 'tool'), {
        type: 'search', placeholder: 'File or function', ariaLabel: 'Filter',
        value: view.get('filter') });
    const box = Object.assign(element('input'), {
        type: 'checkbox', checked: view.has('foreign') || foreign.size === files.length });
    const label = element('label', '', box,
                          ` Dependencies and generated code (${counted(foreign.size, 'file')})`);
    const update = () => {
        listAddress = { ...filter.value && { filter: filter.value },
            ...box.checked && { foreign: '1' } };
        view.set({ filter: '', foreign: '', ...listAddress });
        const matches = (text: string) => text.toLowerCase().includes(filter.value.toLowerCase());
        const isWanted = (file: CoveredFile) =>
            matches(file.path) || file.functions.some(([, , name]) => matches(name));
        const shown = files.filter((file) => (box.checked || !foreign.has(file)) && isWanted(file));
        const hidden = files.filter(isWanted).length - shown.length;
        facts.replaceChildren(...shown.length || !filter.value ? summary(shown)
            : [element('p', 'why', `No file or function matches “${filter.value}”`
                + (hidden ? ', except in dependencies and generated code.' : '.'))]);
        columns.replaceChildren(...ORDER.map((reach) => column(view, shown, reach)));
    };
    label.hidden = foreign.size === 0;
    filter.addEventListener('input', update);
    box.addEventListener('input', update);
    update();
    return element('div', 'code',
        element('header', '', hasRuns ? allRunsLink('‹ Results', {}) : '',
                element('h1', '', 'Code coverage'), facts),
        element('div', 'code-tools', filter, label), columns);
}

function sourceLines(file: CoveredFile, source: string, chosen: number): HTMLElement {
    const reaches = new Map(file.lines);
    const list = element('div', 'code-source');
    source.replace(/\r?\n$/, '').split(/\r?\n/).forEach((text, i) => {
        const reach = reaches.get(i + 1);
        const kind = reach === undefined ? undefined : KINDS[reach];
        const row = element('div', kind?.name, element('span', '', String(i + 1)),
                            element('b', '', kind?.sign ?? ''), element('code', '', text));
        row.classList.toggle('code-chosen', i + 1 === chosen);
        list.append(row);
    });
    return list;
}

function filePage(view: View, file: CoveredFile): HTMLElement {
    const missing = file.lines.length === 0
        ? 'This program has no line information; build it with -g.'
        : 'The source is missing or over 4 MiB. Run “muster report lcov.info” in its checkout.';
    return element('div', 'code',
        element('header', '', anchor('back', { code: '', ...listAddress }, '‹ Code coverage'),
                element('h1', '', file.path), ...summary([file])),
        element('div', 'code-columns', ...ORDER.map((reach) => element('section', KINDS[reach].name,
            heading([file], reach), itemList(view, file, reach, 2 * ITEMS_LISTED)))),
        file.source === undefined ? element('p', 'code-tools faint', missing)
            : sourceLines(file, file.source, view.number('line') ?? 0));
}

export function hasCodePage(): boolean {
    return document.getElementById('code') !== null;
}

export function codeLink(): HTMLElement {
    return anchor('back code-link', { code: '' }, 'Code coverage ›');
}

export async function openCodePage(place: HTMLElement, view: View,
                                   hasRuns: boolean): Promise<void> {
    loaded ??= JSON.parse(await unpack('code')) as CoveredFile[];
    if (view.signal.aborted)
        return;
    const file = loaded.find(({ path }) => path === view.get('code'));
    place.replaceChildren(file ? filePage(view, file) : listPage(loaded, hasRuns, view));
    scrollTo(0, 0);
    place.querySelector('.code-chosen')?.scrollIntoView({ block: 'center' });
}
