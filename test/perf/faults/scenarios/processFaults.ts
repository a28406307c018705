import { setTimeout as delay } from 'node:timers/promises';
import { CALLS_PER_SECOND } from '../clients.ts';
import type { Place } from '../recording.ts';
import { ORDERERS, organizationOf, ORGANIZATIONS, PEERS, peersOf, serviceOf } from '../topology.ts';
import { type Scenario, type ScenarioContext, type Scenarios, SLOW } from './scenario.ts';

const DOWN = /\bdown\b|\bdied|killed|crash|ended without|host.{0,40}fail|fail.{0,40}host/;
const FROZEN = /froze|freez|paus|\bhang|\bhung|stall|d\w+ not (respond|answer)/;
const STARVED = new RegExp(`${SLOW.source}|stall|paus|starv|overload|intermittent`);

interface Target extends Place {
  /** The processes to disturb. By default, the nodes. */
  readonly processes?: readonly string[];
}
type Choice = (context: ScenarioContext) => Target | Promise<Target>;
type Disturbance = (context: ScenarioContext, name: string) => Promise<void>;

const peer: Choice = ({ draw }) => ({ node: draw.oneOf(PEERS) });
const leader: Choice = async ({ network }) => ({ node: await network.leader() });
const twoOrderers: Choice = ({ draw }) => ({ node: draw.shuffled(ORDERERS).slice(1) });

const follower: Choice = async ({ network, draw }) => {
  const leading = await network.leader();
  return { node: draw.oneOf(ORDERERS.filter((name) => name !== leading)) };
};

const chaincode: Choice = ({ draw }) => {
  const organization = draw.oneOf(ORGANIZATIONS);
  return { node: peersOf(organization), processes: [serviceOf(organization)] };
};

const host: Choice = ({ draw }) => {
  const organization = organizationOf(draw.oneOf(PEERS));
  const node = [...peersOf(organization), draw.oneOf(ORDERERS)];
  return { node, processes: [...node, serviceOf(organization)] };
};

const kill: Disturbance = async ({ network: { processes }, note, hold }, name) => {
  note(`SIGKILL ${name}`);
  await processes.kill(name);
  await hold();
  await processes.start(name);
};

const freeze: Disturbance = async (context, name) => {
  context.note(`SIGSTOP ${name}`);
  await pause(context, name, context.hold());
};

/** Pauses a process repeatedly, each time for less than Raft's election timeout. */
const starve: Disturbance = async (context, name) => {
  const [stoppedMs, runningMs] = [context.draw.between(2400, 3800), context.draw.between(80, 200)];
  context.note(`${name} is stopped for ${stoppedMs} ms and runs for ${runningMs} ms, in turn`);
  await context.repeat(async () => {
    await pause(context, name, delay(stoppedMs));
    await delay(runningMs);
  });
};

const crashRepeatedly: Disturbance = ({ network: { processes }, draw, note, repeat }, name) =>
  repeat(async () => {
    note(`SIGKILL ${name}`);
    await processes.kill(name);
    await delay(draw.between(2000, 5000));
    await processes.start(name);
    await delay(draw.between(2000, 6000));
  });

async function pause({ network: { processes } }: ScenarioContext, name: string, until: Promise<void>): Promise<void> {
  await processes.signal(name, 'SIGSTOP');
  await until;
  await processes.signal(name, 'SIGCONT');
}

function apply(disturb: Disturbance, choose: Choice): Scenario['run'] {
  return async (context) => {
    const { processes, ...place } = await choose(context);
    await Promise.all((processes ?? [place.node ?? []].flat()).map((name) => disturb(context, name)));
    return place;
  };
}

export const PROCESS_FAULTS: Scenarios = {
  peer_killed: { kinds: ['node_down'], words: DOWN, run: apply(kill, peer) },
  peer_killed_while_idle: {
    kinds: ['node_down'],
    words: DOWN,
    async run(context) {
      const node = peersOf('Org1').at(-1) as string;
      context.clients.rate = 0;
      await delay(8000);
      await kill(context, node);
      await delay(8000);
      context.clients.rate = CALLS_PER_SECOND;
      return { node };
    },
  },
  leader_killed: { kinds: ['node_down'], words: DOWN, run: apply(kill, leader) },
  follower_killed: { kinds: ['node_down'], words: DOWN, run: apply(kill, follower) },
  host_died: { kinds: ['node_down'], words: DOWN, run: apply(kill, host) },
  quorum_lost: { kinds: ['quorum_lost', 'node_down'], words: /quorum|majority/, run: apply(kill, twoOrderers) },
  chaincode_down: {
    kinds: ['chaincode_unavailable'],
    words: /chaincode.{0,80}(down|unavailable|reach|connect|not run|ended|terminated)|(reach|connect).{0,40}chaincode/,
    run: apply(kill, chaincode),
  },
  peer_frozen: { kinds: ['node_frozen'], words: FROZEN, run: apply(freeze, peer) },
  leader_frozen: { kinds: ['node_frozen'], words: FROZEN, run: apply(freeze, leader) },
  chaincode_frozen: {
    kinds: ['chaincode_unavailable', 'chaincode_slow'],
    words: new RegExp(`chaincode.{0,80}(${FROZEN.source}|time[ds]? ?out|${SLOW.source})`),
    run: apply(freeze, chaincode),
  },
  slow_peer: { kinds: ['node_slow', 'node_frozen'], words: STARVED, run: apply(starve, peer) },
  slow_raft_leader: { kinds: ['node_slow', 'node_frozen'], words: STARVED, run: apply(starve, leader) },
  crash_loop: {
    kinds: ['node_crashing', 'node_down'],
    words: /crash loop|keeps (crash|restart)|(crash|start|ended|exit).{0,60}(\d+ times|repeatedly|again and again)/,
    run: apply(crashRepeatedly, peer),
  },
  flapping_leader: {
    kinds: ['leader_flapping', 'node_frozen'],
    words:
      /flap|unstable|\d+ (elections|leader changes)|(leader|elect).{0,60}(\d+ times|repeatedly|keeps)|keeps .{0,30}leader/,
    async run(context) {
      for (let left = context.draw.between(3, 4); left > 0; left--) {
        const name = await context.network.leader();
        context.note(`the leader ${name} is stopped for longer than the election timeout`);
        await pause(context, name, delay(10_500));
        await delay(context.draw.between(2000, 4000));
      }
      return { node: null, party: 'OrdererMSP', mayName: ORDERERS };
    },
  },
};
