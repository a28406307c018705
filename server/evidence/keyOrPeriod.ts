import type { Subject } from '#evidence/format.ts';
import type { TraceReader } from '#trace/reader.ts';
import { given } from '../http/given.ts';
import { resolveKeyName } from '../keys/keyNames.ts';

type Asked = Partial<
  Record<'channel' | 'chaincode' | 'collection' | 'key' | 'organization' | 'from' | 'to', string | undefined>
>;

/**
 * The subject of an evidence file that is about neither one transaction nor a statement.
 * @throws ApiProblem `key_not_found`, `invalid_request`
 */
export async function keyOrPeriod(store: TraceReader, asked: Asked): Promise<Subject> {
  const { channel, chaincode, collection, key, organization, from, to } = asked;
  if (chaincode !== undefined && key !== undefined) {
    return { kind: 'key', ...(await resolveKeyName(store, { channel, chaincode, collection, key })) };
  }
  const period = given({ from, to, channel });
  return organization === undefined
    ? { kind: 'period', ...period }
    : { kind: 'organization', msp: organization, ...period };
}
