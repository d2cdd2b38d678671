// The explanation of a resource, the details of a node, and the preview of a change.
import { INFINITY, ask, button, byId, el, exactTime, failureText, fill, having, inStandby, nodeStates, text } from './dom.js';
import { folded } from './shards.js';
import { rests, state } from './state.js';

const details = byId('details');
const dialog = byId('action');
const DURATIONS = { untilEnded: 0, oneHour: 60, oneDay: 1440 };
const MOVE_DURATIONS = { noConstraint: '', ...DURATIONS };
const WOULD = { trigger: 'wouldRun', runDue: 'wouldRunDue', runOpen: 'wouldRunOpen' };
const SHARD_VERBS = ['move', 'restart', 'cleanup'];

let shown, busy, outdated;

const score = value => Math.abs(value) >= INFINITY ? (value < 0 ? '−∞' : '∞') : `${value}`;
const remedy = words => words && el('p.remedy', text('remedy', words));

/** Returns a button for a change, or nothing if the store would refuse every change to this viewer. */
export function offer(label, action, name = action.verb) {
  const question = text(`${name}.title`, action.resource, action.due ? exactTime(action.due) : action.node);
  return !state.viewer.observer && having(button('button', text(label), () => preview(action, question)), { title: question });
}

function open(target, title, closeLabel, body) {
  target.replaceChildren(
    el('div.title', having(el('h2', title), { id: `${target.id}-title` }), button('button', text(closeLabel), () => target.close())), body);
  if (!target.open) target.showModal();
}

export function closeDialogs() {
  [dialog, details].forEach(one => { one.close(); one.replaceChildren(); });
}

/** Keeps the open details up to date, with one request at a time. */
export async function refreshDetails() {
  outdated = true;
  while (outdated && !busy && details.open) {
    [busy, outdated] = [true, false];
    const { body, content } = shown;
    fill(body, await content().catch(error => el('p.bad', error.message)));
    busy = false;
  }
}

/** The runs of a job change without an event. */
export const refreshRuns = () => shown?.isJob && refreshDetails();

export function show(title, content, isJob) {
  shown = { body: el('div', el('p', text('working'))), content, isJob };
  open(details, title, 'close', shown.body);
  refreshDetails();
}

const reasons = one => [
  el('p', one.verdict, el('span.quiet', ` (${text('score', score(one.score))})`)),
  one.terms?.map(term => el('small', `${score(term.score)} ${term.source}`)), remedy(one.remedy),
];

export function showResource(id) {
  show(id, async () => {
    const whole = id.split(':')[0];
    const resource = state.parts.get(`/${id}`)?.kind === 'shard' ? id : whole;
    const why = await ask(`explain?${new URLSearchParams({ resource })}`);
    const row = state.parts.get(`/${id}`) ?? state.parts.get(`/${whole}`) ?? folded(whole) ?? { failures: [], pins: [], active: [] };
    const action = (verb, node) => {
      if (id === whole || (id === resource && SHARD_VERBS.includes(verb))) return offer(verb, { verb, resource, node });
      const all = offer(verb, { verb, resource: whole, node });
      return all && having(all, { textContent: text('forAll', text(verb), whole) });
    };
    const verbs = [row.failures.length && 'cleanup', row.pins.length && 'clear', row.active.length && 'restart', rests(row) === 'disabled' ? 'enable' : 'disable'];
    const nodeCase = one => el('li', el('div', el('h3', one.node), reasons(one), one.promotion && reasons(one.promotion)),
      one.score > -INFINITY && el('div.buttons', [(!row.kind || row.kind === 'shard') && one.node !== why.assignedTo && 'move', 'ban'].map(verb => verb && action(verb, one.node))));
    return [el('div', el('p.lead', why.summary), remedy(why.remedy), row.failures.map(one => el('p.bad', failureText(one)))),
      el('div.buttons', verbs.map(verb => verb && action(verb))), el('ul.cases', why.nodes?.map(nodeCase))];
  });
}

export function showNode(name) {
  show(name, async () => {
    const node = state.parts.get('nodes').find(one => one.name === name);
    if (!node) return text('unknownName', name);
    const verb = inStandby(node) ? 'unstandby' : 'standby';
    return [el('p', nodeStates(node)), el('div.buttons', offer(`${verb}.button`, { verb, node: name }))];
  });
}

function fields({ verb }) {
  const options = Object.entries(verb === 'move' ? MOVE_DURATIONS : DURATIONS).map(([name, minutes]) => new Option(text(name), minutes));
  return [
    verb === 'cleanup' && el('p.quiet', text('cleanup.help')),
    ['move', 'ban', 'standby', 'disable'].includes(verb) && el('label', text(verb === 'move' ? 'move.duration' : 'duration'), having(el('select', options), { name: 'minutes' })),
    ['standby', 'disable'].includes(verb) && el('label', text('reason'), having(el('input'), { name: 'reason', maxLength: 200 })),
  ];
}

function preview(action, question) {
  const effects = having(el('div', el('p', text('working'))), { role: 'status' });
  const error = having(el('p.bad'), { role: 'alert' });
  const confirm = having(el('button.primary', text('confirm')), { disabled: true });
  const form = el('form', effects, error, state.viewer.mayChange ? [fields(action), confirm] : el('p.quiet', text('readOnly')));
  let digest;

  const request = () => {
    const chosen = Object.fromEntries(new FormData(form));
    return { ...action, ...chosen, ...(action.verb === 'move' && { sticky: Boolean(chosen.minutes) }) };
  };
  const load = () => ask('preview', request()).then(answer => {
    digest = answer.digest;
    fill(effects, el('p', text(answer.lines ? 'wouldDo' : WOULD[action.verb] ?? 'wouldDoNothing')), answer.lines && el('ul.steps', answer.lines.map(line => el('li', line))));
    confirm.disabled = false;
  }, refusal => { fill(effects); fill(error, refusal.message); });

  // A move that is refused without a constraint may be possible with one.
  form.onchange = event => {
    if (action.verb !== 'move' || event.target.name !== 'minutes') return;
    confirm.disabled = true;
    fill(error);
    load();
  };
  form.onsubmit = event => {
    event.preventDefault();
    confirm.disabled = true;
    fill(effects, el('p', text('changing')));
    // The runs of a job stay open, because the result will appear there.
    ask('change', { ...request(), digest }).then(() => details.open && shown.isJob ? dialog.close() : closeDialogs(), refusal => {
      fill(error, refusal.message);
      if (refusal.answered) load();
      else fill(effects, el('p', text('unknownOutcome')));
    });
  };
  open(dialog, question, 'cancel', form);
  load();
}
