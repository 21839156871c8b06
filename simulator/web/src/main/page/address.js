// The address of a page, as text. All that a page shows is a function of it, so Reload, Back and Share need nothing else.
'use strict';

/**
 * What follows the # of an address.
 * @typedef {object} Address
 * @property {string} language en or zh; empty if the browser decides
 * @property {string} theme light or dark; empty if the browser decides
 * @property {string} speed empty for the usual one of the page
 * @property {boolean} isPaused
 * @property {number} page of the lesson, from 0
 * @property {number} passed the number of pages whose experiments are over
 * @property {number[][]} votes by page and answer
 * @property {string | null} picture the lines of a PictureChoice; null for the choice of the lesson's page
 * @property {string | null} run the scenario; null for that of the file
 * @property {string} moves what the reader has done to the lab
 * @property {number | null} at how far the run has got, in microseconds
 * @property {string | null} shown the moment that is shown
 * @property {number | null} [since] only in links of earlier releases, whose run includes the moves: when the last experiment ended
 */

/**
 * @param {string} hash with its #
 * @returns {Address}
 */
function readAddress(hash) {
  const parts = new URLSearchParams(hash.slice(1));
  const number = (/** @type {string} */ name) => Math.max(0, Math.floor(Number(parts.get(name)))) || 0;
  const isEarlier = !parts.has('moves');
  return {
    language: ['zh', 'en'].find(name => parts.has(name)) ?? '',
    theme: ['light', 'dark'].find(name => parts.get('theme') === name) ?? '',
    speed: parts.get('speed') ?? '',
    isPaused: parts.has('paused'),
    page: number('page'),
    passed: isEarlier ? number('page') + number('done') : number('passed'),
    votes: (parts.get('votes') ?? '').split('_').map(page => page.split('.').map(count => Number(count) || 0)),
    picture: parts.get('picture'),
    run: parts.get('run'),
    moves: parts.get('moves') ?? '',
    at: parts.has('at') ? number('at') : null,
    shown: parts.get('shown'),
    since: isEarlier && parts.has('run') ? number('since') : null,
  };
}

/**
 * @param {Address} address
 * @returns {string} the hash, with its #
 */
function writeAddress({language, theme, speed, isPaused, page, passed, votes, picture, run, moves, at, shown}) {
  const counts = Array.from(votes, answers => Array.from(answers ?? [], count => count || '').join('.')).join('_').replace(/_+$/, '');
  const optional = Object.entries({theme, paused: Number(isPaused), page, passed, votes: counts}).filter(([, value]) => value);
  const parts = [...optional, ...Object.entries({speed, picture, at, shown, moves, run})];
  return `#${language}&${new URLSearchParams(parts.map(([name, value]) => [name, String(value)]))}`;
}

// the scripts of a page are joined into one
Object.assign(globalThis, {readAddress, writeAddress});
