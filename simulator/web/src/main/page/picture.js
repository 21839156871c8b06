// Shows the window's scene. The simulator paints it as SVG; only the buttons of the hosts are made here.
'use strict';

const ICONS = {
  power: 'M10 2v8M5.5 5a6.5 6.5 0 1 0 9 0',
  cut: 'M6.5 12.5 15 3M13.5 12.5 5 3M7 14.5a2.2 2.2 0 1 1-.01-.1M17.4 14.5a2.2 2.2 0 1 1-.01-.1',
  join: 'M8.5 6H6a4 4 0 0 0 0 8h2.5M11.5 6H14a4 4 0 0 1 0 8h-2.5M6.5 10h7',
};
/** A narrower button has room for its icon only; in the pixels of the scene. */
const MIN_WORDED = 50;
/** The scene of a large screen is magnified, so that a class can read it. */
const DEFAULT_SIZE = {width: 700, height: 380};

const element = (tag, className, parent, text) => {
  const made = document.createElement(tag);
  if (className) made.className = className;
  if (text) made.textContent = text;
  if (parent) parent.append(made);
  return made;
};

const write = (target, text) => {
  if (target.textContent !== text) target.textContent = text;
};

class Picture {
  /** @param press called with the id of a button */
  constructor(press) {
    this.press = press;
    this.shown = {};
    new ResizeObserver(() => this.measure()).observe($('picture'));
    this.measure();
  }

  measure() {
    const {clientWidth, clientHeight} = $('picture');
    const zoom = Math.max(1, Math.min(1.65, clientWidth / DEFAULT_SIZE.width, clientHeight / DEFAULT_SIZE.height));
    this.width = Math.floor(clientWidth / zoom);
    this.height = Math.floor(clientHeight / zoom);
    for (const id of ['still', 'motion']) $(id).setAttribute('viewBox', `0 0 ${this.width} ${this.height}`);
    $('switches').style.scale = zoom;
    isStale = true;
  }

  /** @param isExact whether a millisecond matters. Returns whether the scene is a new one */
  draw(hasButtons, isExact) {
    const still = simulator.still(this.width, this.height, language, hasButtons, isExact);
    if (still) {
      const scene = JSON.parse(still);
      this.paint('still', scene.svg);
      this.placeSwitches(scene.switches);
    }
    this.paint('motion', simulator.motion(isCalm.matches));
    return !!still;
  }

  paint(id, svg) {
    if (this.shown[id] !== svg) $(id).innerHTML = this.shown[id] = svg;
  }

  /** A button stays while its host does, so that it keeps the focus. */
  placeSwitches(switches) {
    const wanted = JSON.stringify(switches);
    if (this.shown.switches === wanted) return;
    this.shown.switches = wanted;
    [...$('switches').children].filter(button => !switches.some(one => one.id === button.id)).forEach(button => button.remove());
    for (const one of switches) {
      const button = $(one.id) || Object.assign(element('button', '', $('switches')), {id: one.id, type: 'button', onclick: () => this.press(one.id)});
      button.className = one.icon + (one.id.startsWith('gap-') ? ' gap' : '');
      button.title = one.label;
      button.setAttribute('aria-label', one.label);
      button.style.cssText = `left:${one.left}px;top:${one.top}px;width:${one.width}px;height:${one.height}px`;
      button.innerHTML = `<svg viewBox="0 0 20 20" aria-hidden="true"><path d="${ICONS[one.icon]}"/></svg>`;
      if (one.width >= MIN_WORDED) button.append(one.text);
    }
  }
}
