// Restores the keyboard focus when an update replaces the focused control, and keeps the banners from covering that control.
// A control is identified by its nearest ancestor with an id, such as its row, and by its name within that ancestor.
import { byId } from './dom.js';

const CONTROLS = 'button, input, select, summary';

/** The control that last had the focus, for the page and for each dialog. */
const places = new Map();

const layerOf = element => element.closest('dialog') ?? document.body;
const topLayer = () => [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body;
const nameOf = control => control.dataset.control ?? `${control.value} ${control.textContent}`;
const controlsOf = scope => [...scope?.querySelectorAll(CONTROLS) ?? []];
const isShown = element => element.getClientRects().length > 0;

function isInView(element) {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}

function remember(element) {
  const scopes = [];
  for (let scope = element.closest('[id]'); scope; scope = scope.parentElement.closest('[id]')) scopes.push(scope.id);
  const index = controlsOf(byId(scopes[0])).indexOf(element);
  places.set(layerOf(element), { element, scopes, index, name: nameOf(element), inView: true });
}

/** Scrolls the focused control into view, unless the viewer has scrolled away from it or uses a mouse. */
function reveal(inView) {
  const { activeElement } = document;
  if (inView && activeElement.matches(CONTROLS) && activeElement.matches(':focus-visible')) activeElement.scrollIntoView({ block: 'nearest' });
}

/** Focuses the replacement of the remembered control, or else its neighbour, or else an enclosing element. A neighbour that makes another change never gets it. */
function restore({ scopes, index, name, inView }) {
  const controls = controlsOf(byId(scopes[0]));
  const same = controls.filter(control => nameOf(control) === name);
  const neighbour = controls[Math.min(index, controls.length - 1)];
  const heir = [same.includes(neighbour) && neighbour, ...same, !neighbour?.dataset.control && neighbour, ...scopes.map(byId), byId('name')].find(one => one && isShown(one));
  if (!heir.matches(CONTROLS)) heir.tabIndex = -1;
  heir.focus({ preventScroll: true });
  reveal(inView);
}

function check() {
  const { activeElement } = document;
  const layer = topLayer();
  const place = places.get(layer);
  if (!place || (activeElement !== document.body && layerOf(activeElement) === layer && isShown(activeElement))) return;
  // If the control is still shown, the viewer has moved the focus away on purpose.
  if (isShown(place.element)) places.delete(layer);
  else restore(place);
}

function makeRoom() {
  const { style } = document.documentElement;
  style.scrollPaddingTop = `${byId('connection').offsetHeight + 8}px`;
  style.setProperty('--banner', `${byId('connection').offsetHeight}px`);
  style.setProperty('--header', `${byId('grid').tHead.offsetHeight}px`);
  style.scrollPaddingBottom = `${byId('results').offsetHeight + 8}px`;
  reveal(topLayer() === document.body && places.get(document.body)?.inView);
}

export function keepFocus() {
  document.addEventListener('focusin', event => remember(event.target));
  document.addEventListener('scroll', () => {
    const place = places.get(document.body);
    if (place) place.inView = isInView(place.element);
  });
  new MutationObserver(check).observe(document.body, { subtree: true, childList: true, attributeFilter: ['hidden', 'open'] });
  const banners = new ResizeObserver(makeRoom);
  ['connection', 'results'].forEach(id => banners.observe(byId(id)));
  banners.observe(byId('grid').createTHead());
}
