/* SPDX-License-Identifier: Apache-2.0 */
/* Runs every check of the viewer: node run-report-tests.js MUSTER [NAME…]. tools/test-report calls
 * it in a folder with the viewer's files and their packages. */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { figureChecks } from './figure_checks.js';
import { matrixChecks } from './matrix_checks.js';
import { programChecks } from './program_checks.js';
import { reachChecks } from './reach_checks.js';
import { readerChecks } from './reader_checks.js';
import { checks, prepare } from './report_checks.js';
import { Reports } from './report_pages.js';
import { siteChecks } from './site_checks.js';
import { viewChecks } from './view_checks.js';

const [program, ...wanted] = process.argv.slice(2);

function runTool(program, ...words) {
    const { status, stdout, stderr } = spawnSync(`node_modules/.bin/${program}`, words,
                                                 { encoding: 'utf8' });
    if (status !== 0)
        throw new Error(`${stdout}${stderr}`.trim());
}

const tools = {
    'the code follows the rules': () => { runTool('eslint', '*.ts'); },
    'the types fit': () => { runTool('tsc', '-p', '.'); },
};

const reports = new Reports(resolve(program));
let [passed, failed] = [0, 0];
try {
    await reports.start();
    prepare(reports);
    const all = { ...tools, ...checks, ...programChecks, ...matrixChecks, ...viewChecks,
        ...figureChecks, ...reachChecks, ...readerChecks, ...siteChecks };
    for (const [name, check] of Object.entries(all)) {
        if (wanted.length && !wanted.some((word) => name.includes(word)))
            continue;
        try {
            await check(reports);
            passed++;
            console.log(`ok      ${name}`);
        } catch (error) {
            failed++;
            console.log(`FAILED  ${name}: ${error.stack ?? error}`);
        }
        await reports.closePages();
    }
} finally {
    await reports.stop();
}
console.log(`report: ${passed} passed, ${failed} failed`);
process.exit(failed || !passed ? 1 : 0);
