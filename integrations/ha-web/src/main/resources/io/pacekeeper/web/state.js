// What the page knows. The parts are those of ClusterParts.java; the key of a resource begins with a slash.
export const state = { parts: new Map(), viewer: {}, problem: null, now: 0 };

export const resources = () => [...state.parts].filter(([key]) => key[0] === '/').map(([, row]) => row);

/** Returns why the cluster does not start a resource: a key of the texts, or null. */
export function rests(row) {
  if (row.targetRole === 'stopped' || state.parts.get('head').stopAllResources) return 'disabled';
  if (!row.managed) return 'unmanaged';
  return row.idleBecause || !row.application ? 'idle' : null;
}
