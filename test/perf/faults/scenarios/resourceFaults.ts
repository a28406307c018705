import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { promisify } from 'node:util';
import { orderer } from '@hyperledger/fabric-protos';
import { valueChange } from '#localnet/growth/ordererConfig.ts';
import { updateOrdering } from '#localnet/growth/updateOrdering.ts';
import { delayFsync } from '../delayFsync.ts';
import type { Link } from '../link.ts';
import type { Place } from '../recording.ts';
import { BATCH_TIMEOUT, CHANNEL, ORDERERS, PEERS } from '../topology.ts';
import { type Scenario, type ScenarioContext, type Scenarios, slow } from './scenario.ts';

type LinkChoice = (context: ScenarioContext) => readonly [Link, Place];

const toOrderers: LinkChoice = ({ network, draw }) => {
  const [node, link] = draw.oneOf([...network.ordererLinks]);
  return [link, { node, mayName: ORDERERS }];
};
const toCouchDb: LinkChoice = ({ network }) => [network.couchDbLink, { node: network.options.couchDbPeer }];

function disturbLink(choose: LinkChoice, delayMs: readonly [min: number, max: number] | 'cut'): Scenario['run'] {
  return async (context) => {
    const [link, place] = choose(context);
    if (delayMs === 'cut') {
      link.cut();
      context.note('the link closes each connection');
    } else {
      link.delayMs = context.draw.between(...delayMs);
      context.note(`${link.delayMs} ms of delay each way`);
    }
    await context.hold();
    link.heal();
    // Start the peer again, because Go's peer panics if it cannot commit to its state database.
    await context.network.processes.start(place.node as string);
    return place;
  };
}

async function setBatchTimeout({ network, note }: ScenarioContext, timeout: string): Promise<void> {
  note(`a configuration update sets BatchTimeout to ${timeout}`);
  const change = valueChange(['Orderer'], 'BatchTimeout', (bytes) => {
    const value = orderer.BatchTimeout.deserializeBinary(bytes);
    if (value.getTimeout() === timeout) {
      return null;
    }
    value.setTimeout(timeout);
    return value.serializeBinary();
  });
  await updateOrdering(CHANNEL, change, network.context);
}

export const RESOURCE_FAULTS: Scenarios = {
  slow_link: {
    kinds: ['link_slow'],
    words: slow(String.raw`\blink\b|network|connection|deliver|receiv|arriv`),
    run: disturbLink(toOrderers, [1500, 4000]),
  },
  link_cut: {
    kinds: ['node_cut_off'],
    words: /cut off|\blink\b|(cannot|could not) (reach|connect)/,
    run: disturbLink(toOrderers, 'cut'),
  },
  slow_state_database: {
    kinds: ['state_database_slow', 'node_slow'],
    words: slow('state database|CouchDB'),
    program: 'couchdb',
    run: disturbLink(toCouchDb, [400, 1200]),
  },
  state_database_down: {
    kinds: ['state_database_unavailable'],
    words: /state database|CouchDB/,
    program: 'couchdb',
    run: disturbLink(toCouchDb, 'cut'),
  },
  slow_disk: {
    kinds: ['node_slow'],
    words: slow('disk|storage|block store|fsync'),
    program: 'strace',
    async run({ network, draw, note, hold }) {
      const [node, delayMs] = [draw.oneOf(PEERS), draw.between(600, 1500)];
      note(`each fsync of ${node} takes ${delayMs} ms`);
      const end = delayFsync((await network.processes.pid(node))!, delayMs, note);
      await hold();
      await end();
      return { node };
    },
  },
  too_many_open_files: {
    kinds: ['limit_reached', 'repeated_error'],
    words: /open files|descriptor|ulimit|nofile|EMFILE/,
    program: 'prlimit',
    async run({ network, clients, draw, note, hold }) {
      const node = draw.oneOf(PEERS);
      const pid = await network.processes.pid(node);
      const prlimit = (...args: string[]) => promisify(execFile)('prlimit', [`--pid=${pid}`, ...args]);
      const { stdout: usual } = await prlimit('--nofile', '--output=SOFT', '--noheadings');
      const limit = readdirSync(`/proc/${pid}/fd`).length + draw.between(1, 4);
      note(`limit of ${limit} open files; its clients open a connection for each call and close none`);
      await prlimit(`--nofile=${limit}:`);
      await clients.withBehaviour([node], { leaksConnections: true }, hold);
      await ((await network.processes.pid(node)) === null
        ? network.processes.start(node)
        : prlimit(`--nofile=${usual.trim()}:`));
      void clients.closeLeaked();
      return { node };
    },
  },
  batch_timeout_raised: {
    kinds: ['misconfiguration'],
    words: /batch ?timeout/,
    async run(context) {
      await setBatchTimeout(context, `${context.draw.between(8, 20)}s`);
      await context.hold();
      await setBatchTimeout(context, BATCH_TIMEOUT);
      return { node: null, party: 'OrdererMSP', mayName: ORDERERS };
    },
  },
};
