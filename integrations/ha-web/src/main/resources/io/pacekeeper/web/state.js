// What the page knows. The parts are those of ClusterParts.java; the key of a resource begins with a slash.
export const state = { parts: new Map(), viewer: {}, problem: null, now: 0 };

export const resources = () => [...state.parts].filter(([key]) => key[0] === '/').map(([, row]) => row);
