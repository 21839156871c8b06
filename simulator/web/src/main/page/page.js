// The controls of the page. What is shown is a function of the simulation and a moment; the simulator keeps both.
'use strict';

const $ = id => document.getElementById(id);
/** A slow frame is made up for, a tab that was hidden is not. */
const MAX_FRAME_MILLIS = 250;
/** A link with a longer run would keep the browser busy for minutes. */
const MAX_LINKED_MICROS = 3600e6;
/** Browsers refuse to change the address more often. */
const ADDRESS_MILLIS = 300;
/** While only time passes, the address follows at this pace: each change is a line in the browser's history. */
const IDLE_ADDRESS_MILLIS = 5000;
const HINT_MILLIS = 6000;
/** A run that someone else has made begins this long before its first event. */
const LEAD_MICROS = 1e6;
/** The longest line that cmd takes. A move of slots has thousands of commands. */
const MAX_COMMAND_LENGTH = 8191;
const PLAY = 'M5 3.5v13l11.5-6.5z';
const PAUSE = 'M4.5 4h4v12h-4zM11.5 4h4v12h-4z';

let simulator;
let picture;
/** The lesson, if the page has one. */
let course;
/** All that stands around the picture, as the simulator told it last. */
let told;
let isPlaying = false;
/** Whether the next frame must draw, though time stands. */
let isStale = false;
/** Stands in place of the reason until the reader does something. */
let hint = '';

const asked = readAddress(location.hash);
let language = asked.language || (navigator.language?.startsWith('zh') ? 'zh' : 'en');

/** @param key of the page's own texts, or a bundle of the window and its key */
function words(key, ...facts) {
  const [name, bundle = 'Page'] = key.split(' ').reverse();
  return simulator.text(bundle, name, language, facts.join('\n'));
}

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
  course?.forget();
  hint = '';
}

/** Opens the same run at the same moment anywhere. */
function link() {
  const controls = {language, theme: document.documentElement.className, speed: $('speed').value, isPaused: !isPlaying};
  return location.href.split('#')[0] + writeAddress({votes: [], ...controls, ...course?.place(), ...JSON.parse(simulator.address())});
}

let remembered = -Infinity;
let postponed;
function remember() {
  clearTimeout(postponed);
  const wait = remembered + ADDRESS_MILLIS - performance.now();
  if (wait > 0) {
    postponed = setTimeout(remember, wait);
    return;
  }
  remembered = performance.now();
  try {
    if (link() !== location.href) history.replaceState(null, '', link());
  } catch (forbidden) {
    // a page inside another one may not change its address; Share still has the link
  }
}

/** Simulates up to a moment, and lets the browser show how far it has got. */
async function catchUp(at) {
  if (at > MAX_LINKED_MICROS) throw new Error('the run is too long');
  let painted = performance.now();
  do {
    simulator.seek(Math.min(at, simulator.now() + LEAD_MICROS));
    if (performance.now() - painted > MAX_FRAME_MILLIS) {
      write($('say'), words('restoring', Math.floor(100 * simulator.now() / Math.max(1, at))));
      // browsers delay the timers of a tab in the background to a second
      if (!document.hidden) await new Promise(next => setTimeout(next));
      painted = performance.now();
    }
  } while (simulator.now() < at);
}

/** Nobody should wait for as long as the author of a run did before the first move. */
const beginning = () => Math.min(MAX_LINKED_MICROS, Math.max(0, simulator.firstEvent() - LEAD_MICROS));

async function restore(given) {
  openScenario(given.run ?? $('scenario').textContent);
  const address = course && given.since !== null ? course.upgraded(given) : given;
  course?.goTo(address);
  simulator.repeat(address.moves);
  await catchUp(address.at ?? beginning());
  if (address.isCut) simulator.forkAt(simulator.now());
  if (address.shown) simulator.show(address.shown);
  if (address.picture !== null) simulator.choose(address.picture);
  if ([...$('speed').options].some(option => option.value === address.speed)) $('speed').value = address.speed;
  isPlaying = !address.isPaused;
  if (!course && /moments 0$/.test(simulator.scenario())) hint = 'start';
}

async function openAddress() {
  document.documentElement.className = asked.theme;
  try {
    await restore(asked);
  } catch (damaged) {
    await restore(readAddress(''));
    hint = 'link.bad';
  }
}

function play(plays) {
  isPlaying = plays;
  $('play').querySelector('path').setAttribute('d', plays ? PAUSE : PLAY);
  $('play').setAttribute('aria-label', words(plays ? 'pause' : 'play'));
  draw(true);
}

/** Lets the page's time go by. */
function advance(wallMicros) {
  simulator.play(wallMicros, Number($('speed').value));
  course?.follow();
}

/** The reader has done something to the lab. */
function moved() {
  hint = '';
  course?.follow();
  play(true);
}

/** Says for a while why nothing has happened. */
function explain(key) {
  hint = key;
  isStale = true;
  setTimeout(() => {
    if (hint === key) hint = '';
    isStale = true;
  }, HINT_MILLIS);
}

/** @param drop the name of a PageDrag.Drop */
function dropped(drop) {
  if (drop === 'MOVED') moved();
  else if (drop !== 'NOTHING') explain('drag.' + drop);
}

function press(id) {
  simulator.press(id);
  moved();
}

function send() {
  // a move in the past would take back experiments on which later ones build
  if (course?.isGuided() && !told.live) simulator.seek(simulator.now());
  const isTaken = simulator.send($('line').value.trim() || told.suggestion);
  $('line').setCustomValidity(isTaken ? '' : words('Topology client.command'));
  if (!$('line').reportValidity()) return;
  $('line').value = '';
  moved();
}

function step(go) {
  go();
  course?.follow();
  play(false);
}

let worded = 0;
/** @param isNews whether the words must be read again, even if the scene is the same */
function draw(isNews) {
  const isNewScene = picture.draw(!course?.isGuided(), !isPlaying);
  isStale = picture.isTurning;
  // the next step can be explained in the same scene
  if (!isNews && !isNewScene && performance.now() - worded < 100) return;
  worded = performance.now();
  const lines = told?.story.length;
  told = JSON.parse(simulator.sentences(language, !!course?.isAsking(), !!course?.showsResult()));
  write($('say'), told.say);
  write($('why'), hint ? words(hint === 'start' && told.hasSlots ? 'start.slots' : hint) : told.why);
  $('now').classList.toggle('hinting', hint.startsWith('drag.'));
  $('line').placeholder = told.suggestion;
  drawWrites();
  drawStory();
  drawPhases();
  $('live').disabled = !!told.live;
  $('back').disabled = told.current < 0;
  if (isNews || lines !== told.story.length || worded - remembered > IDLE_ADDRESS_MILLIS) remember();
}

/** The longest wording that fits. */
function drawWrites() {
  const room = $('writes').clientWidth / parseFloat(getComputedStyle($('writes')).fontSize);
  const ems = text => [...text].reduce((sum, letter) => sum + (letter > '\u2e80' ? 1 : 0.56), 0);
  write($('writes'), told.writes.find(text => ems(text) <= room) ?? '');
  $('writes').className = told.hasLost ? 'lost' : '';
}

function drawPhases() {
  const width = $('track').clientWidth;
  const bar = JSON.parse(simulator.phases(width, language));
  const list = $('phases');
  while (list.children.length > bar.phases.length) list.lastChild.remove();
  bar.phases.forEach((phase, index) => {
    const item = list.children[index] || element('span', '', list);
    write(item, phase.name);
    item.style.cssText = `flex:${phase.width};border-color:${phase.colour}`;
  });
  $('time').max = width;
  if (document.activeElement !== $('time') || isPlaying) $('time').value = bar.at;
  $('time').setAttribute('aria-valuetext', (simulator.moment() / 1e6).toFixed(1) + ' s');
}

function drawStory() {
  const list = $('story');
  $('empty').hidden = told.story.length > 0;
  while (list.children.length > told.story.length) list.lastChild.remove();
  told.story.forEach((line, index) => {
    let item = list.children[index];
    if (!item) {
      item = element('li', '', list);
      const button = element('button', '', item);
      button.type = 'button';
      element('time', '', button);
      element('span', '', button);
      button.onclick = () => step(() => simulator.goTo(index));
    }
    item.className = line.mood.toLowerCase() + (index > told.current ? ' later' : '');
    // the story is one stop for the Tab key
    item.firstChild.tabIndex = index === Math.max(0, told.current) ? 0 : -1;
    write(item.querySelector('time'), line.time);
    write(item.querySelector('span'), line.text);
    if ((index === told.current) !== item.firstChild.hasAttribute('aria-current')) {
      item.firstChild.ariaCurrent = index === told.current ? 'step' : null;
      if (index === told.current && list.contains(document.activeElement)) item.firstChild.focus({preventScroll: true});
      if (index === told.current) $('steps').scrollTop = item.offsetTop - $('steps').offsetTop - $('steps').clientHeight / 2;
    }
  });
}

function speak(chosen) {
  language = chosen;
  document.documentElement.lang = language === 'zh' ? 'zh-CN' : 'en';
  document.querySelectorAll('[data-text]').forEach(target => write(target, words(target.dataset.text)));
  document.querySelectorAll('[data-title]').forEach(target => (target.title = words(target.dataset.title)));
  document.querySelectorAll('[data-label]').forEach(target => target.setAttribute('aria-label', words(target.dataset.label)));
  document.title = words('title') + ' – Clusterarium';
  course?.draw();
  play(isPlaying);
}

let last = performance.now();
/** Whether the reader has pressed Play though nothing is left to wait for. */
let isWanted = false;
function frame(time) {
  const passed = Math.max(0, Math.min(MAX_FRAME_MILLIS, time - last));
  last = time;
  isWanted &&= !!told.quiet;
  if ($('sharing').open) {
    // the run waits, so that the link stays true and the reader misses nothing
  } else if (isPlaying && told.quiet && !isWanted) {
    play(false);
  } else if (isPlaying) {
    advance(passed * 1000);
    draw(isStale);
  } else if (isStale) {
    draw(true);
  }
  requestAnimationFrame(frame);
}

function togglePlaying() {
  isWanted = true;
  play(!isPlaying);
}

function listen() {
  const root = document.documentElement;
  $('play').onclick = togglePlaying;
  $('back').onclick = () => step(() => simulator.step(-1));
  $('next').onclick = () => step(() => simulator.step(1));
  $('live').onclick = () => {
    simulator.seek(simulator.now());
    play(true);
  };
  $('time').oninput = event => step(() => simulator.seekOnBar(Number(event.target.value), $('track').clientWidth, language));
  $('client').onsubmit = event => {
    event.preventDefault();
    send();
  };
  $('line').oninput = () => $('line').setCustomValidity('');
  $('language').onclick = () => speak(language === 'zh' ? 'en' : 'zh');
  $('theme').onclick = () => {
    root.className = getComputedStyle(root).colorScheme === 'light' ? 'dark' : 'light';
    remember();
  };
  $('speed').onchange = remember;
  addEventListener('hashchange', () => location.reload());
  document.addEventListener('keydown', onKey);
}

function onKey(event) {
  if (event.target.closest('button, summary') && event.key === ' ' || $('sharing').open || event.ctrlKey || event.metaKey || event.altKey) return;
  const keys = {' ': togglePlaying, ArrowLeft: $('back').onclick, ArrowRight: $('next').onclick};
  if (event.target.closest('#story')) Object.assign(keys, {ArrowUp: keys.ArrowLeft, ArrowDown: keys.ArrowRight});
  if (course) {
    Object.assign(keys, {PageDown: () => course.goOn(), PageUp: () => course.turn(-1)});
    for (let number = 1; number <= 9; number++) keys[number] = () => course.vote(number - 1);
  }
  if (keys[event.key] && (event.key.startsWith('Page') || !event.target.closest('select, #line'))) {
    event.preventDefault();
    keys[event.key]();
  }
}

function share() {
  $('share').onclick = () => {
    const line = simulator.scenario();
    $('link').value = link();
    $('text').value = line.replaceAll(';', '\n') + '\n';
    // cmd knows only double quotes, but in them other shells replace some characters
    const quote = /["$`!\\]/.test(line) ? "'" : '"';
    $('command').textContent = `clusterarium sim show --from ${quote}${line}${quote}`;
    $('command').hidden = $('or').hidden = $('command').textContent.length > MAX_COMMAND_LENGTH;
    $('problem').textContent = '';
    for (const id of ['copy', 'copy-link']) write($(id), words($(id).dataset.text));
    $('sharing').showModal();
    $('copy-link').focus();
  };
  for (const [button, field] of [['copy', 'text'], ['copy-link', 'link']]) {
    $(button).onclick = () => {
      $(field).select();
      if (document.execCommand('copy')) write($(button), words('copied'));
    };
  }
  $('close').onclick = () => $('sharing').close();
  $('open').onclick = async () => {
    try {
      openScenario($('text').value);
      await catchUp(beginning());
      $('sharing').close();
      course?.draw();
      moved();
    } catch (refused) {
      $('problem').textContent = words('open.bad', refused.message);
    }
  };
}

async function start() {
  try {
    simulator = await load();
    if ($('course').textContent) course = new Course(JSON.parse($('course').textContent));
    picture = new Picture({press, dropped, explain, dragObstacle: () => course?.dragObstacle()});
    await openAddress();
    speak(language);
    listen();
    share();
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
