// The form that shows what a change would do, and submits the change when the viewer confirms it.
import { ZONE, ask, dueTimes, el, ending, fill, having, pause, text, time } from './dom.js';
import { begin, dismiss } from './results.js';
import { resources, state } from './state.js';

const DURATIONS = { untilEnded: 0, oneHour: 60, oneDay: 1440 };
const MOVE_DURATIONS = { noConstraint: '', ...DURATIONS };
const WOULD = { trigger: 'wouldRun', runDue: 'wouldRunDue', runOpen: 'wouldRunOpen' };
const ENDS_REQUESTS = ['enable', 'unstandby', 'unmaintenance'];
const TIME_TO_READ_MS = 1000;

function fields({ verb }) {
  const options = Object.entries(verb === 'move' ? MOVE_DURATIONS : DURATIONS).map(([name, minutes]) => new Option(text(name), minutes));
  return [
    ['move', 'ban', 'standby', 'disable'].includes(verb) && el('label', text(verb === 'move' ? 'move.duration' : 'duration'), having(el('select', options), { name: 'minutes' })),
    ['standby', 'disable'].includes(verb) && el('label', text('reason'), having(el('input'), { name: 'reason', maxLength: 200 })),
  ];
}

/** Lists the users who have requested the standby, maintenance or disable. If there are several, the viewer chooses whose request to end. */
function owners({ claims = [], owner }) {
  const names = [...new Set(claims.map(claim => claim.owner))];
  const others = owner ? names.filter(name => name !== owner) : [];
  return [
    claims.map(claim => el('p', el('strong', text('requestedBy', claim.owner)), ` ${text('since', time(claim.since))}, ${ending(claim)}`, claim.reason && `: ${claim.reason}`)),
    names.length > 1
      ? el('label', text('whoseRequest'),
        having(el('select', new Option(text('everybody'), ''), names.map(name => new Option(text('onlyOf', name), name))), { name: 'owner' }))
      : having(el('input'), { type: 'hidden', name: 'owner' }),
    others.length > 0 && el('p.warn', text('othersStay', others.join(', '))),
  ];
}

const dropping = all =>
  [el('p.warn', text('wouldDrop', all.reduce((sum, times) => sum + times.count, 0))), el('ul.steps', all.map(times => el('li', dueTimes(times))))];

const effectsOf = ({ verb }, { lines, dropped }) =>
  [dropped && dropping(dropped), el('p', text(lines ? 'wouldDo' : WOULD[verb] ?? 'wouldDoNothing')), lines && el('ul.steps', lines.map(line => el('li', line))),
    verb === 'unstandby' && resources().some(row => row.kind === 'shard') && el('p.quiet', text('moreShards'))];

/**
 * Returns the form, and a function to call whenever the cluster or the connection has changed.
 * Calls dialog.sending() when it sends the change, and dialog.accepted() when the server has accepted it.
 */
export function previewForm(action, title, dialog) {
  const error = having(el('div'), { role: 'alert' });
  const claims = el('div.claims');
  const effects = having(el('div', el('p', text('working'))), { role: 'status' });
  const warnings = having(el('div.warnings'), { role: 'status' });
  const confirm = el('button.primary', text('confirm'));
  const form = el('form', error, claims, effects, warnings, fields(action), confirm);
  // `shown` is the digest of the last preview for the viewer's choice. `digest` is the one that the viewer may confirm.
  let shown, digest, loading, again, chosen, sending;

  // Use aria-disabled, because a button with the attribute `disabled` would lose the keyboard focus.
  const isReady = () => Boolean(digest) && !sending && !state.problem;
  const updateButton = () => { confirm.ariaDisabled = String(!isReady()); };

  /** Returns what the form shows. An empty owner stands for everybody. Until the form has an owner, the server suggests one. */
  function request() {
    const values = Object.fromEntries(new FormData(form));
    return {
      ...action, ...values, zone: ZONE,
      ...(action.verb === 'move' && { sticky: Boolean(values.minutes) }),
      ...(ENDS_REQUESTS.includes(action.verb) && ('owner' in values ? { everybody: !values.owner } : { suggestOwner: true })),
    };
  }

  async function load() {
    const choice = chosen;
    const answer = await ask('preview', request()).catch(refusal => ({ refusal }));
    if (choice !== chosen) return;
    const isNews = shown && answer.digest && answer.digest !== shown;
    if (answer.refusal) {
      fill(effects, el('p.bad', answer.refusal.message));
      // The chosen owner's request may have ended meanwhile, so ask the server to suggest another owner.
      if (form.owner?.value && answer.refusal.status === 409) {
        fill(claims);
        again = true;
      }
    } else if (isNews || !digest) {
      if (ENDS_REQUESTS.includes(action.verb)) {
        fill(claims, owners(answer));
        form.owner.value = answer.owner ?? '';
      }
      fill(effects, isNews && el('p.warn', text('newPreview')), effectsOf(action, answer));
      shown = answer.digest;
    }
    fill(warnings, answer.warnings?.map(line => el('p.warn', line)));
    // Wait before accepting a changed preview, so that a click meant for the old one does not confirm it.
    if (isNews) await pause(TIME_TO_READ_MS);
    if (choice === chosen) digest = answer.digest;
  }

  /** Loads the preview from the server, with one request at a time. */
  async function refresh() {
    again = true;
    updateButton();
    if (loading) return;
    loading = true;
    while (again && !sending && !state.problem && dialog.isOpen()) {
      again = false;
      await load();
      updateButton();
    }
    loading = false;
  }

  function reload() {
    [chosen, shown, digest] = [{}, undefined, undefined];
    refresh();
  }

  // Reload the preview if the owner or a move's duration changes. A move that is refused without a constraint may be possible with one.
  form.onchange = ({ target }) => {
    if (target.name !== 'owner' && action.verb !== 'move') return;
    fill(error);
    reload();
  };
  form.onsubmit = async event => {
    event.preventDefault();
    if (!isReady()) return;
    sending = true;
    updateButton();
    fill(error);
    fill(effects, el('p', text('changing')));
    dialog.sending();
    const result = await begin(title, { ...request(), digest });
    if (result.id) return dialog.accepted(result);
    if (result.state === 'unknown') {
      fill(error, el('p.bad', result.problem));
      fill(effects, el('p', text('result.unknown.help')));
    } else if (dialog.isOpen()) {
      // Show the refusal in this dialog, beside a new preview, and not in the list of results.
      dismiss(result);
      fill(error, el('p.bad', result.problem));
      sending = false;
      reload();
    }
  };
  return { form, refresh, dropsDueTimes: action.verb === 'cleanup' && Boolean(state.jobs?.has(action.resource)) };
}
