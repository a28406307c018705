import { generateKeyPairSync, sign } from 'node:crypto';
import { expect, it } from 'vitest';
import { codesOf, EITHER, ownChannel, put, transaction } from '#test/unit/commitNetwork.ts';
import type { BlockPipelineOptions } from '#node/commit/blockPipeline.ts';
import type { ValidationContext, ValidationPlugin } from './validationPlugins.ts';

const KEYS = ['a', 'b', 'c', 'd'];
const keyOf = ({ view }: ValidationContext): string => view?.writes[0]?.key ?? '';
const transactions = () => KEYS.map((key) => transaction([put(key)]));
const channelWith = (own: ValidationPlugin, options: BlockPipelineOptions = {}) =>
  ownChannel({ ...options, validationPlugins: { own } }, [{ name: 'basic', policy: EITHER, plugin: 'own' }]);

/** A plugin whose calls all wait until the last has started, and then finish in reverse order. */
function reversed(decide: (key: string) => string | null) {
  const started: string[] = [];
  const ended: string[] = [];
  const turns = KEYS.map(() => Promise.withResolvers<void>());
  const validate = async (context: ValidationContext) => {
    const index = started.push(keyOf(context)) - 1;
    if (index < KEYS.length - 1) {
      await turns[index]?.promise;
    }
    ended.push(keyOf(context));
    setImmediate(() => turns[index - 1]?.resolve());
    return decide(keyOf(context));
  };
  return { started, ended, validate };
}

it('starts the plugin calls of a block in order, overlaps them, and gives each transaction its own answer', async () => {
  const plugin = reversed((key) => (key === 'c' ? null : `not ${key}`));
  await using channel = await channelWith(plugin);
  const block = await channel.block(...transactions());
  expect([plugin.started, plugin.ended]).toEqual([KEYS, KEYS.toReversed()]);
  expect(block.transactions.map(({ reason }) => reason)).toEqual(['not a', 'not b', null, 'not d']);
});

it('reports the first failed plugin call in block order, after all calls have ended', async () => {
  const plugin = reversed((key) => {
    if (key === 'a') {
      return null;
    }
    throw new Error(`broken at ${key}`);
  });
  await using channel = await channelWith(plugin);
  await expect(channel.block(...transactions())).rejects.toThrow(/broken at b$/);
  expect(plugin.ended).toHaveLength(KEYS.length);
  expect(channel.ledger.tip.height).toBe(2);
});

it.each([
  [{ parallel: false }, 1],
  [{ inFlight: 3 }, 3],
])('limits the pending plugin calls with %j to %i', async (options, expected) => {
  let [pending, most] = [0, 0];
  const validate = async () => {
    most = Math.max(most, ++pending);
    await new Promise((resolve) => setImmediate(resolve));
    pending--;
    return null;
  };
  await using channel = await channelWith({ validate }, options);
  await channel.block(...transactions());
  expect(most).toBe(expected);
});

it("gives plugins the node's signature verifier", async () => {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  const signature = sign(null, Buffer.from('b'), privateKey);
  await using channel = await channelWith({
    validate: async (context) =>
      (await context.verifySignature(publicKey, Buffer.from(keyOf(context)), signature)) ? null : 'not signed',
  });
  expect(codesOf(await channel.block(...transactions())).map((code) => code === 'VALID')).toEqual([
    false,
    true,
    false,
    false,
  ]);
});
