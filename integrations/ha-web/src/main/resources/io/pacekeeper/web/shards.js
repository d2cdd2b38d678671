// The shards of a resource as one row, so that many of them do not push everything else off the page.
import { resources } from './state.js';

/** Joins the times for which any shard ran on a node, and those for which any ran nowhere. */
function joined(spans) {
  const last = new Map();
  const result = [];
  for (const span of [...spans].sort((a, b) => Date.parse(a.from) - Date.parse(b.from))) {
    const key = span.node ?? span.paused;
    const open = last.get(key);
    if (!open || (open.until && Date.parse(open.until) < Date.parse(span.from))) result.push(last.set(key, { ...span }).get(key));
    else if (open.until && (!span.until || Date.parse(span.until) > Date.parse(open.until))) open.until = span.until;
  }
  return result;
}

/** Returns the row that stands for these shards. */
export function fold(id, shards) {
  const all = key => shards.flatMap(row => row[key]);
  // The pins of the whole resource are in the row of each shard.
  const pins = shards[0].pins.filter(pin => shards.every(row => row.pins.some(other => other.node === pin.node && other.ban === pin.ban)));
  return { ...shards[0], id, kind: 'shards', count: shards.length, active: all('active'), failures: all('failures'), pins, spans: joined(all('spans')) };
}

export function folded(id) {
  const shards = resources().filter(row => row.kind === 'shard' && row.id.startsWith(`${id}:`));
  return shards.length ? fold(id, shards) : null;
}
