// Follows the server's events, and has the parts of the page drawn.
import { ask, button, byId, el, fill, having, text, time } from './dom.js';
import { closeDialogs, defineDetails, refreshDialogs, refreshResults } from './dialogs.js';
import { keepFocus } from './focus.js';
import { drawGrid } from './grid.js';
import { drawJobs, refreshJobs } from './jobs.js';
import { nodeDetails } from './node.js';
import { resourceDetails } from './resource.js';
import { showResults } from './results.js';
import { jobDetails } from './runs.js';
import { mayChange, state } from './state.js';
import { drawSummary } from './summary.js';
import { drawTimeline } from './timeline.js';

const SILENCE_MS = 4000; // The server sends an event every second.
const RETRY_MS = 1000;
const REDRAW_MS = 5000;

let stream, timer, seenAt, drawnAt;

function draw() {
  const jobs = drawJobs();
  byId('cluster').hidden = byId('to-history').hidden = !state.parts.has('head');
  if (byId('cluster').hidden) return;
  drawnAt = state.now;
  drawSummary();
  drawTimeline([...drawGrid(draw), ...jobs]);
}

function setProblem(problem, fromServer) {
  const changed = state.problem !== problem;
  state.problem = problem;
  document.body.classList.toggle('cut-off', Boolean(problem));
  fill(byId('connection'), problem && el('p', el('strong', `✕ ${text('cutOff')}: `), `${problem.replace(/\.$/, '')}. `,
    seenAt && `${text('lastSeen', time(seenAt))} `, text('retrying'), fromServer && ` ${text('withoutStore')}`));
  return changed;
}

function hangUp() {
  stream?.close();
  clearTimeout(timer);
}

function retry(problem = text('noServer')) {
  hangUp();
  if (setProblem(problem)) {
    draw();
    refreshDialogs();
  }
  timer = setTimeout(connect, RETRY_MS);
}

function receive(event, parts) {
  const changes = Object.entries(event.parts);
  changes.forEach(([key, part]) => part === null ? parts.delete(key) : parts.set(key, part));
  if (parts.size) state.parts = parts;
  else if (!event.problem) return;
  clearTimeout(timer);
  timer = setTimeout(() => retry(), SILENCE_MS);
  if (!event.problem) seenAt = event.now;
  state.now = seenAt ?? event.now;
  const isNews = setProblem(event.problem, true) || changes.length > 0;
  if (isNews || state.now - drawnAt >= REDRAW_MS) draw();
  if (isNews) refreshDialogs();
  if (!event.problem) refreshJobs(draw, changes.some(([, part]) => part?.job));
}

function resultChanged() {
  refreshResults();
  if (state.parts.has('head') && !state.problem) refreshJobs(draw, true);
}

function showHistory() {
  byId('history').open = true;
  byId('history').firstElementChild.focus();
  byId('history').scrollIntoView();
}

async function connect() {
  try {
    state.viewer = await ask('session');
  } catch (error) {
    return error.status === 401 ? showLogin() : retry(error.message);
  }
  const { user } = state.viewer;
  const logOut = () => ask('logout', {}).then(showLogin, error => retry(error.message));
  byId('login').hidden = true;
  fill(byId('viewer'), !mayChange() && having(el('span.quiet', text('readOnlyBadge')), { title: text(state.viewer.observer ? 'observer' : 'readOnly') }), user && button('button', text('logOut', user), logOut));
  showResults(state.viewer, resultChanged);
  hangUp();
  const parts = new Map();
  stream = new EventSource('events');
  stream.onmessage = message => receive(JSON.parse(message.data), parts);
  stream.onerror = () => retry();
  timer = setTimeout(() => retry(), 10 * SILENCE_MS); // The first event has the whole cluster.
}

function showLogin() {
  hangUp();
  closeDialogs();
  setProblem(null);
  state.parts = new Map();
  seenAt = undefined;
  showResults(null, resultChanged);
  ['viewer', 'health', 'remedy', 'facts', 'problems', 'timeline', 'events'].forEach(id => fill(byId(id)));
  fill(byId('grid'), el('thead'));
  draw();
  document.title = text('logIn');
  byId('login').hidden = false;
  byId('login').user.focus();
}

byId('login').onsubmit = event => {
  event.preventDefault();
  const login = Object.fromEntries(new FormData(event.target));
  event.target.password.value = '';
  fill(byId('login-error'));
  ask('login', login).then(connect, error => fill(byId('login-error'), error.message));
};

document.querySelectorAll('[data-text]').forEach(element => fill(element, text(element.dataset.text)));
Object.assign(byId('filter'), { placeholder: text('filter'), ariaLabel: text('filter'), oninput: draw });
byId('to-history').onclick = showHistory;
defineDetails({ resource: resourceDetails, node: nodeDetails, job: jobDetails });
keepFocus();
fill(byId('connection'), el('p', text('connecting')));
connect();
