// The top of the page: the health, and what is wrong since when.
import { ZONE, badge, button, byId, byName, claims, el, failureText, fill, having, isDown, since, text, time, withTimeHints } from './dom.js';
import { withButtons } from './advice.js';
import { show } from './dialogs.js';
import { absence } from './node.js';
import { resources, state } from './state.js';

const MAX_PROBLEMS = 5;

const some = (all, line) =>
  [all.slice(0, MAX_PROBLEMS).map(line), all.length > MAX_PROBLEMS && el('li.quiet', text('andMore', all.length - MAX_PROBLEMS))];

const whyButton = row => having(button('button.link', text('whyAndHelp'), () => show('resource', row.id)), { value: row.id });

function resourceProblem(row) {
  const gap = row.spans.findLast(span => !span.node && !span.until);
  const failure = [...row.failures].sort((a, b) => Date.parse(a.at) - Date.parse(b.at)).at(-1);
  return el('li', isDown(row) && el('strong', `${since(text('isDown', row.id), gap?.from)}. `), failure && `${failureText(failure)}. `,
    whyButton(row));
}

export function drawSummary() {
  const head = state.parts.get('head');
  const nodes = state.parts.get('nodes');
  const away = nodes.filter(node => node.membership !== 'online');
  document.title = `${text(state.problem ? 'cutOff' : head.health)} · ${head.cluster}`;
  byId('summary').dataset.health = state.problem ? 'unknown' : head.health;
  fill(byId('name'), head.cluster);
  const { diagnosis } = head;
  const cause = diagnosis?.since ? text('causeSince', diagnosis.cause, time(diagnosis.since)) : diagnosis?.cause;
  fill(byId('health'), state.problem ? `${text('unknownHealth')}.` : [badge(head.health), withTimeHints(`: ${cause ?? text(head.maintenanceMode ? 'unwatched' : 'allRun')}.`)]);

  const { lastChange: change, dc } = head;
  const fact = (name, value) => el('div', el('dt', text(name)), el('dd', value));
  fill(byId('facts'), fact('dc', dc?.member ? dc.node : text('noDc')),
    fact('nodes', state.problem ? text('unknownNodes') : text('nodesOnline', nodes.length - away.length, nodes.length)),
    fact('store', head.stack), fact('zone', ZONE),
    Object.entries(head.droppedClaims).map(([id, all]) => fact('dropped', [id, ' ', claims(all)])),
    change && fact('lastChange', text('change', change.what ?? text('configuration'), change.by, time(change.at))));

  const troubled = resources().filter(row => isDown(row) || row.failures.length).sort((a, b) => isDown(b) - isDown(a) || byName(a.id, b.id));
  // The line of a node that is away tells of its lease.
  const warnings = head.warningDetails.filter(one => one.kind !== 'lease' || !away.some(node => node.name === one.node) || one.text.includes('promises'));
  // The headline already tells of a single problem. A rollout is no problem.
  const rollouts = warnings.filter(one => one.kind === 'rollout');
  const single = !state.problem && head.problems.length === 1 && troubled.length + away.length + warnings.length - rollouts.length === 1;
  fill(byId('remedy'), !state.problem && diagnosis && [withButtons(diagnosis.remedy), '.', single && troubled.map(row => [' ', whyButton(row)])]);
  const list = el('ul', head.maintenanceMode && el('li', el('strong', text('clusterMaintenance')), claims(head.maintenanceClaims)),
    !single && [some(troubled, resourceProblem), some(away, node => el('li', absence(node)))], some(single ? rollouts : warnings, warning => el('li', withButtons(warning.text))));
  fill(byId('problems'), list.firstChild && [el('h2', text('problems')), list]);
}
