import { writeToken } from '#trace/search/tokens.ts';
import { type Comparison, type Conditions, Question } from '../questions/question.ts';
import type { BrokenHabit, Operand } from './answers.ts';
import { EVENT_PARTS } from './recordKeys.ts';

type Habit = Pick<BrokenHabit, 'subject' | 'usual'>;

/** The tables rename a field that has the name of one of their own columns. */
const RESERVED = /^(?:key|tx|before|difference|version|element|list)(?:\.|$)/;
/** The tables take all of these for an empty value. */
const EMPTY_WORDS = new Set(['', 'null', '[]', '{}']);

function columnOf({ of, field }: Operand): string | null {
  const isOwn = (of === 'after' || of === 'before') && !RESERVED.test(field);
  return isOwn ? `${of === 'before' ? 'before.' : ''}${field}` : null;
}

/** The conditions that an exception meets. Null if the tables cannot say it. */
function conditionsOf(
  { subject: { type, operands = [], compares }, usual }: Habit,
  unusual: readonly string[],
): Conditions | null {
  const [column = null, other = null] = operands.map(columnOf);
  if (type === 'effect' && !unusual.includes('recreated')) {
    const any = [...new Set(unusual)].map((value): Comparison => ({ column: 'version.change', is: 'equals', value }));
    return [{ any }];
  }
  if (type === 'status' && column !== null && !unusual.some((word) => EMPTY_WORDS.has(word))) {
    const differs = (value: string): Comparison => ({ column, is: 'differs', value });
    return [{ column, is: 'filled' }, ...usual.filter((word) => !EMPTY_WORDS.has(word)).map(differs)];
  }
  // The tables compare dates by other rules, so they could select a conforming write.
  if (type !== 'pair' || compares === 'date' || column === null || other === null) {
    return null;
  }
  const is = usual.includes('<') ? 'above' : usual.includes('>') ? 'below' : usual.includes('=') ? 'differs' : 'equals';
  const { of, field } = operands[0]!;
  return [
    { column, is: 'filled' },
    { column: other, is: 'filled' },
    ...(of === 'before' ? [{ column, is: 'differs', other: field } as const] : []),
    { column, is, other },
  ];
}

function questionOf(channel: string, habit: Habit, unusual: readonly string[]): Question | null {
  const { type, call, records, operands } = habit.subject;
  // The tables divide and name records with simple keys by their values, so only a scan would tell which table has this group.
  if (!records?.kind || records.parts === 0) {
    return null;
  }
  const isEvent = records.parts === EVENT_PARTS;
  const table = { channel, chaincode: records.chaincode, name: records.kind };
  if (type === 'unique') {
    const column = columnOf(operands![0]!);
    return column === null
      ? null
      : {
          from: { ...table, of: isEvent ? 'events' : 'versions' },
          where: [{ column, is: 'filled' }],
          groupBy: [{ column }],
          // A record that has since been changed or deleted has used the value too.
          totals: [isEvent ? { as: 'uses', total: 'count' } : { as: 'uses', total: 'distinct', column: 'key' }],
          having: [{ column: 'uses', is: 'above', value: 1 }],
        };
  }
  const conditions = conditionsOf(habit, unusual);
  const called: Conditions = call ? [{ column: 'tx.function', is: 'equals', value: call.function }] : [];
  return conditions && { from: { ...table, of: isEvent ? 'events' : 'versions' }, where: [...called, ...conditions] };
}

const token = (key: string, value: string, isNegated = false) =>
  writeToken({ key, value, ...(isNegated && { isNegated }), ...(!/^[\w.-]+$/.test(value) && { isQuoted: true }) });

/** The search or the question about tables that finds the exceptions to a habit, if there is one. */
export function ruleOf(
  channel: string,
  habit: Habit,
  unusual: readonly string[],
): Pick<BrokenHabit, 'search' | 'question'> {
  const { type, call } = habit.subject;
  if (type !== 'caller') {
    // Clients choose the names, which may be too long for a question.
    const { data } = Question.safeParse(questionOf(channel, habit, unusual));
    return data ? { question: data } : {};
  }

  const tokens = [
    token('channel', channel),
    token('chaincode', call!.chaincode),
    token('function', call!.function),
    token('state', 'valid'),
    ...habit.usual.map((organization) => token('org', organization, true)),
  ];
  return call!.function === '' ? {} : { search: tokens.join(' ') };
}
