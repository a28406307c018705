import { defineTexts } from '#trace/texts/templates.ts';
import { given } from '../http/given.ts';
import { jsonOperation } from '../http/operation.ts';
import { ApiProblem } from '../http/problems.ts';
import { TraceParams } from '../traces/schemas.ts';
import { resolveKey } from '../traces/traceKeys.ts';
import { PROVENANCE_EXAMPLE } from './examples.ts';
import { type KeyContext, readerOf, VALUES } from './routes.ts';
import { ProvenanceQuery, ProvenanceStep } from './schemas.ts';
import { writtenValues } from './writtenValues.ts';

const TEXTS = defineTexts('keyRoutes', {
  noKeys: [
    'The keys of this transaction are unknown, because it is not in a collected block.',
    '该交易不在已收集的区块中，因此不知道它的键。',
  ],
});

export const getProvenance = jsonOperation({
  id: 'getProvenance',
  shows: 'recordsAndContents',
  path: '/api/v1/traces/{txId}/provenance',
  tag: 'traces',
  summary: 'The writers of the values that a transaction read, or the readers of its writes',
  description: `Follows one step, for at most 100 keys with 20 readers each. \`limits\` says why links may be missing. ${VALUES}`,
  params: TraceParams,
  query: ProvenanceQuery,
  answer: { name: 'Provenance', schema: ProvenanceStep, description: 'One step', example: PROVENANCE_EXAMPLE },
  problems: ['trace_not_found', 'ambiguous_trace'],
  exampleParams: { txId: 'be8ab01d' },
  exampleQuery: 'direction=sources',
  async handle({ params, query: { channel, direction } }, context: KeyContext) {
    const key = await resolveKey(context.store, params.txId, given({ channel }));
    const step = await context.store.provenance(key, direction);
    if (step === null) {
      throw new ApiProblem('trace_not_found', { detail: TEXTS.noKeys() });
    }
    const writers = step.links.map((link) => (direction === 'sources' ? link.transactions[0] : step.transaction));
    const known = writers.filter((writer) => writer !== undefined);
    const written = await writtenValues(readerOf(context), step.channel, known);
    const links = step.links.map((link, n) => ({
      ...link,
      ...given({ value: writers[n] && written(writers[n], link) }),
    }));
    return { body: { ...step, links } };
  },
});
