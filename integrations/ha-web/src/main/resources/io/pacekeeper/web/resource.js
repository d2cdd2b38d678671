// The details of a resource: why it runs where it does, and the changes that it allows.
import { withButtons } from './advice.js';
import { offer } from './dialogs.js';
import { INFINITY, ask, el, failureText, having, text, withTimeHints } from './dom.js';
import { folded } from './shards.js';
import { mayChange, resources, state } from './state.js';

const SHARD_VERBS = ['move', 'restart', 'cleanup'];

const score = value => Math.abs(value) >= INFINITY ? (value < 0 ? '−∞' : '∞') : `${value}`;

const remedy = words => words && el('p.remedy', text('remedy'), ' ', withButtons(words, true), '.');

const scores = ({ score: sum, terms = [] }) =>
  el('small', text('score', score(sum)), terms.length > 0 && ` (${terms.map(term => `${term.source}: ${score(term.score)}`).join('; ')})`);

/** Returns the first member of a resource's group. A move takes the whole group along, so that member determines the possible nodes. */
function firstOfGroup({ group }, resource) {
  const [, shard] = resource.split(':');
  const members = group ? resources().filter(row => row.group?.name === group.name && row.id.split(':')[1] === shard) : [];
  return members.sort((a, b) => a.group.position - b.group.position)[0]?.id ?? resource;
}

export async function resourceDetails(id) {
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
  const reasons = one => [el('p', withTimeHints(one.verdict)), adds(one) && remedy(one.remedy), scores(one)];
  const isPossible = node => [why, ofGroup].some(({ nodes }) => nodes?.some(one => one.node === node && one.score > -INFINITY));
  const nodeCase = one => having(el('li', el('div', el('h3', one.node), reasons(one), one.promotion && reasons(one.promotion)),
    isPossible(one.node) && el('div.buttons',
      [acts && (!row.kind || row.kind === 'shard') && one.node !== why.assignedTo && 'move', 'ban'].map(verb => verb && action(verb, one.node)))),
  { id: `case-${one.node}`, tabIndex: -1 });
  return [el('div', el('p.lead', withTimeHints(why.summary)), advice, row.failures.map(one => el('p.bad', failureText(one)))),
    el('div.buttons', verbs.map(verb => verb && action(verb)).filter(offered => offered && !isAdvised(offered))), el('ul.cases', why.nodes?.map(nodeCase))];
}
