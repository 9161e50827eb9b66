/* SPDX-License-Identifier: Apache-2.0 */
/* A program's message in full. A payload is a string with one character for each byte. */
import type { View } from './address';
import { element } from './element';
import type { Run } from './run_index';
import { fateText, type Transfer } from './traffic';

const BYTES_PER_LINE = 8;
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

export function decode(payload: string): string {
    if (!/[\x80-\xff]/.test(payload))
        return payload;
    const bytes = new Uint8Array(payload.length);
    for (let i = 0; i < bytes.length; i++)
        bytes[i] = payload.charCodeAt(i);
    return decoder.decode(bytes);
}

function hexDump(payload: string): string {
    const lines = [];
    for (let at = 0; at < payload.length; at += BYTES_PER_LINE) {
        const part = payload.slice(at, at + BYTES_PER_LINE);
        const hex = Array.from(part, (c) => c.charCodeAt(0).toString(16).padStart(2, '0'));
        lines.push([at.toString(16).padStart(4, '0'), hex.join(' ').padEnd(3 * BYTES_PER_LINE - 1),
            part.replace(/[^ -~]/g, '.')].join('  '));
    }
    return lines.join('\n');
}

export async function payloadPreview(run: Run, view: View, { record, size }: Transfer):
Promise<HTMLElement | null> {
    if (!size)
        return null;
    const payload = (await run.payloads())[record] ?? '';
    if (!payload)
        return element('p', 'faint', 'Not recorded: the scenario sets trace_payloads to 0.');
    const text = decode(payload).replace(/(?![\t\n]|\r\n)[\p{Cc}\ufffd]/gu, '·');
    const summary = element('summary', 'faint', 'Hex');
    const hex = element('details', '', summary, element('pre', 'hex', hexDump(payload)));
    const isBinary = text.split('·').length > text.length / 4;
    hex.open = view.has('hex') ? view.get('hex') === '1' : isBinary;
    /* `toggle` would also report the line above, which is not the reader's choice. */
    summary.addEventListener('click', () => { view.set({ hex: hex.open ? '0' : '1' }); });
    const note = payload.length < size
        ? `The first ${String(payload.length)} of ${String(size)} bytes.` : '';
    return element('div', 'payload', element('p', 'faint', note), element('pre', '', text), hex);
}

export function transferFacts(one: Transfer): HTMLElement {
    const { socket, drops, size } = one;
    const facts = [one.fate === 'delivered' ? `delivered in ${fateText(one)}` : fateText(one),
        drops && `${String(drops)} ${drops === 1 ? 'packet' : 'packets'} dropped`,
        one.protocol, size !== undefined && `${String(size)} bytes`,
        socket && `port ${String(socket.fromPort)} → ${String(socket.toPort)}`,
        socket?.connection && `connection ${String(socket.connection)}`];
    return element('p', 'facts', ...facts.filter(Boolean).map((fact, i) =>
        element('span', i ? '' : one.fate, String(fact))));
}
