// The form that shows what a change would do, and submits the change when the viewer confirms it.
import { ask, el, ending, fill, having, pause, text, time } from './dom.js';
import { begin, dismiss } from './results.js';
import { resources, state } from './state.js';

const DURATIONS = { untilEnded: 0, oneHour: 60, oneDay: 1440 };
const MOVE_DURATIONS = { noConstraint: '', ...DURATIONS };
const WOULD = { trigger: 'wouldRun', runDue: 'wouldRunDue', runOpen: 'wouldRunOpen' };
const TIME_TO_READ_MS = 1000;

function fields({ verb }) {
  const options = Object.entries(verb === 'move' ? MOVE_DURATIONS : DURATIONS).map(([name, minutes]) => new Option(text(name), minutes));
  return [
    verb === 'cleanup' && el('p.quiet', text('cleanup.help')),
    ['move', 'ban', 'standby', 'disable'].includes(verb) && el('label', text(verb === 'move' ? 'move.duration' : 'duration'), having(el('select', options), { name: 'minutes' })),
    ['standby', 'disable'].includes(verb) && el('label', text('reason'), having(el('input'), { name: 'reason', maxLength: 200 })),
  ];
}

/** Lists the users who have requested the standby or disable. If there are several, the viewer chooses whose request to end. */
function owners({ claims = [], owner }) {
  const names = [...new Set(claims.map(claim => claim.owner))];
  const others = owner ? names.filter(name => name !== owner) : [];
  const option = (label, value) => new Option(label, value, value === (owner ?? ''), value === (owner ?? ''));
  return [
    claims.map(claim => el('p', el('strong', text('requestedBy', claim.owner)), ` ${text('since', time(claim.since))}, ${ending(claim)}`, claim.reason && `: ${claim.reason}`)),
    names.length > 1 && el('label', text('whoseRequest'),
      having(el('select', option(text('everybody'), ''), names.map(name => option(text('onlyOf', name), name))), { name: 'owner' })),
    others.length > 0 && el('p.warn', text('othersStay', others.join(', '))),
  ];
}

const effectsOf = ({ verb }, { lines }) =>
  [el('p', text(lines ? 'wouldDo' : WOULD[verb] ?? 'wouldDoNothing')), lines && el('ul.steps', lines.map(line => el('li', line))),
    verb === 'unstandby' && resources().some(row => row.kind === 'shard') && el('p.quiet', text('moreShards'))];

/**
 * Returns the form, and a function to call whenever the cluster or the connection has changed.
 * Calls dialog.sending() when it sends the change, and dialog.accepted() when the server has accepted it.
 */
export function previewForm(action, title, dialog) {
  const error = having(el('div'), { role: 'alert' });
  const claims = el('div.claims');
  const effects = having(el('div', el('p', text('working'))), { role: 'status' });
  const confirm = el('button.primary', text('confirm'));
  const form = el('form', error, claims, effects, fields(action), confirm);
  // `owner` is the user whose request the change ends: undefined until the server has suggested one, and empty for everybody.
  let shown, digest, owner, loading, again, chosen, sending;

  // Use aria-disabled, because a button with the attribute `disabled` would lose the keyboard focus.
  const isReady = () => Boolean(digest) && !sending && !state.problem;
  const updateButton = () => { confirm.ariaDisabled = String(!isReady()); };

  function request() {
    const values = Object.fromEntries(new FormData(form));
    return {
      ...action, ...values,
      ...(action.verb === 'move' && { sticky: Boolean(values.minutes) }),
      ...(['enable', 'unstandby'].includes(action.verb) && (owner === undefined ? { suggestOwner: true } : { owner, everybody: !owner })),
    };
  }

  async function load() {
    const choice = chosen;
    const answer = await ask('preview', request()).catch(refusal => ({ refusal }));
    if (choice !== chosen) return;
    const isNews = digest && answer.digest && answer.digest !== digest;
    if (answer.refusal) {
      fill(effects, el('p.bad', answer.refusal.message));
      // The chosen owner's request may have ended meanwhile, so ask the server to suggest another owner.
      if (owner && answer.refusal.status === 409) [owner, again] = [undefined, true];
    } else if (answer.digest !== shown?.digest || !digest) {
      owner = answer.owner ?? '';
      fill(claims, owners(answer));
      fill(effects, isNews && el('p.warn', text('newPreview')), effectsOf(action, answer));
    }
    shown = answer;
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
    [chosen, digest] = [{}, undefined];
    refresh();
  }

  // Reload the preview if the owner or a move's duration changes. A move that is refused without a constraint may be possible with one.
  form.onchange = ({ target }) => {
    if (target.name === 'owner') owner = target.value;
    else if (action.verb !== 'move') return;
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
  return { form, refresh };
}
