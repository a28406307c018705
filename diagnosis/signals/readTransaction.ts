import { memoised } from '#base/memoised.ts';
import { SLOW_STAGE_US } from '#trace/figures.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { NodeNames } from './nodeNames.ts';
import { type ReadMessage, readMessage } from './readMessage.ts';
import { DELAYED_US, type Step, type TransactionDetails, type TroubledTransaction } from './troubledTransaction.ts';

export interface TransactionError extends ReadMessage, Pick<Step, 'at' | 'refused' | 'record'> {
  /** The node that recorded it. */
  readonly by: string | null;
  /** The node that was called. */
  readonly called: string | null;
  readonly isOfOrdering: boolean;
}

type ReadDetails = Readonly<ReturnType<typeof readDetails>>;

/** A troubled transaction with the IDs of its nodes. */
export interface ReadTransaction extends ReadDetails, Omit<TroubledTransaction, 'details'> {
  /** The time of the transaction's last record. */
  readonly endedAt: number;
}

const NO_DETAILS: TransactionDetails = { steps: [], conflictKeys: [], mismatches: [] };

const isOfOrdering = ({ point }: Step): boolean => point === 'gateway.submit' || point.startsWith('broadcast.');

export const hasFailed = ({ summary }: ReadTransaction) => summary.state !== 'valid' && summary.state !== 'query';

/** An observation cites this many calls. */
const CITED_CALLS = 10;

/** The records of the outcomes of the first calls whose own records were read. */
export const recordsOfCalls = (calls: readonly ReadTransaction[]): string[] =>
  calls.flatMap(({ isSampled, outcome }) => (isSampled && outcome ? outcome.record : [])).slice(0, CITED_CALLS);

/** The nodes at which a call failed. A gateway that passes on the error of another node is not one of them. */
export function failingNodes({ errors }: Pick<ReadTransaction, 'errors'>): string[] {
  const called = errors.flatMap((error) => error.called ?? []);
  return called.length > 0 ? called : errors.flatMap(({ by }) => by ?? []);
}

/** Whether the transaction succeeded late, partly because of a slow endorsement. */
export const waitedForEndorsers = ({ state, durationUs, stages }: TraceSummary): boolean =>
  (state === 'valid' || state === 'query') &&
  (durationUs ?? 0) >= DELAYED_US &&
  (stages.endorse ?? 0) > SLOW_STAGE_US.endorse;

export function readTransactions(transactions: readonly TroubledTransaction[], names: NodeNames): ReadTransaction[] {
  const read = memoised((details: TransactionDetails) => readDetails(details, names));
  return transactions.map(({ at, summary, details, isSampled }) => {
    const known = read(details ?? NO_DETAILS);
    return { at, endedAt: summary.endedAt === null ? at : Date.parse(summary.endedAt), isSampled, summary, ...known };
  });
}

function readDetails({ steps, ...rest }: TransactionDetails, names: NodeNames) {
  const byOf = ({ by }: Step) => (by === null ? null : names.of(by));
  const calledOf = (step: Step) =>
    step.called === null ? null : names.of({ kind: isOfOrdering(step) ? 'orderer' : 'peer', ...step.called });
  const ordering = steps.filter(isOfOrdering);
  const [sent] = ordering;
  const accepted = ordering.find(({ stage }) => stage === 'response');
  const lastBefore = steps[steps.findIndex(isOfOrdering) - 1];
  const atGateway = steps.find(({ point }) => point.startsWith('gateway.'));
  const errorOf = (step: Step): TransactionError => {
    const { at, refused, record, point, status } = step;
    const read = readMessage(step.error!);
    // An orderer that responds was reached, even if its response is about a broken connection to the leader.
    const failure = point === 'gateway.submit' && status !== undefined ? null : read.failure;
    const [by, called] = [byOf(step), calledOf(step)];
    return { ...read, failure, at, refused, record, by, called, isOfOrdering: isOfOrdering(step) };
  };
  const errors: readonly TransactionError[] = steps.filter(({ error }) => error !== null).map(errorOf);
  const orderers = ordering.flatMap((step) => (step.point === 'gateway.submit' ? calledOf(step) : byOf(step)) ?? []);
  return {
    errors,
    /** The peer whose commit the client waited for. */
    gateway: atGateway === undefined ? null : byOf(atGateway),
    /** The orderers that the transaction was sent to. */
    orderers: [...new Set(orderers)],
    /** When the transaction was first sent to an orderer, and how long the orderer took to accept it, if known. */
    submission: sent === undefined ? null : { at: sent.at, ms: accepted === undefined ? null : accepted.at - sent.at },
    /** The time without any record before the transaction was submitted. */
    pauseMs: lastBefore === undefined ? 0 : sent!.at - lastBefore.at,
    /** Its gateway recorded the responses of the other endorsers. Go's logs have only their errors. */
    hasResponses: steps.some(({ point, error }) => point === 'endorse.result' && error === null),
    /** A lower bound for the duration of the Endorse call, if Go's access log shows a wait in it. Otherwise 0. */
    endorseCallMs: (steps.find(({ stage }) => stage === 'gateway_call')?.durationUs ?? 0) / 1000,
    /** How long the chaincode ran on each endorser, with its reads of the state. */
    simulations: steps.flatMap(({ point, by, at, durationUs, record }) =>
      point === 'chaincode.invoke' && by !== null && durationUs !== undefined
        ? { node: names.of(by), at, ms: durationUs / 1000, record }
        : [],
    ),
    /** Milliseconds from the transaction's start until it was first sent to an orderer; null if no record shows that. */
    submittedAfter: sent === undefined ? null : sent.at - steps[0]!.at,
    ...rest,
  };
}

/** Whether an orderer rejected the transaction for a reason that does not depend on the state of the ordering service. */
export const isInvalidRequest = ({ errors }: Pick<ReadTransaction, 'errors'>): boolean =>
  errors.some((error) => error.isOfOrdering && error.says.has('invalid_request'));
