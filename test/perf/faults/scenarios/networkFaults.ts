import { execFile } from 'node:child_process';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { Link } from '../link.ts';
import { ORDERERS } from '../topology.ts';
import { type Scenario, type ScenarioContext, type Scenarios, slow } from './scenario.ts';

const UNREACHABLE = /cut off|\blink\b|packet|firewall|unreachable|(cannot|could not) (be )?(reach|connect)/;
const SLOW_LINK = slow(String.raw`\blink\b|network|connection|deliver|receiv|arriv`);

function onLink(disturb: (link: Link, context: ScenarioContext) => Promise<void>): Scenario['run'] {
  return async (context) => {
    const [node, link] = context.draw.oneOf([...context.network.ordererLinks]);
    context.note(`the link between ${node} and the orderers is disturbed`);
    await disturb(link, context);
    link.heal();
    return { node, mayName: ORDERERS };
  };
}

/** Drops a share of the packets to a node's port. The connections that the node opens itself still work. */
function dropIncoming(share: number, choose: (context: ScenarioContext) => Promise<string> | string): Scenario['run'] {
  return async (context) => {
    const node = await choose(context);
    const nodes = context.network.context.layout.organizations.flatMap((one) => [...one.peers, ...one.orderers]);
    const port = nodes.find(({ host }) => host === node)?.port;
    const rule = `INPUT -i lo -p tcp --dport ${port} -m statistic --mode random --probability ${share} -j DROP`;
    const iptables = (action: string) => promisify(execFile)('iptables', [action, ...rule.split(' ')]);
    context.note(`${100 * share} % of the packets to the port of ${node} are dropped`);
    await iptables('-A');
    await context.hold();
    await iptables('-D');
    return { node };
  };
}

export const NETWORK_FAULTS: Scenarios = {
  one_way_link: {
    kinds: ['node_cut_off', 'link_slow'],
    words: UNREACHABLE,
    run: onLink((link, { hold }) => (link.silence = hold())),
  },
  narrow_link: {
    kinds: ['link_slow'],
    words: SLOW_LINK,
    run: onLink((link, { hold }) => {
      link.bytesPerSecond = 3000;
      return hold();
    }),
  },
  flapping_link: {
    kinds: ['node_cut_off'],
    words: UNREACHABLE,
    run: onLink((link, { repeat }) =>
      repeat(async () => {
        link.cut();
        await delay(5000);
        link.heal();
        await delay(5000);
      }),
    ),
  },
  packet_loss: {
    kinds: ['link_slow', 'node_cut_off'],
    words: SLOW_LINK,
    program: 'iptables',
    run: dropIncoming(0.55, () => 'peer0.org3.example.com'),
  },
  leader_behind_firewall: {
    kinds: ['node_cut_off'],
    words: UNREACHABLE,
    program: 'iptables',
    run: dropIncoming(1, ({ network }) => network.leader()),
  },
};
