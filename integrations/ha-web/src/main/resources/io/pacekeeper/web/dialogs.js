// The two dialogs: the details of a resource, node or job, and above them the preview of a change.
import { withButtons } from './advice.js';
import { INFINITY, ask, button, byId, el, exactTime, failureText, fill, having, nodeStates, text, time } from './dom.js';
import { previewForm } from './preview.js';
import { resultsOf } from './results.js';
import { folded } from './shards.js';
import { mayChange, resources, state } from './state.js';

const details = byId('details');
const dialog = byId('action');
const SHARD_VERBS = ['move', 'restart', 'cleanup'];
// Buttons that replace each other count as the same control, so that the keyboard focus stays on it.
const SAME_CONTROL = { enable: 'disable', unstandby: 'standby', runDue: 'trigger' };

let shown, previewed;

const score = value => Math.abs(value) >= INFINITY ? (value < 0 ? '−∞' : '∞') : `${value}`;

/** Returns a button for a change, or nothing if this viewer cannot make it. */
export function offer(label, action, name = action.verb) {
  if (!mayChange()) return false;
  const question = text(`${name}.title`, action.resource, action.due ? exactTime(action.due) : action.node);
  const element = button('button', text(label), () => state.problem || preview(action, question));
  element.dataset.control = [SAME_CONTROL[action.verb] ?? action.verb, action.resource, action.node].join(' ');
  return having(element, { title: question, ariaDisabled: state.problem ? 'true' : null });
}

/** Opens a dialog with this title and content, and returns its close button. */
function open(target, title, closeLabel, ...content) {
  const close = button('button', text(closeLabel), () => target.close());
  target.replaceChildren(el('div.title', having(el('h2', title), { id: `${target.id}-title` }), close), having(el('p.outdated'), { role: 'alert' }), ...content);
  markOutdated();
  if (!target.open) target.showModal();
  return close;
}

function markOutdated() {
  document.querySelectorAll('dialog .outdated').forEach(note =>
    fill(note, state.problem && text('outdated', state.problem.replace(/\.$/, ''), time(state.now))));
  details.querySelectorAll('[data-control]').forEach(control => { control.ariaDisabled = state.problem ? 'true' : null; });
}

export function closeDialogs() {
  [dialog, details].forEach(one => { one.close(); one.replaceChildren(); });
}

/** Reloads the details dialog, with one request at a time. While the page has no connection, the old content stays. */
async function refreshDetails() {
  const own = shown;
  if (!own) return;
  own.outdated = true;
  while (own.outdated && !own.busy && own === shown && details.open && !(state.problem && own.filled)) {
    [own.busy, own.outdated] = [true, false];
    fill(own.body, await own.content().catch(error => el('p.bad', error.message)));
    [own.busy, own.filled] = [false, true];
  }
}

/** Updates the open dialogs after the cluster or the connection to it has changed. */
export function refreshDialogs() {
  markOutdated();
  refreshDetails();
  previewed?.refresh();
}

/** The runs of a job change without an event. */
export const refreshRuns = () => shown?.isJob && refreshDetails();

/** Shows the results of the details dialog's buttons inside that dialog too, because it covers the page. */
export const refreshResults = () => shown && fill(shown.results, resultsOf(shown.begun));

export function show(title, content, isJob) {
  shown = { body: el('div.content', el('p', text('working'))), results: having(el('div'), { role: 'status' }), begun: [], content, isJob };
  open(details, title, 'close', shown.results, shown.body);
  refreshDetails();
}

const remedy = words => words && el('p.remedy', text('remedy'), ' ', withButtons(words, true), '.');

const scores = ({ score: sum, terms = [] }) =>
  el('small', text('score', score(sum)), terms.length > 0 && ` (${terms.map(term => `${term.source}: ${score(term.score)}`).join('; ')})`);

/** Returns the first member of a resource's group. A move takes the whole group along, so that member determines the possible nodes. */
function firstOfGroup({ group }, resource) {
  const [, shard] = resource.split(':');
  const members = group ? resources().filter(row => row.group?.name === group.name && row.id.split(':')[1] === shard) : [];
  return members.sort((a, b) => a.group.position - b.group.position)[0]?.id ?? resource;
}

export function showResource(id) {
  show(id, async () => {
    const whole = id.split(':')[0];
    const resource = state.parts.get(`/${id}`)?.kind === 'shard' ? id : whole;
    const row = state.parts.get(`/${id}`) ?? state.parts.get(`/${whole}`) ?? folded(whole) ?? { failures: [], pins: [], active: [] };
    const explain = name => ask(`explain?${new URLSearchParams({ resource: name })}`);
    const first = mayChange() ? firstOfGroup(row, resource) : resource;
    const [why, ofGroup = why] = await Promise.all([...new Set([resource, first])].map(explain));
    const action = (verb, node) => {
      if (id === whole || (id === resource && SHARD_VERBS.includes(verb))) return offer(verb, { verb, resource, node });
      const all = offer(verb, { verb, resource: whole, node });
      return all && having(all, { textContent: text('forAll', text(verb), whole) });
    };
    const disabled = row.targetRole === 'stopped';
    const acts = row.managed && !disabled;
    const verbs = [row.failures.length && 'cleanup', row.pins.length && 'clear', acts && row.active.length && 'restart', disabled ? 'enable' : 'disable'];
    const advice = remedy(why.remedy);
    const isAdvised = offered => [...advice?.querySelectorAll('button') ?? []].some(other => other.dataset.control === offered.dataset.control);
    // Show a node's remedy only if it is new. For a disabled resource, every node would advise enabling it.
    const adds = one => one.remedy !== why.remedy && !(disabled && advice);
    const reasons = one => [el('p', one.verdict), adds(one) && remedy(one.remedy), scores(one)];
    const isPossible = node => [why, ofGroup].some(({ nodes }) => nodes?.some(one => one.node === node && one.score > -INFINITY));
    const nodeCase = one => el('li', el('div', el('h3', one.node), reasons(one), one.promotion && reasons(one.promotion)),
      isPossible(one.node) && el('div.buttons',
        [acts && (!row.kind || row.kind === 'shard') && one.node !== why.assignedTo && 'move', 'ban'].map(verb => verb && action(verb, one.node))));
    return [el('div', el('p.lead', why.summary), advice, row.failures.map(one => el('p.bad', failureText(one)))),
      el('div.buttons', verbs.map(verb => verb && action(verb)).filter(offered => offered && !isAdvised(offered))), el('ul.cases', why.nodes?.map(nodeCase))];
  });
}

/** Returns what happens if the JVM of a node is paused or crashes. */
function coverage(node) {
  if (!node.coverage) return null;
  const { pauseCovered, uncovered, crashFailoverMillis: millis } = node.coverage;
  const crash = millis === null ? text('crash.confirmed') : millis ? text('crash.lease', millis / 1000) : text('crash.atOnce');
  return [
    el('p', pauseCovered ? text('pause.covered') : text('pause.uncovered', uncovered)),
    el('p', crash, node.unguarded && ` ${text('crash.unreported', node.unguarded)}`),
  ];
}

export function showNode(name) {
  show(name, async () => {
    const node = state.parts.get('nodes').find(one => one.name === name);
    if (!node) return text('unknownName', name);
    // If a failure has caused the standby, link to the failed resource, whose details say how to end it.
    const cause = node.standbyBy && button('button.link', text('standbyBy', node.standbyBy), () => showResource(node.standbyBy));
    const verb = node.standby ? 'unstandby' : 'standby';
    return [el('p', nodeStates(node)), el('p', cause), coverage(node), el('div.buttons', offer(`${verb}.button`, { verb, node: name }))];
  });
}

function preview(action, question) {
  const origin = details.open && shown;
  const isOpen = () => dialog.open && previewed === own;
  const own = previewForm(action, question.replace(/\?$/, ''), {
    isOpen,
    sending: () => fill(close, text('close')),
    accepted(result) {
      origin?.begun?.push(result);
      refreshResults();
      // The viewer may have opened another dialog in the meantime.
      if (!isOpen()) return;
      dialog.close();
      // Keep a job's list of runs open, because the new run will appear there.
      if (origin === shown && !origin.isJob) details.close();
    },
  });
  previewed = own;
  const close = open(dialog, question, 'cancel', own.form);
  own.refresh();
}
