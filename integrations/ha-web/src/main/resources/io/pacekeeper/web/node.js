// The details of a node: its state, its services, and the changes that it allows.
import { offer, show } from './dialogs.js';
import { badge, button, byName, el, having, nodeStates, shownState, since, text, time } from './dom.js';
import { resources, state } from './state.js';

const MAX_SERVICES = 30;

/** Returns since when a node is not online, and what helps. */
export const absence = node => [el('strong', `${since(text('nodeIs', node.name, text(node.membership)), node.awaySince)}. `),
  node.waitsFor ? text('waitsFor', node.waitsFor) : text(`${node.membership}.help`)];

/** Returns what the history says about the end of a node: how it has left, or how it was lost and fenced. */
function departure({ name }) {
  const own = state.parts.get('past').events.filter(event => event.node === name);
  const last = own.findLastIndex(event => event.kind === 'node');
  return own.filter((event, index) => index === last || (index > last && event.kind === 'fencing'))
    .slice(-3).map(event => el('p.quiet', `${time(event.at)}: ${event.text}`));
}

function services({ name }) {
  // Shards come last, because they could fill the list.
  const all = resources().sort((a, b) => (a.kind === 'shard') - (b.kind === 'shard') || byName(a.id, b.id))
    .flatMap(row => row.active.filter(place => place.node === name).map(place => ({ row, place })));
  const line = ({ row, place }) =>
    el('li', having(button('button.link', row.id, () => show('resource', row.id)), { value: row.id }), badge(shownState(row, place)));
  return el('section', el('h3', text('services')), all.length ? el('ul.services', all.slice(0, MAX_SERVICES).map(line)) : el('p', text('noServices')),
    all.length > MAX_SERVICES && el('p.quiet', text('andMore', all.length - MAX_SERVICES)));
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

export async function nodeDetails(name) {
  const node = state.parts.get('nodes').find(one => one.name === name);
  if (!node) return text('unknownName', name);
  // If a failure has caused the standby, link to the failed resource, whose details say how to end it.
  const cause = node.standbyBy && button('button.link', text('standbyBy', node.standbyBy), () => show('resource', node.standbyBy));
  const verbs = [node.standby ? 'unstandby' : 'standby', node.maintenance && 'unmaintenance'];
  return [el('p', nodeStates(node)), el('div', node.membership !== 'online' && [el('p', absence(node)), departure(node)], el('p', cause), coverage(node)),
    el('div.buttons', verbs.map(verb => verb && offer(`${verb}.button`, { verb, node: name }))), services(node)];
}
