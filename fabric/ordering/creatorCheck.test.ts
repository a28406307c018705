import { common } from '@hyperledger/fabric-protos';
import { expect, test } from 'vitest';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { CreatorCheck } from './creatorCheck.ts';

/** What is known of a message, its creator and the channel; `signed` is null for a creator of no known MSP. */
interface Given {
  readonly maintenance?: boolean;
  readonly capability?: boolean;
  readonly checkExpiration?: boolean;
  readonly now?: number;
  readonly signed?: boolean | null;
  readonly allowed?: boolean;
  readonly creator?: object | null;
  readonly policies?: readonly string[];
}

const CREATOR = { certificate: { x509: { validToDate: new Date(1000) } } };

function check(given: Given, envelope?: EnvelopeView): Promise<string> {
  const { maintenance = false, capability = true, checkExpiration = true, now = 999 } = given;
  const {
    signed = true,
    allowed = true,
    creator = CREATOR,
    policies = ['/Channel/Writers', '/Channel/Orderer/Writers'],
  } = given;
  const bundle = {
    orderer: { maintenance, capabilities: { expirationCheck: capability } },
    policies: {
      policy: (path: string) =>
        policies.includes(path)
          ? {
              evaluateIdentities: ({ length }: readonly unknown[]) => ({
                refusal: length === 1 && allowed ? null : path,
              }),
            }
          : null,
    },
    mspManager: {
      identityOf: () => {
        if (signed === null) {
          throw new MspError('unknown_msp', 'Org9MSP', 'not defined on the channel');
        }
        return { verify: async () => signed };
      },
    },
  } as unknown as ChannelBundle;
  const message = envelope ?? ({ signatureHeader: {}, creator } as unknown as EnvelopeView);
  return new CreatorCheck(bundle, { checkExpiration }).check(message, now).then(
    () => 'passes',
    (error: { code: string; message: string }) => `${error.code}: ${error.message}`,
  );
}

const refused = (path: string) => `permission_denied: ${path}: permission denied`;
const EXPIRED = 'expired: broadcast client identity expired';

test.each<[given: Given, result: string]>([
  [{}, 'passes'],
  [{ now: 1000 }, EXPIRED],
  [{ now: 1000, checkExpiration: false }, 'passes'],
  [{ now: 1000, capability: false }, 'passes'],
  [{ now: 1000, creator: {} }, 'passes'],
  [{ now: 1000, signed: null }, EXPIRED],
  [{ signed: null }, refused('/Channel/Writers')],
  [{ signed: false }, refused('/Channel/Writers')],
  [{ allowed: false }, refused('/Channel/Writers')],
  [{ creator: null }, refused('/Channel/Writers')],
  [{ maintenance: true, allowed: false }, refused('/Channel/Orderer/Writers')],
  [{ policies: [] }, 'malformed: could not find policy /Channel/Writers'],
  [{ policies: ['/Channel/Writers'], maintenance: true }, 'malformed: could not find policy /Channel/Orderer/Writers'],
])('checks the creator of a message, given %j: %s', async (given, result) => {
  expect(await check(given)).toBe(result);
});

test('a message whose header cannot be read is malformed', async () => {
  const message = new common.Envelope();
  message.setPayload(Buffer.from('ffff', 'hex'));
  expect(await check({}, EnvelopeView.fromBytes(message.serializeBinary()))).toMatch(
    /^malformed: could not convert message to signedData: /u,
  );
});
