// Resources by nodes. A large cluster is shown a page at a time, with its problems first.
import { INFINITY, badge, button, byId, byName, claims, counted, el, ending, fill, having, isDown, nodeStates, placeState, shownState, text, time } from './dom.js';
import { show } from './dialogs.js';
import { fold, folded } from './shards.js';
import { isListedJob, resources, rests, state } from './state.js';

const PAGE = 30;
const MAX_WIDE_COLUMNS = 8;

/** So many shards are shown without folding, and below a folded row if something is wrong with them. */
const FEW_SHARDS = 4;

let limit = PAGE;
const unfolded = new Set();

const trouble = row => isDown(row) ? 2 : row.failures.length ? 1 : 0;
const whole = row => row.id.split(':')[0];

/** Returns the rows of a block in their order, with one for all shards of a resource. */
function arranged(rows) {
  rows.sort((a, b) => a.group?.position - b.group?.position || byName(a.id, b.id));
  return [...new Set(rows.map(whole))].flatMap(id => {
    const own = rows.filter(row => whole(row) === id);
    const shards = own.filter(row => row.kind === 'shard');
    if (shards.length <= FEW_SHARDS) return own;
    const sum = fold(id, shards);
    const special = row => (trouble(row) && !isDown(sum)) || row.pins.length > sum.pins.length;
    return [sum, ...(unfolded.has(id) ? shards : shards.filter(special).slice(0, FEW_SHARDS))];
  });
}

/** Returns the groups and single resources that match the filter. */
function blocks() {
  const filter = byId('filter').value.trim().toLowerCase();
  const matches = row => [row.id, row.group?.name, ...row.active.map(place => place.node)].some(name => name?.toLowerCase().includes(filter));
  const found = new Map();
  for (const row of resources().filter(row => !isListedJob(row) && (!filter || matches(row)))) {
    const name = row.group?.name ?? (row.kind?.startsWith('shard') ? whole(row) : row.id);
    const block = found.get(name) ?? found.set(name, { name, rows: [], trouble: 0 }).get(name);
    block.rows.push(row);
    block.trouble = Math.max(block.trouble, trouble(row));
  }
  const paged = found.size > PAGE; // If everything fits, nothing changes its place.
  return [...found.values()].map(block => ({ ...block, rows: arranged(block.rows) }))
    .sort((a, b) => (paged && b.trouble - a.trouble) || byName(a.name, b.name));
}

/** Returns one badge for each state of some shards, with their number. */
function counts(places, failures) {
  const states = places.map(placeState);
  return [...new Set(states)].sort().map(one => counted(one, states.filter(other => other === one).length))
    .concat(failures.length ? badge('failures', failures.length) : []);
}

function details(row, places, failures) {
  return [
    ...places.map(place => [badge(shownState(row, place)), place.unmonitoredPrimary && badge('unmonitored'), place.since && el('small', text(placeState(place) === 'started' ? 'since' : 'activeSince', time(place.since)))]),
    ...failures.map(failure => badge(failure.failcount >= INFINITY ? 'cannotRun' : 'failures', failure.failcount)),
  ];
}

function cell(row, node) {
  const here = all => all.filter(one => one.node === node.name);
  const content = [
    ...(row.count ? counts(here(row.active), here(row.failures)) : details(row, here(row.active), here(row.failures))),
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

function kindOf(row, redraw) {
  if (!row.count) return (row.kind || row.job) && el('small', text(row.kind ?? 'job'));
  const wanted = folded(row.id).count; // The total, because a filter may hide some shards.
  const toggle = () => { unfolded.delete(row.id) || unfolded.add(row.id); redraw(); };
  return el('small', `${row.count < wanted ? text('someShards', row.count, wanted) : text('shardCount', row.count)} `, button('button.link.fold', text(unfolded.has(row.id) ? 'fold' : 'unfold'), toggle));
}

function line(row, nodes, redraw) {
  const name = el('th', button('button.link', row.id, () => show('resource', row.id)), kindOf(row, redraw),
    row.active.length === 1 && el('span.home', row.active[0].node),
    isDown(row) && badge('down'), rests(row) && badge(rests(row)), row.idleBecause && el('small', row.idleBecause),
    claims(row.stoppedClaims), claims(row.maintenanceClaims));
  return having(el('tr', having(name, { scope: 'row' }), cells(row, nodes)), { id: `resource-${row.id}` });
}

function body({ name, rows }, nodes, redraw) {
  const { group, kind } = rows[0];
  return el(group || kind ? 'tbody.block' : 'tbody',
    group && el('tr.group', having(el('th', text('group', name)), { colSpan: nodes.length + 1, scope: 'rowgroup' })),
    rows.map(row => line(row, nodes, redraw)));
}

/** Returns the resources that are shown. */
export function drawGrid(redraw) {
  const nodes = state.parts.get('nodes');
  const all = blocks();
  const shown = all.slice(0, limit);
  const column = (...content) => having(el('th', content), { scope: 'col' });
  const columns = nodes.map(node => column(button('button.link', node.name, () => show('node', node.name)), nodeStates(node)));
  // Jobs have a table of their own, so only the nodes are left to show here.
  const onlyNodes = resources().length > 0 && resources().every(isListedJob);
  fill(byId('grid-title'), text(onlyNodes ? 'nodes' : 'resources'));
  byId('grid').classList.toggle('dense', !onlyNodes && nodes.length > MAX_WIDE_COLUMNS);
  byId('grid').classList.toggle('nodes', onlyNodes);
  fill(byId('grid'), el('thead', el('tr', column(text('resource')), columns)), shown.map(block => body(block, nodes, redraw)));
  const rows = shown.flatMap(block => block.rows);
  const total = all.reduce((sum, block) => sum + block.rows.length, 0);
  const filter = byId('filter').value.trim();
  const more = () => { limit += PAGE; redraw(); };
  fill(byId('paging'), !total && !onlyNodes && (filter ? text('noMatch', filter) : text('noResources')),
    rows.length < total && [`${text('showing', rows.length, total)} `, button('button', text('showMore'), more)]);
  return rows;
}
