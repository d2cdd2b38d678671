// Resources by nodes. A large cluster is shown a page at a time, with its problems first.
import { INFINITY, badge, button, byId, claims, el, ending, fill, having, isDown, nodeStates, text, time } from './dom.js';
import { showNode, showResource } from './dialogs.js';
import { resources, rests, state } from './state.js';

const PAGE = 30;
const MAX_WIDE_COLUMNS = 8;

let limit = PAGE;

/** Returns the groups and single resources that match the filter. */
function blocks() {
  const filter = byId('filter').value.trim().toLowerCase();
  const matches = row => [row.id, row.group?.name, ...row.active.map(place => place.node)].some(name => name?.toLowerCase().includes(filter));
  const byName = new Map();
  for (const row of resources().filter(row => !filter || matches(row))) {
    const name = row.group?.name ?? row.id;
    const block = byName.get(name) ?? byName.set(name, { name, rows: [], trouble: 0 }).get(name);
    block.rows.push(row);
    block.trouble = Math.max(block.trouble, isDown(row) ? 2 : row.failures.length ? 1 : 0);
  }
  const paged = byName.size > PAGE; // If everything fits, nothing changes its place.
  return [...byName.values()].sort((a, b) => (paged && b.trouble - a.trouble) || (a.name < b.name ? -1 : 1));
}

const placeState = ({ confirmed, phase, role }) => !confirmed ? 'unknown' : phase === 'started' ? role : phase;

function cell(row, node) {
  const here = all => all.filter(one => one.node === node.name);
  const content = [
    ...here(row.active).map(place => [badge(placeState(place)), place.since && el('small', text('since', time(place.since)))]),
    ...here(row.failures).map(failure => badge(failure.failcount >= INFINITY ? 'cannotRun' : 'failures', failure.failcount)),
    ...here(row.pins).map(pin => [badge(pin.ban ? 'banned' : 'pinned'), el('small', ending(pin))]),
  ];
  return content.length ? el('td', el('b.place', node.name), content) : document.createElement('td');
}

/** With many nodes, empty cells in a row become one, which makes the page much quicker. */
function cells(row, nodes) {
  if (nodes.length <= MAX_WIDE_COLUMNS) return nodes.map(node => cell(row, node));
  const used = new Set([row.active, row.failures, row.pins].flat().map(one => one.node));
  const spans = [];
  nodes.forEach((node, index) => {
    if (index && !used.has(node.name) && !used.has(nodes[index - 1].name)) spans.at(-1).colSpan++;
    else spans.push({ node, colSpan: 1 });
  });
  return spans.map(({ node, colSpan }) => having(cell(row, node), { colSpan }));
}

function line(row, nodes) {
  const name = el('th', button('button.link', row.id, () => showResource(row.id)), row.kind && el('small', text(row.kind)),
    row.active.length === 1 && el('span.home', row.active[0].node),
    isDown(row) && badge('down'), rests(row) && badge(rests(row)), row.idleBecause && el('small', row.idleBecause),
    claims(row.stoppedClaims), claims(row.maintenanceClaims));
  return having(el('tr', having(name, { scope: 'row' }), cells(row, nodes)), { id: `resource-${row.id}` });
}

function body({ name, rows }, nodes) {
  const { group, kind } = rows[0];
  rows.sort((a, b) => a.group?.position - b.group?.position || (a.id < b.id ? -1 : 1));
  return el(group || kind ? 'tbody.block' : 'tbody',
    group && el('tr.group', having(el('th', text('group', name)), { colSpan: nodes.length + 1, scope: 'rowgroup' })),
    rows.map(row => line(row, nodes)));
}

/** Returns the resources that are shown. */
export function drawGrid(redraw) {
  const nodes = state.parts.get('nodes');
  const all = blocks();
  const shown = all.slice(0, limit);
  const column = (...content) => having(el('th', content), { scope: 'col' });
  const columns = nodes.map(node => column(button('button.link', node.name, () => showNode(node.name)), nodeStates(node)));
  byId('grid').classList.toggle('dense', nodes.length > MAX_WIDE_COLUMNS);
  fill(byId('grid'), el('thead', el('tr', column(text('resource')), columns)), shown.map(block => body(block, nodes)));
  const rows = shown.flatMap(block => block.rows);
  const total = all.reduce((sum, block) => sum + block.rows.length, 0);
  const more = () => { limit += PAGE; redraw(); };
  fill(byId('paging'), !total && text('noResources'),
    rows.length < total && [`${text('showing', rows.length, total)} `, button('button', text('showMore'), more)]);
  return rows;
}
