// SPDX-License-Identifier: Apache-2.0
// Results, waiting, processes and disk faults for the reproductions in JavaScript.
const {execFileSync, spawn} = require('child_process');
const fs = require('fs');
const {setTimeout: sleep} = require('timers/promises');

const PATIENCE_MS = 60000;

// Calls steps(fault), and prints which of the two patterns its result matches.
// `children` lists the functions that the steps pass to fork().
async function reproduce(steps, {bug, correct, children = []}) {
  const [mode, args] = process.argv.slice(2);
  const child = children.find(each => each.name === mode);
  if (child) return console.log(await child(...JSON.parse(args)) ?? '');
  const seen = await steps(mode !== '--control');
  console.log(`${bug.test(seen) ? 'bug' : correct.test(seen) ? 'correct' : 'unexpected'}: ${seen}`);
  process.exit();
}

// Polls the condition. Running out of time is an error, never a symptom.
async function until(condition) {
  const deadline = Date.now() + PATIENCE_MS;
  while (!await condition()) {
    if (Date.now() > deadline) throw new Error(`timed out: ${condition}`);
    await sleep(30);
  }
}

// For a hang: resolves to `otherwise` if the promise is still pending after ten seconds.
const unlessStuck = (promise, otherwise) => Promise.race([promise, sleep(10000, otherwise)]);

// Starts a program that ends with the script. `result` resolves to its fatal signal or its output.
function start(program, ...args) {
  const child = Object.assign(spawn(program, args), {output: ''});
  process.on('exit', () => child.kill('SIGKILL'));
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', data => {
      child.output += data;
      process.stderr.write(data);
    });
  }
  child.result = new Promise(resolve => {
    child.on('close', (code, signal) => resolve(signal ?? child.output.trim()));
  });
  return child;
}

// Calls a function of the script in a new process, which prints what it returns.
const fork = (child, ...args) =>
  start(process.execPath, process.argv[1], child.name, JSON.stringify(args));

const crash = () => process.kill(process.pid, 'SIGKILL');

// Injects one fault, and returns a condition: it has occurred. See call_faults.c.
function inject(action, call, pattern) {
  fs.rmSync('call-fault.hit', {force: true});
  fs.writeFileSync('call-fault', `${action} ${call} ${pattern}`);
  return () => fs.existsSync('call-fault.hit');
}

// Writes of this process stop at the offset, which can be 'unlimited'.
const limitFileSize = bytes =>
  execFileSync('prlimit', [`--pid=${process.pid}`, `--fsize=${bytes}:`]);

module.exports = {crash, fork, inject, limitFileSize, reproduce, start, unlessStuck, until};
