// SPDX-License-Identifier: Apache-2.0
// Reports V8's block coverage as lines and functions; see covered_scripts.h. A crash gives no
// warning, so it reports after start-up and then ten times a second.
'use strict';

const fs = require('fs');
const { Session } = require('inspector');
const { fileURLToPath } = require('url');

const REPORT_FD = 0x7fff0001;
const PERIOD_MS = 100;
const NOT_CODE = /^(\/\/|\/\*|#!|[\])};,\s]*(\/\/|$))/;

/** @typedef {import('inspector').Profiler.ScriptCoverage} ScriptCoverage */
/** @typedef {{ line: number, offset: number, isHit: boolean }} Line */
/** @typedef {{ path: string, lines: Line[], called: Set<number> }} Script */

const { readFileSync, writeSync } = fs;
const session = new Session();
/** @type {Map<string, Script | null>} */
const scripts = new Map();

/**
 * V8 knows only ranges, so every line counts unless it is blank, a comment or closing brackets.
 * @param {string} source
 * @returns {Line[]}
 */
function linesOf(source) {
  const lines = [];
  let start = 0;
  let isInComment = false;
  for (const [index, text] of source.split('\n').entries()) {
    const code = text.trim();
    // In `} else {`, it is the new block that counts.
    const column = /^}.*{$/.test(code) ? text.lastIndexOf('{') : text.search(/\S/);
    if (!isInComment && !NOT_CODE.test(code))
      lines.push({ line: index + 1, offset: start + column, isHit: false });
    isInComment = (isInComment || code.startsWith('/*')) && !code.includes('*/');
    start += text.length + 1;
  }
  return lines;
}

/**
 * @param {string} path
 * @param {string[]} items
 */
function report(path, items) {
  if (items.length > 0)
    writeSync(REPORT_FD, `${path}\n${items.join('\n')}`);
}

/**
 * Node runs TypeScript by blanking its types, which keeps all positions.
 * @param {string} scriptId
 * @param {string} source
 * @returns {string | null} the code that runs, or null if it differs from the source in other ways
 */
function withoutTypes(scriptId, source) {
  let code = '';
  session.post('Debugger.enable');
  session.post('Debugger.getScriptSource', { scriptId }, (error, answer) => {
    code = error ? '' : answer.scriptSource.replace(/\n\n\/\/# sourceURL=.*$/, '');
  });
  session.post('Debugger.disable');
  const lines = source.split('\n');
  const isAligned = code.split('\n').every((text, i) => text.length === (lines[i] || '').length);
  return isAligned && code.length === source.length ? code : null;
}

/**
 * @param {ScriptCoverage} coverage
 * @returns {Script | null} null for Node's own code, and for code that a loader has transformed
 */
function load({ scriptId, url, functions }) {
  const path = url.startsWith('file:///') ? fileURLToPath(url) : url;
  if (!path.startsWith('/') || path === __filename || path.includes('\n'))
    return null;
  let source;
  try {
    source = readFileSync(path, 'utf8');
  } catch {
    return null;
  }
  const size = functions[0].ranges[0].endOffset;
  source = source.length === size ? source : source.replace(/^\ufeff/, '');
  if (source.length !== size)
    source = /\.[cm]?ts$/.test(path) ? withoutTypes(scriptId, source) : null;
  if (source === null) {
    report(path, ['#transformed']); // muster names each file without items
    return null;
  }
  const lines = linesOf(source);
  report(path, lines.map(({ line }) => `DA:${line},0`));
  return { path, lines, called: new Set() };
}

/**
 * @param {Line[]} lines
 * @param {number} offset
 * @returns {number} the index of the first line at or after the offset
 */
function lineFrom(lines, offset) {
  let low = 0;
  for (let high = lines.length; low < high;) {
    const middle = (low + high) >> 1;
    if (lines[middle].offset < offset)
      low = middle + 1;
    else
      high = middle;
  }
  return low;
}

/**
 * Ranges come outermost first, and count what has run since the last call.
 * @param {Script} script
 * @param {ScriptCoverage} coverage
 */
function reportNews({ path, lines, called }, { functions }) {
  const ran = new Uint8Array(lines.length);
  const items = [];
  for (const { functionName, ranges } of functions) {
    for (const { startOffset, endOffset, count } of ranges)
      ran.fill(Math.min(count, 1), lineFrom(lines, startOffset), lineFrom(lines, endOffset));
    const { startOffset, count } = ranges[0];
    const first = lines[lineFrom(lines, startOffset + 1) - 1];
    const name = functionName.replace(/[\s,@]/g, '_');
    if (!first || !name || name.startsWith('<') || called.has(startOffset))
      continue;
    items.push(`FN:${first.line},${name}\tFNDA:${Math.min(count, 1)},${name}`);
    if (count > 0)
      called.add(startOffset);
  }
  lines.forEach((one, index) => {
    if (ran[index] && !one.isHit) {
      one.isHit = true;
      items.push(`DA:${one.line},1`);
    }
  });
  report(path, items);
}

function flush() {
  session.post('Profiler.takePreciseCoverage', (error, answer) => {
    for (const coverage of error ? [] : answer.result) {
      if (!scripts.has(coverage.scriptId))
        scripts.set(coverage.scriptId, load(coverage));
      const script = scripts.get(coverage.scriptId);
      if (script)
        reportNews(script, coverage);
    }
  });
}

session.connect();
session.post('Profiler.enable');
session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
setImmediate(flush).unref();
setInterval(flush, PERIOD_MS).unref();
process.on('exit', flush);
