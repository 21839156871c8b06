// A lesson beside the picture: pages, votes and experiments. The program has read its Markdown, and the simulator carries out its experiments.
'use strict';

const experimentOf = page => page.blocks.find(block => 'experiment' in block);

class Course {
  /** @param content as app/page/LessonPage writes it */
  constructor(content) {
    this.content = content;
    // a lesson without a translation has its pages only once in the file
    if (!content.zh.pages.length) content.zh.pages = content.en.pages;
    document.body.classList.add('lesson');
    $('lesson').hidden = false;
    $('steps').open = false;
    // an experiment has a pace of its own, and its page gives the reasons
    $('speed').value = '1';
    document.querySelector('h1').removeAttribute('data-text');
    $('steps').querySelector('h2').dataset.text = 'steps';
    $('before').onclick = () => this.turn(-1);
    $('after').onclick = () => this.turn(1);
    $('again').onclick = () => {
      openScenario($('scenario').textContent);
      this.draw();
      moved();
    };
  }

  /** Begins the lesson anew, on a lab that was just opened. */
  forget() {
    this.at = 0;
    this.votes = [];
    // the number of pages whose experiments are over
    this.passed = 0;
    this.isChecking = false;
    this.content.en.pages.forEach((page, index) => experimentOf(page) && simulator.define(index, experimentOf(page).experiment));
    simulator.choose(this.page.picture);
  }

  /** The lesson's part of the address. The simulator keeps the experiments and the challenge. */
  place() {
    return {page: this.at, passed: this.passed, votes: this.votes};
  }

  goTo({page, passed, votes}) {
    const skipsExperiment = this.content.runs && this.lesson.pages.slice(passed, page).some(experimentOf);
    if (!this.lesson.pages[page] || skipsExperiment) throw new Error('no such place');
    Object.assign(this, {at: page, passed, votes});
    simulator.choose(this.page.picture);
  }

  /** A link of an earlier release does not say which experiments its run has. Those that are still to come must not find the lab changed. */
  upgraded(address) {
    const since = this.lesson.pages.slice(0, address.passed).some(experimentOf) ? address.since : 0;
    const isCut = this.lesson.pages.slice(address.passed).some(experimentOf);
    return {...address, moves: since + ' stop', at: isCut ? since : address.at, isCut};
  }

  get lesson() { return this.content[language]; }

  get page() { return this.lesson.pages[this.at]; }

  words(key, ...facts) { return words('Lesson ' + key, ...facts); }

  get challenge() { return this.page.blocks.find(block => 'challenge' in block); }

  asks() { return this.page.blocks.some(block => block.choices); }

  /** Of the page's experiment; null unless the run has it. */
  state() { return JSON.parse(simulator.experiment(this.at, language)); }

  get running() { return !!this.open() && !!this.state(); }

  /** The experiment of the page, unless it is over. One that cannot run counts only if it hides an answer. */
  open() {
    return this.at >= this.passed && (this.content.runs || this.asks()) ? experimentOf(this.page) : undefined;
  }

  /** After the experiment, or after the first vote where there is none. */
  isRevealed() { return experimentOf(this.page) ? !this.open() : !!this.votes[this.at]?.some(Boolean); }

  /** Whether the sentence under the picture must not tell what follows. */
  isAsking() { return this.asks() && !this.isRevealed() || !!this.lesson.pages[this.at + 1]?.blocks.some(block => block.choices); }

  /** Whether the hosts have no buttons: faults would change what later experiments find. */
  isGuided() {
    const isFree = this.at === this.lesson.pages.length - 1 || !!this.challenge;
    return !isFree || !!this.open();
  }

  /** The key of the text that says why slots cannot be dragged on this page; empty if they can. */
  dragObstacle() { return this.challenge ? 'drag.challenge' : this.isGuided() ? 'drag.later' : ''; }

  /** Whether the large sentence may tell the result of the latest experiment. */
  showsResult() { return !this.open() && !!this.state()?.isNews; }

  /** Later experiments build on earlier ones, so none is left out. */
  turn(pages) {
    if (this.running || this.isChecking || pages > 0 && this.open() || !this.lesson.pages[this.at + pages]) return;
    this.at += pages;
    hint = '';
    simulator.choose(this.page.picture);
    this.draw();
    draw(true);
    $('blocks').scrollTop = 0;
    $('heading').focus();
  }

  /** What a presenter's remote does: the experiment, the rest of a long page, the check of a challenge, the next page, the next lesson. */
  goOn() {
    const blocks = $('blocks');
    if (this.running || this.isChecking) return;
    if (this.open()) this.begin();
    else if (blocks.scrollHeight - blocks.scrollTop - blocks.clientHeight > 2) blocks.scrollTop += 0.85 * blocks.clientHeight;
    else if (this.content.runs && this.attempt()?.isChecked === 0) this.check();
    else if (this.at + 1 < this.lesson.pages.length) this.turn(1);
    else if (this.lesson.next) location.href = this.lesson.next.link;
  }

  vote(index) {
    const question = this.page.blocks.find(block => block.choices);
    if (!question || !question.choices[index]) return;
    const counts = this.votes[this.at] ??= [];
    counts[index] = (counts[index] || 0) + 1;
    // where nothing can run, there is nothing to wait for
    if (!this.content.runs && this.open()) this.begin();
    else this.draw();
  }

  begin() {
    if (this.content.runs) {
      simulator.begin(this.at);
      moved();
    } else {
      this.passed = this.at + 1;
      this.draw();
    }
  }

  /** The reader's attempt at the challenge of the page; null if there is none, or its experiment is not over. */
  attempt() { return this.challenge && !this.open() ? JSON.parse(simulator.challenge(this.at, this.challenge.challenge, language)) : null; }

  /** All that the lab tells the page of the lesson. */
  progress() { return JSON.stringify([this.state(), this.attempt()]); }

  /** Shows how far the experiment or the challenge has got. The client can count its lost writes after the end of an experiment. */
  follow() {
    const state = this.open() && this.state();
    const isOver = state && (state.done || state.problem);
    if (isOver) this.passed = this.at + 1;
    else if (this.progress() === this.drawn) return;
    this.draw();
    // the answers stay in sight; the large sentence tells the result
    if (state) ($('begin') || document.querySelector('.right') || $('blocks').lastChild).scrollIntoView({block: 'nearest'});
  }

  check() {
    this.isChecking = true;
    this.draw();
    // the simulator keeps the browser busy, so the button must be drawn first
    requestAnimationFrame(() => setTimeout(() => {
      simulator.check(this.at);
      this.isChecking = false;
      this.draw();
      $('blocks').querySelector('.challenge')?.scrollIntoView({block: 'end'});
    }));
  }

  verdict() {
    try {
      return JSON.parse(simulator.verdict(this.at, this.challenge.challenge, language));
    } catch (failure) {
      return {sentences: [this.words('web.failed', failure.message)]};
    }
  }

  draw() {
    const count = this.lesson.pages.length;
    const focus = $('lesson').contains(document.activeElement) ? document.activeElement.id : '';
    const blocks = $('blocks');
    const top = blocks.scrollTop;
    document.title = this.lesson.title + ' – Clusterarium';
    write(document.querySelector('h1'), this.words('title', this.lesson.title, this.at + 1, count));
    write($('heading'), this.page.title);
    write($('gallery'), this.words('gallery'));
    $('gallery').href = this.lesson.gallery;
    for (const [id, key] of [['before', 'back'], ['after', 'next'], ['again', 'again']]) write($(id), this.words(key));
    $('before').disabled = this.at === 0 || this.running;
    $('after').disabled = this.at === count - 1 || !!this.open();
    isStale = true;
    this.drawn = this.progress();
    blocks.textContent = '';
    write($('news'), '');
    if (!this.content.runs) element('p', 'notice', blocks, this.words('web.unable'));
    // what follows an experiment may give the answer away
    const last = this.asks() ? this.open() : null;
    for (const block of this.page.blocks) {
      if (block.choices) this.drawQuestion(block);
      else if ('experiment' in block) this.drawExperiment(block);
      else if ('challenge' in block) this.drawChallenge();
      else element('div', 'prose', blocks).innerHTML = block.html;
      if (block === last) break;
    }
    if (this.at === count - 1 && this.lesson.next) {
      element('a', 'following', blocks, this.words('following', this.lesson.next.title)).href = this.lesson.next.link;
    }
    blocks.scrollTop = top;
    if (focus) [$(focus), $('check'), $('after'), $('heading')].find(target => target && !target.disabled).focus({preventScroll: true});
  }

  drawQuestion(block) {
    const box = element('div', 'question', $('blocks'));
    const counts = this.votes[this.at] ?? [];
    block.choices.forEach((choice, index) => {
      const button = this.button(box, 'answer-' + index, '', () => this.vote(index));
      const isRight = this.isRevealed() && choice.isRight;
      button.className = isRight ? 'right' : this.isRevealed() ? 'wrong' : '';
      element('span', '', button, choice.text);
      if (isRight) element('i', '', button, this.words('web.right'));
      element('b', '', button, counts[index] ? this.words('web.votes', counts[index]) : '');
    });
  }

  drawExperiment(block) {
    const box = element('div', 'experiment', $('blocks'));
    const state = this.state();
    const news = !state ? [] : state.problem ? [this.words('web.failed', state.problem)] : state.outcome;
    if (state && state.waiting) {
      element('p', '', box, state.waiting);
      this.button(box, 'begin', this.words('skip'), () => {
        simulator.skip();
        moved();
      });
    } else if (block === this.open()) {
      this.button(box, 'begin', this.words(this.content.runs ? 'begin' : 'web.reveal'), () => this.begin()).className = 'first';
    }
    JSON.parse(simulator.commands(block.experiment)).forEach((line, index) => {
      const typed = state && state.typed[index];
      element('pre', '', box, typed ? typed.line + '\n' + typed.output : line);
    });
    if (news.length) {
      const outcome = element('div', state.problem ? 'notice' : 'outcome', box);
      news.forEach(sentence => element('p', '', outcome, sentence));
    }
    write($('news'), news.join(' '));
  }

  drawChallenge() {
    if (this.open()) return;
    const {moves, nodes, isChecked, hasMoves} = this.attempt();
    const verdict = isChecked && !this.isChecking && this.verdict();
    const box = element('div', 'experiment challenge', $('blocks'));
    if (nodes.length) this.drawPlacing(element('div', 'placing', box), nodes);
    if (moves) element('p', '', box, moves);
    const buttons = element('div', 'placing', box);
    const check = this.button(buttons, 'check', this.words(this.isChecking ? 'challenge.checking' : 'challenge.check'), () => this.check());
    Object.assign(check, {className: 'first', disabled: this.isChecking});
    this.button(buttons, 'retry', words('challenge.again'), () => {
      simulator.tryAgain();
      moved();
    }).disabled = !hasMoves || this.isChecking;
    if (verdict) {
      const outcome = element('div', verdict.solved ? 'outcome' : 'notice', box);
      verdict.sentences.forEach(sentence => element('p', '', outcome, sentence));
    }
    write($('news'), verdict ? verdict.sentences.join(' ') : '');
  }

  drawPlacing(row, nodes) {
    const choice = (role, areMasters) => {
      const select = Object.assign(element('select', '', row), {id: role, ariaLabel: this.words('challenge.' + role)});
      nodes.filter(node => !node.master === areMasters).forEach(node => select.add(new Option(node.name, node.id)));
    };
    choice('replica', false);
    this.button(row, 'follow', this.words('challenge.follow'), () => {
      simulator.follow($('replica').value, $('master').value);
      moved();
    });
    choice('master', true);
  }

  button(parent, id, text, action) {
    return Object.assign(element('button', '', parent, text), {type: 'button', id, onclick: action});
  }
}
