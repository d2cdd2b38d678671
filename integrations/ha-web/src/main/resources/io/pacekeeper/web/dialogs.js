// The two dialogs: the details of a resource, node or job, and above them the preview of a change.
import { button, byId, el, exactTime, fill, having, text, time } from './dom.js';
import { previewForm } from './preview.js';
import { resultsOf } from './results.js';
import { mayChange, state } from './state.js';

const details = byId('details');
const dialog = byId('action');
// Buttons that replace each other count as the same control, so that the keyboard focus stays on it.
const SAME_CONTROL = { enable: 'disable', unstandby: 'standby', runDue: 'trigger' };

let contents, shown, previewed;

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
export function refreshRuns() {
  if (shown?.kind === 'job') refreshDetails();
  if (previewed?.dropsDueTimes) previewed.refresh();
}

/** Shows the results of the details dialog's buttons inside that dialog too, because it covers the page. */
export const refreshResults = () => shown && fill(shown.results, resultsOf(shown.begun));

/** Sets the function that makes the details of each kind. The details link to each other, so they cannot import each other. */
export function defineDetails(byKind) {
  contents = byKind;
}

/** Opens the details of a 'resource', 'node' or 'job'. */
export function show(kind, name) {
  shown = { body: el('div.content', el('p', text('working'))), results: having(el('div'), { role: 'status' }), begun: [], content: () => contents[kind](name), kind };
  open(details, name, 'close', shown.results, shown.body);
  refreshDetails();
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
      if (origin === shown && origin.kind !== 'job') details.close();
    },
  });
  previewed = own;
  const close = open(dialog, question, 'cancel', own.form);
  own.refresh();
}
