// What the page knows. The parts are those of ClusterParts.java; the key of a resource begins with a slash.
// The jobs are null until the server has been asked for them.
export const state = { parts: new Map(), viewer: {}, jobs: null, problem: null, now: 0 };

/** Returns whether both the page's settings and the viewer's role allow changes. */
export const mayChange = () => Boolean(state.viewer.mayChange) && !state.viewer.observer;

export const resources = () => [...state.parts].filter(([key]) => key[0] === '/').map(([, row]) => row);

/** Returns whether a resource is in the list of jobs. A job that has never started is not. */
export const isListedJob = row => row.job && (state.jobs?.has(row.id) ?? true);

/** Returns why the cluster does not start a resource: a key of the texts, or null. */
export function rests(row) {
  if (row.targetRole === 'stopped' || state.parts.get('head').stopAllResources) return 'disabled';
  if (!row.managed) return 'unmanaged';
  return row.idleBecause || !row.application ? 'idle' : null;
}
