// The details of a job: its open due times and its last runs.
import { ask, badge, button, dueTimes, el, exactTime, having, text, time, zonedTime } from './dom.js';
import { offer, show } from './dialogs.js';
import { state as page } from './state.js';

/** Also checks the target role, because a job that was paused during a run is shown as running until that run ends. */
export const isPaused = job => job.state === 'paused' || page.parts.get(`/${job.id}`)?.targetRole === 'stopped';

/** Returns when a job runs next. The status of a @manual job has the year 9999 as a placeholder. */
export function nextRun(job) {
  const { retryAt, nextDue } = job.status;
  if (isPaused(job) || job.state === 'stopped') return text('noNextRun');
  if (!retryAt && nextDue.startsWith('9999-')) return text('runsOnRequest');
  const isLate = job.state !== 'waiting' && Date.parse(retryAt ?? nextDue) < page.now;
  return text(isLate ? 'dueSince' : retryAt ? 'nextRetry' : 'nextRun', zonedTime(retryAt ?? nextDue));
}

/** A job that owes something is not green, although it waits and runs like any other. */
export function jobStates(job) {
  const { state, failures, openCount } = job;
  const own = badge(`job.${state}`);
  if (failures || openCount) own.classList.replace('good', 'quiet');
  return [failures > 0 && badge('job.failing', failures), openCount > 0 && badge('job.open', openCount), own,
    state !== 'paused' && isPaused(job) && badge('job.paused')];
}

/** Returns milliseconds, or null while it runs, after a crash, and if the clock was set back. */
function duration(run) {
  const ms = Date.parse(run.ended) - Date.parse(run.began);
  return ms >= 0 && run.cause !== 'crashed' ? ms : null;
}

function durationText(ms) {
  if (ms < 1000) return text('milliseconds', ms);
  if (ms < 120_000) return text('seconds', (ms / 1000).toFixed(1));
  return ms < 7_200_000 ? text('minutes', Math.round(ms / 60_000)) : text('hours', (ms / 3_600_000).toFixed(1));
}

function bar(run, longest) {
  const ms = duration(run);
  if (ms === null) return el('div.duration');
  const filled = el(`span.${run.result}`);
  filled.style.width = `${100 * ms / longest}%`;
  return el('div.duration', el('div.lane', filled), durationText(ms));
}

function runs(all) {
  const longest = Math.max(1, ...all.map(duration));
  return el('ol.runs', all.map(run => el('li',
    el('div', text('due', exactTime(run.dueTime)), el('small',
      [text('attempt', run.attempt), run.requested && text('onRequest'), run.node, text('began', time(run.began))].filter(Boolean).join(', '))),
    badge(run.result), bar(run, longest),
    run.causes.length > 0 && el('div.causes', run.causes.map((cause, index) => el('p', index ? text('causedBy', cause) : cause))))));
}

const spans = (title, all) => all.length > 0 && el('section', el('h3', text(title)), all.map(span => el('p.quiet', dueTimes(span))));

function openTimes(job, { open, unlisted }) {
  const [resource, paused] = [job.id, isPaused(job)];
  const mayRun = times => !times.requested && !paused;
  const line = times => el('li',
    el('div', el('p', dueTimes(times)), badge(times.reason), times.reason === 'withheld' && el('small', text('withheld.help')),
      times.requested && el('small', text('requested'))),
    mayRun(times) && el('div.buttons', offer(times.count > 1 ? 'runOldest' : 'runDue', { verb: 'runDue', resource, due: times.first })));
  return el('section.open', el('div.title', el('h3', text('openTimes')),
    el('div.buttons', open.some(mayRun) && offer('runOpen', { verb: 'runOpen', resource }),
      !paused && offer('drop', { verb: 'cleanup', resource }, 'drop'))),
    el('ul.cases', unlisted && el('li', el('div', el('p', dueTimes(unlisted)), badge('unlisted'), el('small', text('unlisted.help')))), open.map(line)),
    paused && el('p.quiet', text('openTimes.paused')));
}

export async function jobDetails(id) {
  const { job, ledger } = await ask(`job?${new URLSearchParams({ id })}`);
  const placement = el('p', button('button.link', text('placement'), () => show('resource', id)));
  if (!job.status) return [el('p.bad', job.problem), placement];
  const { lastFailure } = ledger;
  const isOlder = lastFailure && !ledger.runs.some(run => run.began === lastFailure.began);
  return [el('div.states', jobStates(job)), el('p.quiet', [job.node, job.schedule, nextRun(job)].filter(Boolean).join(' · ')),
    placement, job.openCount > 0 && openTimes(job, ledger),
    el('section', el('h3', text('runs')), ledger.runs.length ? runs(ledger.runs) : el('p', text('noRuns'))),
    isOlder && el('section', el('h3', text('olderFailure')), runs([lastFailure])),
    spans('skippedTimes', ledger.skipped), spans('droppedTimes', ledger.dropped),
    ledger.turnedOff.map(off => el('p.quiet', text('turnedOff', time(off.from), time(off.until))))];
}
