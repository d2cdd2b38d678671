// The scheduled jobs. Their runs are not among the server's events, so the page asks for them.
import { ask, badge, button, byId, claims, el, ending, fill, having, text, time } from './dom.js';
import { offer, refreshRuns, show } from './dialogs.js';
import { isPaused, jobStates, nextRun } from './runs.js';
import { resources, state } from './state.js';

const ASK_EVERY_MS = 2500;
const SHOWN = 30;

let problem, busy, again, askedAt = -Infinity;

const isWrong = job => ['overdue', 'stopped', 'unknown'].includes(job.state) || job.failures > 0 || job.openCount > 0;

const resourceOf = job => state.parts.get(`/${job.id}`);

/** What the grid shows of other resources. */
const placement = ({ group, managed, idleBecause, pins, stoppedClaims, maintenanceClaims }) => [
  group && el('small', text('group', group.name)), !managed && badge('unmanaged'), idleBecause && el('small', idleBecause),
  claims(stoppedClaims), claims(maintenanceClaims),
  pins.map(pin => pin.node && el('small', text(pin.ban ? 'bannedFrom' : 'movedTo', pin.node, ending(pin)))),
];

function row(job) {
  const { id: resource, status, lastFailure, failedDue: due } = job;
  const last = status?.last;
  const result = last?.ended ? last.result : !job.node && 'interrupted';
  const verbs = isPaused(job) ? { resume: 'enable' } : { ...(due ? { runAgain: 'runDue' } : { trigger: 'trigger' }), pause: 'disable' };
  return having(el('tr',
    having(el('th', button('button.link', resource, () => show('job', resource)), el('small', job.schedule ?? job.problem)), { scope: 'row' }),
    el('td', jobStates(job), el('small', job.node), placement(resourceOf(job))),
    el('td', last && [text('lastRun', time(last.began)), result && badge(result)],
      lastFailure && el('small', text('lastFailure', lastFailure.causes.at(-1) ?? text(lastFailure.result)))),
    el('td', status && nextRun(job)),
    el('td', el('div.buttons', Object.entries(verbs).map(([label, verb]) => offer(label, { verb, resource, ...(verb === 'runDue' && { due }) }, label))))), { id: `job-${resource}` });
}

/** Returns the resources of the jobs that are shown. */
export function drawJobs() {
  if (!state.parts.has('head')) [state.jobs, problem] = [null, null];
  const jobs = [...state.jobs?.values() ?? []].filter(resourceOf);
  const wanted = byId('filter').value.trim().toLowerCase();
  const found = jobs.filter(job => [job.id, job.node, resourceOf(job).group?.name].join(' ').toLowerCase().includes(wanted))
    .sort((one, other) => isWrong(other) - isWrong(one));
  byId('jobs').hidden = !jobs.length;
  fill(byId('jobs-table'), found.slice(0, SHOWN).map(job => el('tbody', row(job))));
  fill(byId('jobs-note'), problem ? el('span.bad', problem) : found.length > SHOWN ? text('showingJobs', SHOWN, found.length)
    : wanted && !found.length && text('noMatch', byId('filter').value.trim()));
  return found.slice(0, SHOWN).map(resourceOf);
}

/** Reloads the jobs if they are due, or `atOnce`. If a request is in flight, another follows later, because its answer may predate the latest change. */
export async function refreshJobs(redraw, atOnce) {
  again ||= atOnce;
  if (busy || (!again && performance.now() - askedAt < ASK_EVERY_MS)) return;
  [busy, again] = [true, false];
  [state.jobs, problem] = await ask('jobs')
    .then(all => [new Map(all.map(job => [job.id, job])), null], error => [state.jobs ?? new Map(), error.message]);
  [busy, askedAt] = [false, performance.now()];
  if (resources().some(one => one.job)) redraw();
  refreshRuns();
  if (again) refreshJobs(redraw);
}
