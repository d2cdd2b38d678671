// Puts the page's own buttons in place of the commands that a warning advises for a job. Its conditions stay as they are.
import { button, having, text } from './dom.js';
import { offer } from './dialogs.js';
import { showRuns } from './runs.js';
import { state } from './state.js';

// A command that names an owner gets no button, because a button ends only the viewer's own request.
const COMMAND = /(pk (?:job|resource) \w+ [^\s,;]+(?: --open| --wait| --due TIME| --owner| --everybody)?)/;

const runs = label => id => having(button('button.link', text(label), () => showRuns(id)), { value: id });
// Whoever cannot change anything here still needs the command.
const change = (label, verb) => resource => state.viewer.mayChange && offer(label, { verb, resource }, label);

const BUTTONS = {
  'job history': runs('runs'),
  'job run --due': id => state.viewer.mayChange && !state.viewer.observer && runs('openTimes')(id),
  'job run --open': change('runOpen', 'runOpen'),
  'job pause --wait': change('pause', 'disable'),
  'job resume': change('resume', 'enable'),
  'resource cleanup': change('drop', 'cleanup'),
};

function buttonFor(command) {
  const [, noun, verb, id, option] = command.split(' ');
  return state.jobs?.has(id) && BUTTONS[[noun, verb, option].join(' ').trim()]?.(id);
}

export const withButtons = advice => advice.split(COMMAND).map((part, index) => (index % 2 && buttonFor(part)) || part);
