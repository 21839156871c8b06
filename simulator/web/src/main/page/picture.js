// Shows the window's scene, and passes the pointer on to it. The simulator paints it as SVG; only the buttons of the hosts are made here.
'use strict';

const ICONS = {
  power: 'M10 2v8M5.5 5a6.5 6.5 0 1 0 9 0',
  cut: 'M6.5 12.5 15 3M13.5 12.5 5 3M7 14.5a2.2 2.2 0 1 1-.01-.1M17.4 14.5a2.2 2.2 0 1 1-.01-.1',
  join: 'M8.5 6H6a4 4 0 0 0 0 8h2.5M11.5 6H14a4 4 0 0 1 0 8h-2.5M6.5 10h7',
};
/** A narrower button has room for its icon only; in the pixels of the scene. */
const MIN_WORDED = 50;
/** A shorter movement of the pointer is a click; in the pixels of the scene. */
const MIN_DRAG = 6;
/** The wheel scrolls the rows by one line for so many pixels. */
const WHEEL_LINE = 40;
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
  /** @param page is told of a button that was pressed and of slots that were dropped, and says whether slots can be dragged */
  constructor(page) {
    this.page = page;
    this.shown = {};
    new ResizeObserver(() => this.measure()).observe($('canvas'));
    this.measure();
    this.listen($('canvas'));
  }

  listen(canvas) {
    canvas.onpointerdown = event => event.isPrimary && event.button === 0 && this.grab(event);
    canvas.onpointermove = event => event.isPrimary && this.move(this.point(event));
    canvas.onpointerup = event => event.isPrimary && this.release(() => {
      this.page.dropped(simulator.drop());
      if (!this.grip.isDrag) this.click(...this.grip.from);
    });
    canvas.addEventListener('wheel', event => {
      if (event.ctrlKey || !this.shown.still || !simulator.scroll(Math.sign(event.deltaY) * Math.ceil(Math.abs(event.deltaY) / WHEEL_LINE))) return;
      event.preventDefault();
      draw(true);
    }, {passive: false});
    canvas.onpointercancel = () => this.release(() => simulator.cancelDrag());
    for (const kind of ['pointerdown', 'keydown']) document.addEventListener(kind, () => write($('card'), ''));
    $('gossip').onclick = () => this.choose(this.controls.turned);
    for (const id of ['followed', 'seen-by']) $(id).onchange = () => this.choose($(id).value);
    // a finger on slots drags them; elsewhere it scrolls and zooms the page
    canvas.addEventListener('touchstart', event => this.grip?.hasSlots && event.preventDefault(), {passive: false});
  }

  /** @param lines of a PictureChoice */
  choose(lines) {
    simulator.choose(lines);
    draw(true);
  }

  /** Shows what a message at this point carries. */
  click(x, y) {
    const card = $('card');
    write(card, simulator.click(x, y, language));
    draw(true);
    const fit = (at, room) => Math.max(0, Math.min(at * this.zoom, room)) + 'px';
    card.style.left = fit(x, $('picture').clientWidth - card.offsetWidth);
    card.style.top = fit(y + MIN_DRAG, $('picture').clientHeight - card.offsetHeight);
  }

  /** Where the pointer is in the scene. */
  point(event) {
    const {left, top} = $('canvas').getBoundingClientRect();
    return [(event.clientX - left) / this.zoom, (event.clientY - top) / this.zoom];
  }

  grab(event) {
    if (!this.shown.still) return;
    const from = this.point(event);
    this.grip = {from, hasSlots: simulator.hasSlotsAt(...from), obstacle: this.page.dragObstacle()};
    if (event.isTrusted) $('canvas').setPointerCapture(event.pointerId);
    if (!this.grip.obstacle) simulator.grab(...from);
  }

  move([x, y]) {
    if (!this.grip) {
      $('canvas').style.cursor = this.shown.still && !this.page.dragObstacle() && simulator.hasSlotsAt(x, y) ? 'grab' : '';
      return;
    }
    const {from, hasSlots, obstacle, isDrag} = this.grip;
    this.grip.isDrag ||= Math.hypot(x - from[0], y - from[1]) >= MIN_DRAG;
    if (!obstacle) simulator.drag(x, y);
    else if (hasSlots && this.grip.isDrag && !isDrag) this.page.explain(obstacle);
    isStale = true;
  }

  release(end) {
    if (this.grip) end();
    this.grip = null;
    isStale = true;
  }

  measure() {
    const {clientWidth, clientHeight} = $('canvas');
    const zoom = Math.max(1, Math.min(1.65, clientWidth / DEFAULT_SIZE.width, clientHeight / DEFAULT_SIZE.height));
    this.zoom = zoom;
    this.width = Math.floor(clientWidth / zoom);
    this.height = Math.floor(clientHeight / zoom);
    for (const id of ['still', 'motion']) $(id).setAttribute('viewBox', `0 0 ${this.width} ${this.height}`);
    $('switches').style.setProperty('--zoom', zoom);
    isStale = true;
  }

  /** @param isExact whether a millisecond matters. Returns whether the scene is a new one */
  draw(hasButtons, isExact) {
    this.isTurning = !!simulator.turn(performance.now() * 1000, isCalm.matches);
    const still = simulator.still(this.width, this.height, language, hasButtons, isExact);
    if (still) {
      const scene = JSON.parse(still);
      this.paint('still', scene.svg);
      this.placeSwitches(scene.switches);
      this.showControls(scene.controls);
    }
    this.paint('motion', simulator.motion(isCalm.matches));
    return !!still;
  }

  paint(id, svg) {
    if (this.shown[id] !== svg) $(id).innerHTML = this.shown[id] = svg;
  }

  showControls(controls) {
    this.controls = controls;
    $('view').hidden = !controls.isOffered;
    $('gossip').ariaPressed = !!controls.isRing;
    this.fill($('followed'), controls.follow, words('Topology follow'));
    this.fill($('seen-by'), controls.seenBy, words('Topology seenBy'));
  }

  /** A list shows its own name until something else than its first option is chosen. */
  fill(list, options, name) {
    const wanted = JSON.stringify(options);
    if (this.shown[list.id] === wanted) return;
    this.shown[list.id] = wanted;
    const chosen = options.findIndex(one => one.isChosen);
    list.replaceChildren(...options.map((one, index) => new Option(index === 0 && chosen === 0 ? name : one.text, one.choice)));
    // a lesson can follow news that has not happened yet
    if (chosen < 0) list.add(Object.assign(new Option(name), {disabled: true}));
    list.selectedIndex = chosen < 0 ? options.length : chosen;
    list.className = chosen === 0 ? '' : 'chosen';
  }

  /** A button stays while its host does, so that it keeps the focus. */
  placeSwitches(switches) {
    const wanted = JSON.stringify(switches);
    if (this.shown.switches === wanted) return;
    this.shown.switches = wanted;
    [...$('switches').children].filter(button => !switches.some(one => one.id === button.id)).forEach(button => button.remove());
    for (const one of switches) {
      const button = $(one.id) || Object.assign(element('button', '', $('switches')), {id: one.id, type: 'button', onclick: () => this.page.press(one.id)});
      button.className = one.icon + (one.id.startsWith('gap-') ? ' gap' : '');
      button.title = one.label;
      button.setAttribute('aria-label', one.label);
      // the order counts on a phone, where the buttons stand in a row below the picture
      const order = 2 * switches.findIndex(first => first.host === one.host) + (one.text ? 0 : 1);
      button.style.cssText = `--left:${one.left}px;--top:${one.top}px;--width:${one.width}px;--height:${one.height}px;order:${order}`;
      button.innerHTML = `<svg viewBox="0 0 20 20" aria-hidden="true"><path d="${ICONS[one.icon]}"/></svg>`;
      if (one.text) element('b', '', element('span', one.width >= MIN_WORDED ? '' : 'narrow', button, one.text), ' ' + one.host);
    }
  }
}
