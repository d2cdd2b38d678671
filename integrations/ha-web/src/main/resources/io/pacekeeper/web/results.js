// The results of the viewer's changes. A result stays until the viewer dismisses it, even across a reload.
import { ask, badge, button, byId, el, fill, having, pause, text, time } from './dom.js';

const ASK_EVERY_MS = 500;
const MAX_RESULTS = 50;

let results = [];
let storageKey;
let listener;

const isGoing = result => result.state === 'going';

function update() {
  fill(byId('results'), results.map(result => having(resultOf(result), { id: `result-${result.key}` })));
  listener();
  try {
    if (storageKey) sessionStorage.setItem(storageKey, JSON.stringify(results));
  } catch {
    // If sessionStorage is unavailable, the results last only until a reload.
  }
}

function stored() {
  try {
    return JSON.parse(sessionStorage.getItem(storageKey)) ?? [];
  } catch {
    return [];
  }
}

export function dismiss(result) {
  results = results.filter(other => other !== result);
  update();
}

function resultOf(result) {
  const { title, at, state, problem, messages, lost } = result;
  const close = having(button('button', text('dismiss'), () => dismiss(result)), { value: result.key });
  return el('div.result',
    el('div', el('p', badge(`result.${state}`), ' ', el('strong', title), ' ', el('span.quiet', time(at))),
      problem && el('p', problem), lost && el('p.warn', text('lostResult', lost)),
      messages && el(problem ? 'small' : 'p', messages.join(' · ')),
      ['going', 'unfinished', 'unknown'].includes(state) && el('small', text(`result.${state}.help`))),
    !isGoing(result) && close);
}

/** Returns the DOM elements for the given results, except those that were dismissed. */
export const resultsOf = some => results.filter(result => some.includes(result)).map(resultOf);

async function follow(result) {
  while (isGoing(result) && results.includes(result)) {
    await pause(ASK_EVERY_MS);
    const before = JSON.stringify(result);
    Object.assign(result, await ask(`result?${new URLSearchParams({ id: result.id })}`).then(
      answer => ({ ...answer, lost: null }),
      error => error.answered && error.status === 404 ? { state: 'unknown', problem: error.message, lost: null } : { lost: error.message }));
    if (JSON.stringify(result) !== before) update();
  }
}

/** Submits a change, and returns its result as soon as the server has accepted or refused it. */
export async function begin(title, request) {
  const at = Date.now();
  const result = { key: Math.random().toString(36).slice(2), title, at, state: 'going' };
  // If the list is full, drop the oldest success. Other results still need the viewer's attention.
  const spare = results.length >= MAX_RESULTS && results.findLast(one => one.state === 'done');
  results = [result, ...results.filter(one => one !== spare)];
  update();
  Object.assign(result, await ask('begin', request).catch(error => ({ state: error.answered ? 'refused' : 'unknown', problem: error.message })));
  update();
  follow(result);
  return result;
}

/** Shows the results of a viewer, or none while nobody is logged in. */
export function showResults(viewer, onChange) {
  const key = viewer && `${location.pathname} results of ${viewer.user ?? ''}`;
  listener = onChange;
  if (key === storageKey) return;
  storageKey = key;
  // A change without an id was submitted just before the reload, so its outcome is unknown.
  results = key ? stored().map(result => isGoing(result) && !result.id ? { ...result, state: 'unknown' } : result) : [];
  update();
  results.forEach(follow);
}
