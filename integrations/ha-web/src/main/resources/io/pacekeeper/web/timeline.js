// Where the shown resources ran, as far back as the history reaches.
import { byId, el, fill, having, text, time } from './dom.js';
import { state } from './state.js';

const MINUTE_MS = 60_000;
const COLOURS = 6;
const MAX_LANES = 8;

export function drawTimeline(rows) {
  const { events, omitted, restarts } = state.parts.get('past');
  const beginning = Date.parse(state.parts.get('past').beginning);
  const names = state.parts.get('nodes').map(node => node.name);
  const percent = at => Math.min(100, Math.max(0, 100 * (new Date(at) - beginning) / Math.max(1, state.now - beginning)));

  function mark(name, label, description, from, until) {
    const element = having(el(name, label && el('span', label)), { role: 'img', title: description, ariaLabel: description });
    Object.assign(element.style, { left: `${percent(from)}%`, width: `${percent(until ?? state.now) - percent(from)}%` });
    return element;
  }

  function span({ node, from, until, paused }) {
    const times = [time(from), until ? time(until) : text('now')];
    return node
      ? mark(`span.run.colour${Math.max(0, names.indexOf(node)) % COLOURS}`, node, text('ran', node, ...times), from, until)
      : mark(paused ? 'span.pause' : 'span.gap', '', text(paused ? 'pausedSpan' : 'gap', ...times), from, until);
  }

  /** Below its bar, a job has a lane for its runs. */
  function runs(id) {
    const spans = state.jobs?.get(id)?.spans.filter(one => !one.until || Date.parse(one.until) > beginning) ?? [];
    const marked = ({ kind, from, until }) => mark(`span.job.${kind}`, text(`span.${kind}`),
      text('jobSpan', text(`span.${kind}`), time(from ?? beginning), until ? time(until) : text('now')), from ?? beginning, until);
    return state.jobs?.has(id) && el('div.lane', spans.map(marked));
  }

  /** A clone has a lane for each node. */
  function lanes({ kind, spans }) {
    const nodes = [...new Set(spans.map(one => one.node).filter(Boolean))].sort();
    if (!kind || !nodes.length) return el('div.lane', spans.map(span));
    return [nodes.slice(0, MAX_LANES).map(node => el('div.lane', spans.filter(one => !one.node || one.node === node).map(span))),
      nodes.length > MAX_LANES && el('small', text('andMore', nodes.length - MAX_LANES))];
  }

  const track = (name, ...content) => el('div.track', el('div', name), el('div', content));
  const fenced = event => mark('span.fenced', '◆', `${time(event.at)} ${event.text}`, event.at, event.at);
  const restarted = ([minute, count]) =>
    mark('span.count', `${count}`, text('restartsAt', count, time(minute)), minute, Date.parse(minute) + MINUTE_MS);
  fill(byId('timeline'),
    track('', el('div.axis', [beginning, (beginning + state.now) / 2, state.now].map(at => el('small', time(at))))),
    rows.map(row => track(row.id, lanes(row), runs(row.id))),
    track(el('span.quiet', text('fencing')), el('div.lane', events.filter(event => event.kind === 'fencing' && Date.parse(event.at) >= beginning).map(fenced))),
    track(el('span.quiet', text('restarts')), el('div.lane', Object.entries(restarts).map(restarted))));
  fill(byId('events'), events.map(event => el('li', el('small', `${time(event.at)} ${event.by}`), event.text)).reverse(),
    el('li.quiet', el('small'), omitted ? text('omittedEvents', omitted) : text('historyEnds', time(beginning))));
}
