import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CAUSE_ENTRIES } from '#diagnosis/causes/catalogue.ts';
import { plainMessage } from '#diagnosis/causes/plainMessage.ts';
import type { Facts } from './checkout.ts';

const ROOT = join(import.meta.dirname, '../..');
/** The sources that match the words of Go's nodes, apart from the catalogue of causes. */
const READERS = [
  'collector/decoders/fabricLog/**/*.ts',
  'diagnosis/{signals,checks}/**/*.ts',
  'trace/{findings,topology}/*.ts',
];
/** Shorter phrases occur in many unrelated messages. */
const MIN_LENGTH = 12;
/** A phrase that remains somewhere must be this long to tie a pattern to one message. */
const MIN_TELLING_LENGTH = 24;

/** Words that FTL looks for, and the place that does. */
interface Phrase {
  readonly words: string;
  readonly place: string;
}

const phrasesIn = (text: string, separator: RegExp): string[] =>
  text
    .split(separator)
    .map((part) => plainMessage(part).toLowerCase().trim())
    .filter((part) => part.length >= MIN_LENGTH && part.includes(' '));

/** What is not a fixed word in a regular expression, and the ends of literals in our sources. */
const PATTERN_SYNTAX = /\\[a-zA-Z]|\(\?<\w+>|\(\?[:=!]|\{\d*,?\d*\}|(?<!\\)[.()|^$*+?/]|\B'|'\B/;
const GO_VERB = /%v/;

const patternsIn = (value: unknown): RegExp[] =>
  value instanceof RegExp ? [value] : typeof value === 'object' ? Object.values(value ?? {}).flatMap(patternsIn) : [];

function ourPhrases(): Phrase[] {
  const ofCauses = CAUSE_ENTRIES.flatMap(([id, entry]) =>
    patternsIn(entry).map(({ source }) => ({ text: source, place: `cause ${id}` })),
  );
  const ofSources = globSync(READERS, { cwd: ROOT })
    .filter((path) => !/\.(?:test|compliance)\.ts$/.test(path))
    .flatMap((path) =>
      readFileSync(join(ROOT, path), 'utf8')
        .split('\n')
        .map((text, index) => ({ text, place: `${path}:${index + 1}` }))
        .filter(({ text }) => !/^\s*(?:\/\/|\/?\*)/.test(text)),
    );
  return [...ofCauses, ...ofSources].flatMap(({ text, place }) =>
    phrasesIn(text, PATTERN_SYNTAX).map((words) => ({ words, place })),
  );
}

export interface MessageChanges {
  /** The newer checkout has the words that FTL looks for nowhere. */
  readonly lost: string[];
  /** The message has changed, or its level has, but the words remain somewhere. */
  readonly changed: string[];
}

/** The messages that the newer checkout has changed or dropped, and on which FTL depends. */
export function messageChanges(older: Facts, newer: Facts): MessageChanges {
  const phrases = ourPhrases();
  const remaining = [...newer.keys()].flatMap((text) => phrasesIn(text, GO_VERB)).join('\n');
  const changes: MessageChanges = { lost: [], changed: [] };
  for (const [text, level] of [...older].filter(([one, before]) => newer.get(one) !== before)) {
    // A pattern may name a part of a message, or span several messages that wrap each other.
    const uses = phrasesIn(text, GO_VERB).flatMap((part) =>
      phrases.flatMap(({ words, place }) =>
        part.includes(words) ? { words, place } : words.includes(part) ? { words: part, place } : [],
      ),
    );
    const lost = uses.filter(({ words }) => !remaining.includes(words));
    const telling =
      lost.length > 0 ? lost : uses.filter(({ words }) => words.length >= MIN_TELLING_LENGTH || newer.has(text));
    const places = [...new Set(telling.map(({ place }) => place))].join(', ');
    const how = newer.has(text) ? ` (level ${level || 'none'} → ${newer.get(text) || 'none'})` : '';
    if (telling.length > 0) {
      changes[lost.length > 0 ? 'lost' : 'changed'].push(`"${text}"${how}: ${places}`);
    }
  }
  return changes;
}
