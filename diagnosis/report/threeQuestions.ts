interface Answered {
  readonly topic: string;
  readonly facts: readonly { readonly answer: 'yes' | 'no' | 'unknown' | null }[];
}

/** The answers about the record as people read them. A signer may be unknown although the rules are kept, so that is only a note. */
export function threeQuestions<T extends Answered>(answers: readonly T[]): T[] {
  const of = (topic: string) => answers.filter((one) => one.topic === topic);
  const doubts = of('creators').flatMap(({ facts }) =>
    facts.filter((one) => one.answer !== 'yes' && 'transactions' in one),
  );
  const notes = doubts.map((one) => Object.assign({}, one, { answer: null }));
  return [
    ...of('coverage'),
    ...of('policies').map((one) => Object.assign({}, one, { facts: [...one.facts, ...notes] })),
    ...of('ledgers'),
  ];
}
