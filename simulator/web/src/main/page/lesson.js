// A lesson beside the picture: pages, votes and experiments. The program has read its Markdown, and the simulator carries out its experiments.
'use strict';

class Course {
  /** @param content as app/page/LessonPage writes it */
  constructor(content) {
    this.content = content;
    this.forget();
    document.body.classList.add('lesson');
    $('lesson').hidden = false;
    $('steps').open = false;
    $('steps').querySelector('h2').dataset.text = 'steps';
    $('before').onclick = () => this.turn(-1);
    $('after').onclick = () => this.turn(1);
    $('again').onclick = () => {
      openScenario($('scenario').textContent);
      this.draw();
      play(true);
    };
  }

  forget() {
    this.at = 0;
    this.votes = new Map();
    // the numbers of the experiments that were begun, by page and block
    this.begun = new Map();
    this.revealed = new Set();
    this.running = null;
    this.ended = 0;
  }

  get lesson() { return this.content[language]; }

  get page() { return this.lesson.pages[this.at]; }

  words(key, ...facts) { return simulator.lessonText(key, language, facts.join('\n')); }

  key(block) { return this.at + '.' + this.page.blocks.indexOf(block); }

  asks() { return this.page.blocks.some(block => block.choices); }

  /** Null before the experiment has begun. */
  state(block) {
    const number = this.begun.get(this.key(block));
    return number === undefined ? null : JSON.parse(simulator.experiment(number, language, this.asks()));
  }

  /** The first experiment of the page that is not over. */
  open() {
    return this.page.blocks.find(block => 'experiment' in block && !this.revealed.has(this.key(block)));
  }

  /** After the experiment, or after the first vote where there is none. */
  isRevealed() {
    const tries = this.page.blocks.some(block => 'experiment' in block);
    return tries ? !this.open() : this.votes.has(this.at);
  }

  /** Whether the sentence under the picture must not tell what follows. */
  isAsking() { return this.asks() && !this.isRevealed(); }

  /** Later experiments build on earlier ones, so none is left out. */
  turn(pages) {
    if (this.running || pages > 0 && this.open() || !this.lesson.pages[this.at + pages]) return;
    this.at += pages;
    this.draw();
    draw();
    $('blocks').scrollTop = 0;
    $('heading').focus();
  }

  /** What a presenter's remote does: the experiment, the next page, the next lesson. */
  goOn() {
    const block = this.open();
    if (this.running) this.skip();
    else if (block) this.begin(block);
    else if (this.at + 1 < this.lesson.pages.length) this.turn(1);
    else if (this.lesson.next) location.href = this.lesson.next.link;
  }

  vote(index) {
    const question = this.page.blocks.find(block => block.choices);
    if (!question || !question.choices[index]) return;
    const counts = this.votes.get(this.at) || [];
    counts[index] = (counts[index] || 0) + 1;
    this.votes.set(this.at, counts);
    this.draw();
  }

  begin(block) {
    if (!this.content.runs) {
      this.revealed.add(this.key(block));
      this.draw();
      return;
    }
    goToTime(simulator.now());
    this.begun.set(this.key(block), simulator.begin(block.experiment));
    this.running = {index: this.page.blocks.indexOf(block), told: ''};
    this.follow();
    readStory();
    play(true);
    if (/^\s*(?!redis-cli|wait|until|#)\w/m.test(block.experiment) && isNarrow.matches) $('now').scrollIntoView();
  }

  skip() {
    goToTime(simulator.now());
    simulator.skip(this.begun.get(this.key(this.page.blocks[this.running.index])));
    this.follow();
    readStory();
    play(true);
  }

  /** Shows how far the experiment has got. */
  follow() {
    if (!this.running) return;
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
    }
    this.draw();
    if (isOver || !isNarrow.matches) $('blocks').lastChild.scrollIntoView({block: 'nearest'});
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
    // they would change what the later experiments find
    document.body.classList.toggle('guided', this.at < count - 1 || !!this.running);
    blocks.textContent = '';
    if (!this.content.runs) element('p', 'notice', blocks, this.words('web.unable'));
    // what follows an experiment may give the answer away
    const last = this.asks() ? this.open() : null;
    for (const block of this.page.blocks) {
      if (block.choices) this.drawQuestion(block);
      else if ('experiment' in block) this.drawExperiment(block);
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
    JSON.parse(simulator.commands(block.experiment)).forEach((line, index) => {
      const typed = state && state.typed[index];
      element('pre', '', box, '$ ' + (typed ? typed.line + '\n' + typed.output : line));
    });
    const news = !state ? [] : state.problem ? [this.words('web.failed', state.problem)] : state.outcome;
    if (state && state.waiting) {
      element('p', '', box, state.waiting);
      this.button(box, 'begin', this.words('skip'), () => this.skip());
    } else if (news.length) {
      const outcome = element('div', state.problem ? 'notice' : 'outcome', box);
      news.forEach(sentence => element('p', '', outcome, sentence));
    } else if (block === this.open()) {
      this.button(box, 'begin', this.words(this.content.runs ? 'begin' : 'web.reveal'), () => this.begin(block)).className = 'first';
    }
    write($('news'), news.join(' '));
  }

  button(parent, id, text, action) {
    return Object.assign(element('button', '', parent, text), {type: 'button', id, onclick: action});
  }
}
