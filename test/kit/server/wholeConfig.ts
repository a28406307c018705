import { readFileSync } from 'node:fs';
import { BlockSource } from '#collector/blocks/blockSource.ts';
import { encodedBytes } from '#collector/blocks/encodedField.ts';
import { decodeToJson } from '#fabric/channel/json/protolator.ts';
import { vectorPath } from '../setup/vectorPath.ts';

/** The fields of the record of a real configuration with Org1 and Org2. Preflight needs the whole configuration, which is in `encoded`. */
export const WHOLE_CONFIG = new BlockSource()
  .decode(readFileSync(vectorPath('fabric-v2.5.9', 'blocks/mychannel_0.pb')))
  .find(({ record }) => record.ftl.point === 'channel.config')!.record.ftl;

/** The body of a request to test an update after which no client may write, so that the response names the recent callers. */
export function lockingOutClients(channel: string) {
  const config = JSON.stringify(decodeToJson('common.Config', encodedBytes(WHOLE_CONFIG.encoded)));
  return { channel, file: Buffer.from(config.replaceAll('"CLIENT"', '"ADMIN"')).toString('base64') };
}
