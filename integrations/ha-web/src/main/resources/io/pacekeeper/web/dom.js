// Texts, requests and elements. Values only ever become text nodes, never markup.
const texts = await (await fetch('texts.json')).json();
const REQUEST_TIMEOUT_MS = 30_000;

export const INFINITY = 1_000_000;
export const byId = id => document.getElementById(id);
export const byName = new Intl.Collator('en', { numeric: true }).compare;
export const pause = ms => new Promise(resolve => setTimeout(resolve, ms));
export const text = (key, ...values) => texts[key].replace(/\{(\d)}/g, (_, index) => values[index]);

/** Returns the server's answer. Throws an error with a sentence, the status, and whether the server itself has answered. */
export async function ask(path, body) {
  const post = body && { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
  const response = await fetch(path, { ...post, signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) })
    .catch(() => { throw new Error(text('noServer')); });
  const { ok, status, headers } = response;
  // Anything else is from a proxy, such as its page for a timeout or a login.
  if (ok ? !headers.get('Content-Type')?.startsWith('application/json') : !headers.has('Pacekeeper-Refusal')) {
    throw Object.assign(new Error(text('foreignAnswer', status)), { status });
  }
  if (!ok) throw Object.assign(new Error(await response.text()), { status, answered: true });
  return response.json();
}

/** Makes an element such as 'p.quiet'. */
export function el(name, ...children) {
  const [tag, ...classes] = name.split('.');
  const element = document.createElement(tag);
  if (classes.length) element.className = classes.join(' ');
  element.append(...children.flat(Infinity).filter(Boolean));
  return element;
}

export const having = (element, properties) => Object.assign(element, properties);
export const button = (name, label, onclick) => having(el(name, label), { type: 'button', onclick });

/** Changes only what differs, so that the focus, a selection and a screen reader keep their place. */
export function fill(parent, ...children) {
  const wanted = [...el('div', children).childNodes];
  wanted.forEach((node, index) => {
    const old = parent.childNodes[index];
    if (!old) parent.append(node);
    else if (old.isEqualNode(node)) return;
    else if (!node.onclick && old.cloneNode().isEqualNode(node.cloneNode())) fill(old, ...node.childNodes);
    else old.replaceWith(node);
  });
  while (parent.childNodes.length > wanted.length) parent.lastChild.remove();
}

const clock = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium', hourCycle: 'h23' });
const calendar = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short', hourCycle: 'h23' });
const zoned = new Intl.DateTimeFormat(undefined, { timeZoneName: 'short' });
export const ZONE = clock.resolvedOptions().timeZone;
const midnight = at => new Date(at).setHours(0, 0, 0, 0);

/** Formats milliseconds or an ISO time. One that a Date cannot read, such as a year after 9999, stays as it is. */
export function time(at) {
  const date = new Date(at);
  return isNaN(date) ? at : (midnight(date) === midnight(Date.now()) ? clock : calendar).format(date);
}

/** The same with the zone, for a time that stands beside a schedule in another one. */
export const zonedTime = at =>
  isNaN(new Date(at)) ? at : `${time(at)} ${zoned.formatToParts(new Date(at)).find(part => part.type === 'timeZoneName').value}`;

const exact = digits => new Intl.DateTimeFormat(undefined, {
  year: 'numeric', month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23', fractionalSecondDigits: digits,
});
const [withSeconds, withMillis] = [exact(undefined), exact(3)];

/** Formats a due time so that no other one looks the same. */
export function exactTime(at) {
  const date = new Date(at);
  return isNaN(date) ? at : (date.getMilliseconds() ? withMillis : withSeconds).format(date);
}

export const dueTimes = ({ first, last, count }) => first === last ? exactTime(first) : text('range', count, exactTime(first), exactTime(last));

const UTC_TIME = /(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z)/;

/** A sentence of the cluster may quote a user's error or reason, so its times stay as they are written. Their tooltips have the viewer's time. */
export const withTimeHints = sentence =>
  sentence.split(UTC_TIME).map((part, index) => index % 2 ? having(el('time', part), { title: exactTime(part) }) : part);

export const since = (sentence, at) => at ? text('problemSince', sentence, time(at)) : sentence;
export const ending = ({ until }) => until ? text('until', time(until)) : text('noEnd');
export const claims = all => all.map(claim =>
  el('small', `${text('claim', claim.owner)}, ${ending(claim)}`, claim.reason && `: ${claim.reason}`));

// Every state has a sign and a word, so that colour is never the only difference.
const SIGNS = {
  healthy: ['good', '✓'], started: ['good', '●'], promoted: ['good', '★'], unpromoted: ['good', '○'], online: ['good', '●'],
  degraded: ['warn', '▲'], starting: ['warn', '↑'], stopping: ['warn', '↓'], unknown: ['warn', '?'], pending: ['warn', '…'],
  failed: ['bad', '✕'], blocked: ['bad', '■'], down: ['bad', '✕'], unclean: ['bad', '?'], offline: ['bad', '✕'],
  standby: ['warn', '‖'], maintenance: ['warn', '◆'], leaving: ['warn', '→'], failures: ['warn', '▲'], cannotRun: ['bad', '✕'],
  disabled: ['quiet', '‖'], unmanaged: ['quiet', '◆'], unmonitored: ['quiet', '?'], idle: ['quiet', '–'], pinned: ['quiet', '→'], banned: ['quiet', '⊘'],
  scheduled: ['quiet', '○'], 'job.waiting': ['good', '○'], 'job.running': ['good', '●'], 'job.overdue': ['warn', '▲'], 'job.paused': ['quiet', '‖'],
  'job.stopped': ['bad', '✕'], 'job.unknown': ['warn', '?'], succeeded: ['good', '✓'], interrupted: ['warn', '▲'],
  'job.failing': ['bad', '✕'], 'job.open': ['warn', '▲'], running: ['quiet', '…'], missed: ['warn', '▲'], withheld: ['warn', '?'], unlisted: ['warn', '?'],
  'result.going': ['warn', '…'], 'result.unfinished': ['warn', '…'], 'result.done': ['good', '✓'], 'result.refused': ['bad', '⊘'],
  'result.failed': ['bad', '✕'], 'result.unknown': ['warn', '?'], pauseUncovered: ['warn', '▲'],
};

export function badge(state, ...values) {
  const [tone, sign] = SIGNS[state];
  const words = text(state, ...values);
  return having(el(`span.badge.${tone}`, having(el('i', sign), { ariaHidden: 'true' }), el('span', words)), { title: words });
}

export function counted(state, number) {
  const element = badge(state);
  element.title = element.lastChild.textContent = text('counted', text(state), number);
  return element;
}

const isAlive = place => place.confirmed && ['started', 'starting', 'stopping'].includes(place.phase);
export const isDown = row => row.instances.some(count => count.active < count.wanted) && !row.active.some(isAlive);
export const placeState = ({ confirmed, phase, role }) => !confirmed ? 'unknown' : phase === 'started' ? role : phase;
export const shownState = (row, place) => row.job && placeState(place) === 'started' ? 'scheduled' : placeState(place);
export const inStandby = node => node.standby || Boolean(node.standbyBy);
export const failureText = one => text('failure', text(one.operation), one.resource, one.node, time(one.at), one.reason);
export const nodeStates = node => [
  badge(node.membership), node.leaving && badge('leaving'),
  inStandby(node) && badge('standby'), claims(node.standbyClaims),
  node.maintenance && badge('maintenance'), claims(node.maintenanceClaims),
  node.coverage?.pauseCovered === false && badge('pauseUncovered'),
];
