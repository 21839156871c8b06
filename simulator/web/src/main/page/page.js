// The time of the page: what is shown is a function of the simulation and a moment. Times are microseconds.
'use strict';

const $ = id => document.getElementById(id);
const SECOND = 1e6;
const SHORTEST_TIMELINE = 20 * SECOND;
/** A slow frame is made up for, a tab that was hidden is not. */
const MOST_FRAME_MILLIS = 250;
const BETWEEN_PICTURES_MILLIS = 200;
const PLAY = 'M5 3.5v13l11.5-6.5z';
const PAUSE = 'M4.5 4h4v12h-4zM11.5 4h4v12h-4z';

let simulator;
let picture;
/** The lesson, if the page has one. */
let course;
let story = [];
let turns = -1;
let read = -Infinity;
let now = 0;
let shown = -1;
let seen = -1;
let planned = 0;
let isPlaying = false;
let rest = 0;
let language = (/^#(en|zh)$/.test(location.hash) ? location.hash.slice(1) : navigator.language || '').startsWith('zh') ? 'zh' : 'en';

const known = new Map();
/** Each picture needs dozens of texts, and formatting them again would take most of a frame. */
function words(key, ...facts) {
  const asked = [key, language, ...facts].join('\n');
  if (!known.has(asked)) known.set(asked, simulator.text('ui.' + key, language, facts.join('\n')));
  return known.get(asked);
}

const seconds = micros => (micros / SECOND).toFixed(1) + ' s';
const isNarrow = matchMedia('(max-width: 820px)');
const isCalm = matchMedia('(prefers-reduced-motion: reduce)');

async function load() {
  const code = $('code');
  const letters = atob(code.textContent);
  const packed = new Uint8Array(letters.length);
  for (let i = 0; i < packed.length; i++) packed[i] = letters.charCodeAt(i);
  const bytes = await new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
  if (code.dataset.kind === 'wasm') return (await TeaVM.wasmGC.load(new Int8Array(bytes), {})).exports;
  return import(URL.createObjectURL(new Blob([bytes], {type: 'text/javascript'})));
}

function openScenario(text) {
  simulator.open(text);
  picture.clear();
  course?.forget();
  seen = -1;
  now = 0;
  turns = -1;
  shown = -1;
  readStory();
}

/** Of large clusters not after every event: hundreds of nodes say the same. */
function readStory() {
  const isSoon = picture.nodes.size > FEW_NODES && turns >= 0 && performance.now() - read < 200;
  if (simulator.turns() === turns || isSoon) return;
  read = performance.now();
  turns = simulator.turns();
  planned = simulator.planned();
  story = JSON.parse(simulator.story(language));
}

/** Lets the page's time go by: through what is known already, then through what the simulator finds out. */
function advance(micros) {
  const explains = $('speed').value === 'explain';
  for (let left = micros; left > 0;) {
    const next = story[shown + 1];
    if (next && next.at <= now) {
      shown++;
      if (explains) {
        rest = 1200 + 28 * (next.text.length + next.why.length) * (language === 'zh' ? 2.2 : 1);
        return;
      }
      continue;
    }
    const before = now;
    const end = simulator.now();
    if (now < end) {
      now = Math.min(now + left, end, next ? next.at : Infinity);
    } else {
      now = simulator.run(left);
      readStory();
      course?.follow();
    }
    left -= Math.max(1, now - before);
  }
}

/** Until when something may still follow from what has happened, or from what the scenario has in store. */
function patience() {
  const last = story.length ? story[story.length - 1].at : 0;
  return Math.max(last, planned, course?.running ? simulator.now() : course?.ended ?? 0) + 2 * simulator.timeout() + 4 * SECOND;
}

/** To a step of the story; the next one that is not known yet is simulated. */
function goTo(index) {
  for (const end = patience(); index >= story.length && simulator.now() < end;) {
    simulator.run(SECOND);
    readStory();
    course?.follow();
  }
  read = -Infinity;
  readStory();
  shown = Math.min(index, story.length - 1);
  now = shown < 0 ? 0 : shown === index ? story[shown].at : simulator.now();
  rest = 0;
  play(false);
}

function goToTime(at) {
  now = at;
  shown = story.findLastIndex(step => step.at <= now);
  rest = 0;
  draw();
}

function play(plays) {
  isPlaying = plays;
  $('play').querySelector('path').setAttribute('d', plays ? PAUSE : PLAY);
  $('play').setAttribute('aria-label', words(plays ? 'pause' : 'play'));
  draw();
}

function act(what, host) {
  simulator.act(what, host, now);
  turns = -1;
  readStory();
  now = simulator.now();
  shown = seen = story.findLastIndex(step => step.at < now);
  rest = 0;
  play(true);
}

function draw() {
  const step = story[shown];
  seen = Math.min(Math.max(seen, shown), story.length - 1);
  const hosts = JSON.parse(simulator.picture(now));
  // commands of lessons change things of which the story does not tell: between its steps, the sentence of the window does
  const isBetween = course && step?.at !== now;
  const said = isBetween ? JSON.parse(simulator.sentence(now, language)) : step;
  write($('say'), said ? said.text : words('start'));
  write($('why'), course?.isAsking() && !course.running ? '' : said ? said.why : words(hosts.some(host => host.sentinel) ? 'start.why.sentinels' : 'start.why'));
  picture.draw(hosts, isBetween ? null : step);
  drawMarks(drawTime());
  drawStory();
}

/** What moves with every frame; returns the length of the timeline. */
function drawTime() {
  const end = simulator.now();
  const scale = SHORTEST_TIMELINE * 2 ** Math.max(0, Math.ceil(Math.log2(end / SHORTEST_TIMELINE)));
  $('time').max = scale;
  if (document.activeElement !== $('time') || isPlaying) $('time').value = now;
  $('time').setAttribute('aria-valuetext', seconds(now));
  write($('clock'), seconds(now));
  $('live').disabled = now >= end;
  $('back').disabled = shown < 0;
  $('next').disabled = shown === story.length - 1 && (end >= patience() || !story.length && !planned);
  return scale;
}

function drawMarks(scale) {
  const key = [scale, language, turns, seen].join();
  if ($('marks').dataset.key === key) return;
  $('marks').dataset.key = key;
  $('marks').textContent = $('bad').textContent = '';
  const width = $('track').clientWidth;
  let free = 0;
  for (const step of story.slice(0, seen + 1).filter(each => each.mark)) {
    const part = step.at / scale;
    element('i', '', $('marks')).style.left = part * 100 + '%';
    const label = element('span', '', $('marks'), step.mark);
    label.style.left = part * 100 + '%';
    const left = part * width - label.offsetWidth / 2;
    if (left < free) label.remove();
    else free = left + label.offsetWidth + 10;
  }
  const ends = story.slice(0, seen + 1).filter(step => step.kind === 'SLOTS_LOST' || step.kind === 'SLOTS_COVERED');
  ends.forEach((step, index) => {
    if (step.kind !== 'SLOTS_LOST') return;
    const until = ends[index + 1] ? ends[index + 1].at : simulator.now();
    element('i', '', $('bad')).style.cssText = `left:${step.at / scale * 100}%;width:${(until - step.at) / scale * 100}%`;
  });
}

function drawStory() {
  const list = $('story');
  $('empty').hidden = seen >= 0;
  while (list.children.length > seen + 1) list.lastChild.remove();
  story.slice(0, seen + 1).forEach((step, index) => {
    let item = list.children[index];
    if (!item) {
      item = element('li', '', list);
      const button = element('button', '', item);
      button.type = 'button';
      element('time', '', button);
      element('span', '', button);
      button.onclick = () => goTo(index);
    }
    write(item.querySelector('time'), seconds(step.at));
    write(item.querySelector('span'), step.text);
    if ((index === shown) !== item.firstChild.hasAttribute('aria-current')) {
      item.firstChild.ariaCurrent = index === shown ? 'step' : null;
      if (index === shown) $('steps').scrollTop = item.offsetTop - $('steps').offsetTop - $('steps').clientHeight / 2;
    }
  });
}

function speak(chosen) {
  language = chosen;
  document.documentElement.lang = language === 'zh' ? 'zh-CN' : 'en';
  document.querySelectorAll('[data-text]').forEach(target => write(target, words(target.dataset.text)));
  document.querySelectorAll('[data-label]').forEach(target => target.setAttribute('aria-label', words(target.dataset.label)));
  document.title = words('title') + ' – Clusterarium';
  course?.draw();
  turns = -1;
  readStory();
  play(isPlaying);
}

/** Whether nothing is left to wait for: the time stands until the user changes something. */
function isQuiet() {
  return rest <= 0 && shown === story.length - 1 && now >= simulator.now() && now > patience();
}

let last = performance.now();
let told = 0;
let drawn = 0;
function frame(time) {
  const passed = Math.min(MOST_FRAME_MILLIS, time - last);
  last = time;
  if (isPlaying) {
    if (isQuiet()) {
      play(false);
    } else if (rest > 0) {
      rest -= passed;
    } else {
      const before = shown;
      advance(passed * 1000 * (Number($('speed').value) || 1));
      // between two steps, nodes change only with a new snapshot
      if (shown !== before || time - drawn > BETWEEN_PICTURES_MILLIS) {
        drawn = time;
        draw();
      } else {
        drawTime();
      }
    }
    if (!isCalm.matches && picture.nodes.size <= FEW_NODES && now > told) {
      picture.addPings(JSON.parse(simulator.messages(Math.max(told, now - SECOND / 10), now)), time);
    }
  }
  told = now;
  picture.drawPings(time);
  requestAnimationFrame(frame);
}

function listen() {
  $('play').onclick = () => play(!isPlaying);
  $('back').onclick = () => goTo(shown - 1);
  $('next').onclick = () => goTo(shown + 1);
  $('live').onclick = () => goToTime(simulator.now());
  $('time').oninput = event => {
    play(false);
    goToTime(Math.min(Number(event.target.value), simulator.now()));
  };
  $('speed').onchange = () => (rest = 0);
  $('language').onclick = () => speak(language === 'zh' ? 'en' : 'zh');
  $('theme').onclick = () => document.documentElement.classList.toggle('light');
  document.addEventListener('keydown', event => {
    if (event.target.closest('button, select, summary, textarea, dialog') && event.key === ' ' || $('sharing').open || event.ctrlKey || event.metaKey || event.altKey) return;
    const keys = {' ': () => play(!isPlaying), ArrowLeft: () => goTo(shown - 1), ArrowRight: () => goTo(shown + 1)};
    if (course) {
      Object.assign(keys, {PageDown: () => course.goOn(), PageUp: () => course.turn(-1)});
      for (let number = 1; number <= 9; number++) keys[number] = () => course.vote(number - 1);
    }
    if (keys[event.key] && (event.key.startsWith('Page') || !event.target.closest('select'))) {
      event.preventDefault();
      keys[event.key]();
    }
  });
}

function share() {
  $('share').onclick = () => {
    play(false);
    $('text').value = simulator.scenario();
    const line = simulator.scenario().trim().replaceAll('\n', ';');
    // cmd knows only double quotes, but in them other shells replace some characters
    const quote = /["$`!\\]/.test(line) ? "'" : '"';
    $('command').textContent = `clusterarium sim show --from ${quote}${line}${quote}`;
    $('problem').textContent = '';
    write($('copy'), words('copy'));
    $('sharing').showModal();
    $('copy').focus();
  };
  $('copy').onclick = () => {
    $('text').select();
    document.execCommand('copy');
    write($('copy'), words('copied'));
  };
  $('close').onclick = () => $('sharing').close();
  $('open').onclick = () => {
    try {
      openScenario($('text').value);
      $('sharing').close();
      course?.draw();
      play(true);
    } catch (refused) {
      $('problem').textContent = words('open.bad', refused.message);
    }
  };
}

async function start() {
  document.documentElement.classList.toggle('light', matchMedia('(prefers-color-scheme: light)').matches);
  try {
    simulator = await load();
    picture = new Picture(act, words);
    if ($('course').textContent) course = new Course(JSON.parse($('course').textContent));
    openScenario($('scenario').textContent);
    speak(language);
    listen();
    share();
    play(true);
    requestAnimationFrame(frame);
    document.documentElement.dataset.ready = '1';
  } catch (failure) {
    document.body.classList.add('failed');
    // the texts are part of what could not be loaded
    const [what, remedy] = language === 'zh'
      ? ['此浏览器无法运行仿真。', '请使用最新的 Chromium、Edge 或 Firefox，或打开适用于其他浏览器的文件。']
      : ['This browser cannot run the simulator.', 'Use a current Chromium, Edge or Firefox, or open the file for other browsers.'];
    $('say').textContent = what;
    $('why').textContent = remedy;
    console.error(failure);
  }
}
start();
