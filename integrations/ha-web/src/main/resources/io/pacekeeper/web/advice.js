// Replaces the pk commands in a warning or an explanation with the page's own buttons, and keeps the text around them.
import { button, having, text, withTimeHints } from './dom.js';
import { offer, show } from './dialogs.js';
import { mayChange, resources, state } from './state.js';

// Matches a pk command. One with --owner gets a button too, because the preview lets the viewer choose whose request ends.
const COMMAND = /((?:\b(?:run|use) )?pk (?:job|resource|node) \w+(?: (?!(?:and|or)\b)[^\s,;]+)?(?: --due TIME| --owner (?:'[^']*'|[^\s,;]+)| --[\w-]+)*)/;
const OWNER = / --owner (?:'[^']*'|\S+)| --everybody/;

const runs = label => id => having(button('button.link', text(label), () => show('job', id)), { value: id });
// For a read-only viewer, offer() returns no button, so the command stays as text.
const change = (label, verb = label) => resource => offer(label, { verb, resource }, label);

const OF_JOBS = {
  'job history': runs('runs'),
  'job run --due': id => mayChange() && runs('openTimes')(id),
  'job run --open': change('runOpen'),
  'job pause --wait': change('pause', 'disable'),
  'job resume': change('resume', 'enable'),
  'resource enable': change('resume', 'enable'),
  'resource cleanup': change('drop', 'cleanup'),
};

const OF_RESOURCES = {
  'job resume': change('resume', 'enable'),
  'resource enable': change('enable'),
  'resource cleanup': change('cleanup'),
  'resource clear': change('clear'),
};

// The warning about these names its job just before the advice.
const OF_OPEN_TIMES = ['job run --open', 'resource cleanup'];

/** Returns the button for a pk command, if it has one. Its label names the subject, because advice may be about another resource, or several nodes. */
function buttonFor(command, inDetails) {
  const [noun, verb, id, ...options] = command.replace(/^(run |use )?pk /, '').replace(OWNER, '').replace(' TIME', '').split(' ');
  const key = [noun, verb, ...options].join(' ');
  if (!id) return inDetails && key === 'resource move' && mayChange() && text('useMove');
  const isKnown = resources().some(row => [row.id, row.id.split(':')[0], row.group?.name].includes(id));
  const isJob = state.jobs?.has(id);
  const found = ['node unstandby', 'node unmaintenance'].includes(key)
    ? offer(`${verb}.button`, { verb, node: id })
    : (isJob && OF_JOBS[key]?.(id)) || (isKnown && OF_RESOURCES[key]?.(id));
  const isNamed = inDetails || !(isJob && OF_OPEN_TIMES.includes(key));
  return found && isNamed && found.title ? having(found, { textContent: found.title.replace(/\?$/, '') }) : found;
}

export const withButtons = (advice, inDetails) =>
  advice.split(COMMAND).map((part, index) => (index % 2 && buttonFor(part, inDetails)) || withTimeHints(part));
