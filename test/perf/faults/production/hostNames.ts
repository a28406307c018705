import { hash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { common } from '@hyperledger/fabric-protos';
import { decodeToJson, encodeFromJson } from '#fabric/channel/json/protolator.ts';
import type { StartContext } from '#localnet/startNodes.ts';
import { nodesOf } from '../topology.ts';

/** Replaces the loopback address with host names in the settings and genesis blocks of a new network. */
export function useHostNames({ folder, layout }: StartContext): void {
  const nodes = nodesOf(layout);
  const hostOf = (port: string): string => nodes.find((one) => one.port === Number(port))?.host ?? 'localhost';
  const named = (text: string): string =>
    text.replaceAll(/127\.0\.0\.1(?=(?::|"[^{}]*?"port":)(\d+))/g, (_, port: string) => hostOf(port));
  for (const node of nodes) {
    const file = join(folder.node(node.host).folder, 'adminPort' in node ? 'orderer.yaml' : 'core.yaml');
    writeFileSync(file, named(readFileSync(file, 'utf8').replaceAll(/(?<=listenAddress: )127\.0\.0\.1/gi, '0.0.0.0')));
  }
  for (const file of layout.channels.map(({ name }) => folder.genesisBlock(name))) {
    const json = named(JSON.stringify(decodeToJson('common.Block', readFileSync(file))));
    const block = common.Block.deserializeBinary(encodeFromJson('common.Block', json));
    block.getHeader()!.setDataHash(hash('sha256', Buffer.concat(block.getData()!.getDataList_asU8()), 'buffer'));
    writeFileSync(file, block.serializeBinary());
  }
}
