// Draws hosts, nodes, slots and messages of a moment. Elements stay and only change, so that nothing jumps.
'use strict';

const SLOTS = 16384;
const FEW_NODES = 12;
const PING_MILLIS = 600;

const element = (tag, className, parent, text) => {
  const made = document.createElement(tag);
  if (className) made.className = className;
  if (text) made.textContent = text;
  if (parent) parent.append(made);
  return made;
};

const shapes = (tag, attributes, parent) => {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const name in attributes) made.setAttribute(name, attributes[name]);
  parent.append(made);
  return made;
};

const write = (target, text) => {
  if (target.textContent !== text) target.textContent = text;
};

/** @param act called with what to do to which host; @param words gives texts of the page */
class Picture {
  constructor(act, words) {
    this.act = act;
    this.words = words;
    this.clear();
    new ResizeObserver(() => this.measure()).observe(document.getElementById('hosts'));
  }

  clear() {
    document.getElementById('hosts').textContent = '';
    this.hosts = new Map();
    this.nodes = new Map();
    this.discs = new Map();
    this.pings = [];
  }

  draw(hosts, step) {
    this.state = hosts;
    this.step = step;
    const all = hosts.flatMap(host => host.nodes);
    const area = document.getElementById('hosts');
    const isNew = hosts.some(host => !this.hosts.has(host.name)) || all.some(node => !this.nodes.has(node.id));
    if (isNew) {
      const columns = hosts.length <= 4 ? hosts.length : Math.ceil(hosts.length / Math.ceil(hosts.length / 6));
      area.style.setProperty('--columns', columns);
      // on a phone
      area.style.setProperty('--narrow', hosts.length === 4 ? 2 : Math.min(3, hosts.length));
      area.classList.toggle('many', all.length > FEW_NODES);
    }
    hosts.forEach(host => this.drawHost(host, area));
    this.shards = 1 + Math.max(...all.map(node => node.shard));
    this.hasSlots = all.some(node => node.slots.length);
    const focus = new Set(step ? step.focus : []);
    all.forEach(node => this.drawNode(node, focus.has(node.id)));
    this.drawSlots(all);
    if (isNew) this.measure();
    else this.drawArrows();
  }

  drawHost(host, area) {
    let drawn = this.hosts.get(host.name);
    if (!drawn) {
      const card = element('section', 'host', area);
      drawn = {card, title: element('h2', '', card), sentinel: element('p', 'sentinel', card), nodes: element('div', 'nodes', card)};
      const actions = element('div', 'actions', card);
      drawn.power = element('button', '', actions);
      drawn.line = element('button', '', actions);
      drawn.power.type = drawn.line.type = 'button';
      drawn.power.onclick = () => this.act(drawn.isOff ? 'boot' : 'kill', host.name);
      drawn.line.onclick = () => this.act('cut', host.name);
      this.hosts.set(host.name, drawn);
    }
    drawn.isOff = host.nodes.length > 0 && host.nodes.every(node => !node.up && !node.paused);
    drawn.card.className = 'host' + (drawn.isOff ? ' off' : host.cut ? ' cut' : '');
    write(drawn.title, drawn.isOff ? this.words('isOff', host.name) : host.cut ? this.words('isCut', host.name) : host.name);
    write(drawn.sentinel, host.sentinel ? this.words('sentinel') : '');
    this.name(drawn.power, drawn.isOff ? 'boot' : 'kill', host.name);
    this.name(drawn.line, host.cut ? 'join' : 'cut', host.name);
    drawn.line.disabled = drawn.isOff && !host.cut;
    for (const node of host.nodes) {
      if (!this.nodes.has(node.id)) this.nodes.set(node.id, this.makeNode(drawn.nodes));
    }
  }

  name(button, key, host) {
    const word = this.words(key);
    write(button, word);
    button.setAttribute('aria-label', word + ' ' + host);
  }

  makeNode(parent) {
    const whole = element('div', '', parent);
    const disc = element('div', 'disc', whole);
    return {whole, disc, port: element('b', '', disc), role: element('span', '', disc), more: element('small', '', disc)};
  }

  drawNode(node, isFocus) {
    const drawn = this.nodes.get(node.id);
    const role = this.words(node.paused ? 'paused' : !node.up ? 'off' : node.master ? 'master' : 'replica');
    drawn.whole.className = 'node' + (node.master ? ' master' : '') + (node.up ? '' : ' down') + (node.apart ? ' apart' : '') + (isFocus ? ' focus' : '');
    drawn.whole.style.setProperty('--shard', this.colour(node));
    write(drawn.port, String(node.port));
    write(drawn.role, role);
    write(drawn.more, !node.up ? '' : node.master ? (this.hasSlots && !node.slots.length ? this.words('noSlots') : '') : this.words('of', node.of));
    const slots = node.slots.map(range => range.join('–')).join(', ');
    drawn.whole.title = [node.name, role, node.master ? slots : this.words('of', node.of), node.master && node.epoch ? this.words('epoch', node.epoch) : node.apart ? this.words('apart') : ''].filter(Boolean).join(', ');
  }

  /** More than eight colours cannot be told apart: then three take turns. */
  colour(node) {
    return `var(--shard-${node.shard < 0 ? -1 : node.shard % (this.shards > 8 ? 3 : 8)})`;
  }

  /** One piece for each range of slots, as wide as it has slots. Neighbours that are offline are one piece. */
  drawSlots(nodes) {
    const bar = document.getElementById('slots');
    const ranges = nodes.flatMap(node => node.slots.map(([from, to]) => ({node, from, to, owner: node.name, down: !node.serves})));
    ranges.sort((one, other) => one.from - other.from);
    const pieces = [];
    for (const range of this.withGaps(ranges)) {
      const last = pieces[pieces.length - 1];
      if (last && last.to >= range.from) {
        Object.assign(last, {to: Math.max(last.to, range.to), owner: last.owner + ', ' + range.owner, down: false, rivals: true});
      } else if (last && last.down && range.down && last.to + 1 === range.from) {
        last.to = range.to;
        last.owner = '';
      } else {
        pieces.push(range);
      }
    }
    const texts = pieces.map(piece => [`${piece.from}–${piece.to}`, piece.owner, piece.down ? this.words('noMaster') : piece.rivals ? this.words('rivals') : '']);
    const key = texts.join(';') + this.colour({shard: 0});
    if (bar.dataset.state === key) return;
    bar.dataset.state = key;
    bar.textContent = '';
    bar.hidden = !pieces.length;
    bar.setAttribute('aria-label', this.words('slots') + ': ' + texts.map(text => text.join(' ')).join('; '));
    pieces.forEach((piece, index) => {
      const size = piece.to - piece.from + 1;
      const drawn = element('div', piece.down ? 'down' : piece.rivals ? 'rivals' : '', bar);
      drawn.style.cssText = `flex:${size};--shard:${this.colour(piece.node)}`;
      drawn.title = texts[index].join(' ');
      ['span', 'b', 'i'].forEach((tag, part) => texts[index][part] && size > SLOTS / [12, 18, 12][part] && element(tag, '', drawn, texts[index][part]));
    });
  }

  /** Slots without an owner are offline too. Outside a cluster there are no slots. */
  withGaps(ranges) {
    let next = 0;
    const gap = end => (next < end ? [{node: {shard: -1}, from: next, to: end - 1, owner: '', down: true}] : []);
    const all = ranges.flatMap(range => {
      const before = gap(range.from);
      next = Math.max(next, range.to + 1);
      return [...before, range];
    });
    return ranges.length ? [...all, ...gap(SLOTS)] : [];
  }

  /** Where the discs are, for arrows and pings. */
  measure() {
    const area = document.getElementById('picture');
    const frame = area.getBoundingClientRect();
    for (const [id, drawn] of this.nodes) {
      const box = drawn.disc.getBoundingClientRect();
      this.discs.set(id, {
        x: box.left + box.width / 2 - frame.left + area.scrollLeft,
        y: box.top + box.height / 2 - frame.top + area.scrollTop,
        r: box.width / 2,
      });
    }
    const canvas = document.getElementById('pings');
    const height = document.getElementById('hosts').offsetHeight;
    const scale = window.devicePixelRatio || 1;
    canvas.width = area.clientWidth * scale;
    canvas.height = height * scale;
    canvas.style.height = document.getElementById('arrows').style.height = height + 'px';
    this.brush = canvas.getContext('2d');
    this.brush.scale(scale, scale);
    this.arrowKey = '';
    this.drawArrows();
  }

  drawArrows() {
    // in large clusters they would hide the nodes
    const arrows = this.step && this.nodes.size <= FEW_NODES ? this.step.arrows : [];
    const key = JSON.stringify(arrows);
    if (key === this.arrowKey) return;
    this.arrowKey = key;
    const group = document.querySelector('#arrows g');
    group.textContent = '';
    const labels = [];
    // where there is room for one label only, it is that of the answer
    for (const arrow of [...arrows].sort((one, other) => one.open - other.open)) {
      const from = this.discs.get(arrow.from);
      const to = this.discs.get(arrow.to);
      if (from && to) this.drawArrow(group, arrow, from, to, labels);
    }
    labels.forEach(label => group.append(label.drawn));
  }

  drawArrow(group, arrow, from, to, labels) {
    const length = Math.hypot(to.x - from.x, to.y - from.y);
    const across = {x: -(to.y - from.y) / length, y: (to.x - from.x) / length};
    const bend = this.isBlocked(from, to, length) ? from.r * 2.6 : 0;
    const middle = {x: (from.x + to.x) / 2 + across.x * bend, y: (from.y + to.y) / 2 + across.y * bend};
    const start = this.edge(from, middle, 8);
    const end = this.edge(to, middle, 10);
    shapes('path', {d: `M${start.x} ${start.y}Q${middle.x} ${middle.y} ${end.x} ${end.y}`, class: arrow.open ? 'open' : '', 'marker-end': 'url(#tip)'}, group);
    const drawn = shapes('g', {}, group);
    const text = shapes('text', {}, drawn);
    text.textContent = arrow.text;
    const width = text.getComputedTextLength() + 22;
    const at = t => ({
      x: (1 - t) ** 2 * start.x + 2 * t * (1 - t) * middle.x + t * t * end.x,
      y: (1 - t) ** 2 * start.y + 2 * t * (1 - t) * middle.y + t * t * end.y,
    });
    const isApart = spot => labels.every(label => Math.abs(label.x - spot.x) > (label.width + width) / 2 + 4 || Math.abs(label.y - spot.y) > 36);
    const isFree = spot =>
      isApart(spot) &&
      [...this.discs.values()].every(disc => Math.abs(disc.x - spot.x) > disc.r + width / 2 || Math.abs(disc.y - spot.y) > disc.r + 16);
    // on a phone, neighbours leave no room between them: then the label moves to the side of its arrow
    const beside = [1, -1].map(side => ({x: at(0.5).x + side * across.x * (from.r + 18), y: at(0.5).y + side * across.y * (from.r + 18)}));
    const isSaid = labels.some(label => label.text === arrow.text);
    const free = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8].map(at).find(isFree);
    const spot = free || !isSaid && (beside.sort((one, other) => other.y - one.y).find(isFree) || [at(0.5)].find(isApart));
    if (!spot) {
      drawn.remove();
      return;
    }
    labels.push({...spot, width, drawn, text: arrow.text});
    text.setAttribute('x', spot.x);
    text.setAttribute('y', spot.y + 1);
    const box = shapes('rect', {x: spot.x - width / 2, y: spot.y - 16, width, height: 32, rx: 5}, drawn);
    drawn.prepend(box);
  }

  /** Whether a straight line would cross another node. */
  isBlocked(from, to, length) {
    return [...this.discs.values()].some(disc => {
      if (disc === from || disc === to) return false;
      const along = ((disc.x - from.x) * (to.x - from.x) + (disc.y - from.y) * (to.y - from.y)) / length;
      const beside = Math.abs((disc.x - from.x) * (to.y - from.y) - (disc.y - from.y) * (to.x - from.x)) / length;
      return along > 0 && along < length && beside < disc.r + 4;
    });
  }

  edge(disc, towards, gap) {
    const length = Math.hypot(towards.x - disc.x, towards.y - disc.y);
    const part = (disc.r + gap) / length;
    return {x: disc.x + (towards.x - disc.x) * part, y: disc.y + (towards.y - disc.y) * part};
  }

  /** Heartbeats as dots. They are faster than the eye: each is shown for the same time. */
  addPings(ids, now) {
    for (let i = 0; i < ids.length; i += 2) this.pings.push({from: ids[i], to: ids[i + 1], since: now});
  }

  drawPings(now) {
    if (!this.brush || !this.pings.length && !this.hadPings) return;
    this.hadPings = this.pings.length > 0;
    const canvas = this.brush.canvas;
    this.brush.clearRect(0, 0, canvas.width, canvas.height);
    this.brush.fillStyle = getComputedStyle(canvas).color;
    this.pings = this.pings.filter(ping => now - ping.since < PING_MILLIS);
    for (const ping of this.pings) {
      const from = this.discs.get(ping.from);
      const to = this.discs.get(ping.to);
      if (!from || !to) continue;
      const start = this.edge(from, to, 4);
      const end = this.edge(to, from, 4);
      const part = (now - ping.since) / PING_MILLIS;
      this.brush.beginPath();
      this.brush.arc(start.x + (end.x - start.x) * part, start.y + (end.y - start.y) * part, 3, 0, 7);
      this.brush.fill();
    }
  }
}
