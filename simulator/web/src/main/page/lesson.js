// A lesson beside the picture: pages, votes and experiments. The program has read its Markdown, and the simulator carries out its experiments.
'use strict';

/** A link with a longer run would keep the browser busy for minutes. */
const MAX_LINKED_MICROS = 3600e6;

class Course {
  /** @param content as app/page/LessonPage writes it */
  constructor(content) {
    this.content = content;
    // a lesson without a translation has its pages only once in the file
    if (!content.zh.pages.length) content.zh.pages = content.en.pages;
    this.forget();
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

  forget() {
    this.at = 0;
    this.votes = new Map();
    // the numbers of the experiments that were begun, by page and block
    this.begun = new Map();
    this.revealed = new Set();
    this.running = null;
    // when the last experiment ended: a challenge counts its moves from there
    this.ended = 0;
    this.attempt = {};
  }

  /** What a link needs besides the run. */
  place() {
    return {page: this.at, done: this.open() ? 0 : 1, since: this.ended, at: simulator.now()};
  }

  /** Goes to the {@link place} of a link. Its run has the moves of the earlier experiments. */
  goTo(place) {
    const [page, done, since, at] = ['page', 'done', 'since', 'at'].map(name => Number(place.get(name)) || 0);
    if (!this.lesson.pages[page] || at > MAX_LINKED_MICROS) throw new Error('no such place');
    for (this.at = 0; this.at <= page - (done ? 0 : 1); this.at++) this.page.blocks.forEach(block => this.revealed.add(this.key(block)));
    this.at = page;
    this.ended = since;
    simulator.seek(at);
  }

  get lesson() { return this.content[language]; }

  get page() { return this.lesson.pages[this.at]; }

  words(key, ...facts) { return words('Lesson ' + key, ...facts); }

  key(block) { return this.at + '.' + this.page.blocks.indexOf(block); }

  asks() { return this.page.blocks.some(block => block.choices); }

  /** Null before the experiment has begun. */
  state(block) {
    const number = this.begun.get(this.key(block));
    return number === undefined ? null : JSON.parse(simulator.experiment(number, language));
  }

  /** The first experiment of the page that is not over. One that cannot run counts only if it hides an answer. */
  open() {
    if (!this.content.runs && !this.asks()) return undefined;
    return this.page.blocks.find(block => 'experiment' in block && !this.revealed.has(this.key(block)));
  }

  /** After the experiment, or after the first vote where there is none. */
  isRevealed() {
    const tries = this.page.blocks.some(block => 'experiment' in block);
    return tries ? !this.open() : this.votes.has(this.at);
  }

  /** Whether the sentence under the picture must not tell what follows. */
  isAsking() { return this.asks() && !this.isRevealed() || !!this.lesson.pages[this.at + 1]?.blocks.some(block => block.choices); }

  /** Whether the hosts have no buttons: faults would change what later experiments find. */
  isGuided() {
    const isFree = this.at === this.lesson.pages.length - 1 || this.page.blocks.some(block => 'challenge' in block);
    return !isFree || !!this.open();
  }

  /** Whether the large sentence may tell the result of the latest experiment. */
  showsResult() { return this.resultPage === this.at; }

  /** Later experiments build on earlier ones, so none is left out. */
  turn(pages) {
    if (this.running || pages > 0 && this.open() || !this.lesson.pages[this.at + pages]) return;
    this.at += pages;
    this.draw();
    draw(true);
    remember();
    $('blocks').scrollTop = 0;
    $('heading').focus();
  }

  /** What a presenter's remote does: the experiment, the rest of a long page, the check of a challenge, the next page, the next lesson. */
  goOn() {
    const block = this.open();
    const challenge = this.page.blocks.find(each => 'challenge' in each);
    const blocks = $('blocks');
    if (this.running || this.attempt.isChecking) return;
    if (block) this.begin(block);
    else if (blocks.scrollHeight - blocks.scrollTop - blocks.clientHeight > 2) blocks.scrollTop += 0.85 * blocks.clientHeight;
    else if (challenge && this.content.runs && !this.attempt.verdict) this.check(challenge);
    else if (this.at + 1 < this.lesson.pages.length) this.turn(1);
    else if (this.lesson.next) location.href = this.lesson.next.link;
  }

  vote(index) {
    const question = this.page.blocks.find(block => block.choices);
    if (!question || !question.choices[index]) return;
    const counts = this.votes.get(this.at) || [];
    counts[index] = (counts[index] || 0) + 1;
    this.votes.set(this.at, counts);
    // where nothing can run, there is nothing to wait for
    if (!this.content.runs && this.open()) this.begin(this.open());
    else this.draw();
  }

  begin(block) {
    if (!this.content.runs) {
      this.revealed.add(this.key(block));
      this.draw();
      return;
    }
    this.begun.set(this.key(block), simulator.begin(block.experiment));
    this.running = {index: this.page.blocks.indexOf(block), told: ''};
    this.resultPage = -1;
    this.follow();
    play(true);
  }

  skip() {
    simulator.seek(simulator.now());
    simulator.skip(this.begun.get(this.key(this.page.blocks[this.running.index])));
    this.follow();
    play(true);
  }

  /** Shows how far the experiment or the challenge has got. */
  follow() {
    if (!this.running) {
      this.followResult();
      this.followAttempt();
      return;
    }
    const block = this.page.blocks[this.running.index];
    const state = this.state(block);
    const told = JSON.stringify(state);
    if (told === this.running.told) return;
    this.running.told = told;
    const isOver = state.done || state.problem;
    if (isOver) {
      this.revealed.add(this.key(block));
      this.running = null;
      this.ended = simulator.now();
      this.resultPage = state.disturbs ? this.at : -1;
      remember();
    }
    this.draw();
    // the answers stay in sight; the large sentence tells the result
    ($('begin') || document.querySelector('.right') || $('blocks').lastChild).scrollIntoView({block: 'nearest'});
  }

  /** The client can count its lost writes after the end of an experiment. */
  followResult() {
    const block = this.showsResult() && this.page.blocks.find(each => 'experiment' in each);
    const state = block && this.state(block);
    if (state && state.done && state.outcome.join(' ') !== $('news').textContent) this.draw();
  }

  /** A verdict about earlier moves says nothing, so it goes with the next one. */
  followAttempt() {
    const block = this.page.blocks.find(each => 'challenge' in each);
    if (block && !this.open() && simulator.challenge(block.challenge, this.ended, language) !== this.attempt.told) this.draw();
  }

  check(block) {
    this.attempt.isChecking = true;
    this.draw();
    // the simulator keeps the browser busy, so the button must be drawn first
    requestAnimationFrame(() => setTimeout(() => {
      try {
        this.attempt.verdict = JSON.parse(simulator.judge(block.challenge, this.ended, language));
      } catch (failure) {
        this.attempt.verdict = {sentences: [this.words('web.failed', failure.message)]};
      }
      this.attempt.isChecking = false;
      this.draw();
      remember();
      $('blocks').querySelector('.challenge')?.scrollIntoView({block: 'nearest'});
    }));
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
    $('before').disabled = this.at === 0 || !!this.running;
    $('after').disabled = this.at === count - 1 || !!this.open();
    isStale = true;
    blocks.textContent = '';
    if (!this.content.runs) element('p', 'notice', blocks, this.words('web.unable'));
    // what follows an experiment may give the answer away
    const last = this.asks() ? this.open() : null;
    for (const block of this.page.blocks) {
      if (block.choices) this.drawQuestion(block);
      else if ('experiment' in block) this.drawExperiment(block);
      else if ('challenge' in block) this.drawChallenge(block);
      else element('div', 'prose', blocks).innerHTML = block.html;
      if (block === last) break;
    }
    if (this.at === count - 1 && this.lesson.next) {
      element('a', 'following', blocks, this.words('following', this.lesson.next.title)).href = this.lesson.next.link;
    }
    blocks.scrollTop = top;
    if (focus) [$(focus), $('after'), $('heading')].find(target => target && !target.disabled).focus({preventScroll: true});
  }

  drawQuestion(block) {
    const box = element('div', 'question', $('blocks'));
    const counts = this.votes.get(this.at) || [];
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
    const state = this.state(block);
    const news = !state ? [] : state.problem ? [this.words('web.failed', state.problem)] : state.outcome;
    if (state && state.waiting) {
      element('p', '', box, state.waiting);
      this.button(box, 'begin', this.words('skip'), () => this.skip());
    } else if (block === this.open()) {
      this.button(box, 'begin', this.words(this.content.runs ? 'begin' : 'web.reveal'), () => this.begin(block)).className = 'first';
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

  drawChallenge(block) {
    if (this.open()) return;
    const told = simulator.challenge(block.challenge, this.ended, language);
    if (told !== this.attempt.told) this.attempt = {told};
    const {moves, nodes} = JSON.parse(told);
    const {isChecking, verdict} = this.attempt;
    const box = element('div', 'experiment challenge', $('blocks'));
    if (nodes.length) this.drawPlacing(element('div', 'placing', box), nodes);
    if (moves) element('p', '', box, moves);
    const check = this.button(box, 'check', this.words(isChecking ? 'challenge.checking' : 'challenge.check'), () => this.check(block));
    Object.assign(check, {className: 'first', disabled: !!isChecking});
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
