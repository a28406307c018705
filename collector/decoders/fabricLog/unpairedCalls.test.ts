import { array, assert, boolean, constantFrom, property, record, subarray } from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type OpenProposal, Snapshot } from './stateSnapshot.ts';
import { type UnpairedCall, UnpairedCalls } from './unpairedCalls.ts';

const PROPOSALS: readonly OpenProposal[] = Array.from({ length: 8 }, (_, at) => ({
  channel: 'c',
  id: `000${at}`,
  time: at >> 1,
}));

/** A naive implementation of the rule, as the reference. */
function firstGroup(calls: readonly UnpairedCall[]) {
  for (const call of calls) {
    const { method, candidates } = call;
    const within = calls.filter(
      (one) => one.method === method && one.candidates.every((own) => candidates.includes(own)),
    );
    if (within.length >= candidates.length) {
      return { calls: candidates.length === 0 ? [call] : within, candidates };
    }
  }
  return null;
}

const Step = record({
  method: constantFrom('Evaluate', 'Endorse'),
  candidates: subarray([...PROPOSALS], { minLength: 1, maxLength: 4 }),
  submitted: subarray([...PROPOSALS], { maxLength: 1 }),
  restarts: boolean(),
});

describe('calls that wait for their proposals', () => {
  it('finds the same groups as comparing all calls does, also after a restart from a snapshot', () => {
    const open = PROPOSALS.slice(4);
    const saved = Snapshot.pick({ unpaired: true, closed: true });
    assert(
      property(array(Step, { maxLength: 30, size: 'max' }), (steps) => {
        let expected: UnpairedCall[] = [];
        let unpaired = new UnpairedCalls(open, {});
        const ruleOut = (gone: readonly OpenProposal[]) => {
          unpaired.ruleOut(gone.map(({ id }) => `${id}ffff`));
          expected = expected.map((one) => ({
            ...one,
            candidates: one.candidates.filter((own) => !gone.includes(own)),
          }));
        };
        for (const [at, { method, candidates, submitted, restarts }] of steps.entries()) {
          if (restarts) {
            unpaired = new UnpairedCalls(open, saved.parse(JSON.parse(JSON.stringify(unpaired.snapshot(open)))));
          }
          for (const proposal of candidates.filter(({ id }) => !unpaired.mayKnow(id))) {
            unpaired.opened(proposal, open);
          }
          const call = { method, time: `${at}`, error: undefined, candidates };
          expected.push(call);
          unpaired.add(call);
          ruleOut(submitted);
          for (let group = firstGroup(expected); group !== null; group = firstGroup(expected)) {
            const { calls } = group;
            expect(unpaired.takeGroup()).toMatchObject(group);
            expected = expected.filter((one) => !calls.includes(one));
            ruleOut(group.candidates);
          }
          expect(unpaired.takeGroup()).toBeNull();
        }
      }),
    );
  });

  it('saves a proposal once if it is a candidate of several calls', () => {
    const open = PROPOSALS.slice(4);
    const unpaired = new UnpairedCalls(open, {});
    for (const time of ['1', '2']) {
      unpaired.add({ method: 'Evaluate', time, error: undefined, candidates: PROPOSALS });
    }
    expect(JSON.stringify([open, unpaired.snapshot(open)]).match(/"id"/g)).toHaveLength(PROPOSALS.length);
  });

  it('still rules out a candidate after thousands of later proposals', () => {
    const unpaired = new UnpairedCalls([], {
      unpaired: [{ method: 'Evaluate', time: '', candidates: PROPOSALS.slice(0, 2) }],
    });
    for (let at = 0; at < 10_000; at++) {
      unpaired.opened({ channel: 'c', id: `later${at}`, time: 10 }, []);
    }
    unpaired.ruleOut(['0000ffff']);
    expect(unpaired.mayKnow('later0')).toBe(false);
    expect(unpaired.takeGroup()?.candidates).toEqual([PROPOSALS[1]]);
  });
});
