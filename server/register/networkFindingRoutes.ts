import { z } from 'zod';
import { NETWORK_FINDING_CODES, NETWORK_FINDINGS } from '#diagnosis/configuration/kinds.ts';
import type { NetworkFinding } from '#diagnosis/configuration/networkFinding.ts';
import { messageOf } from '#trace/texts/render.ts';
import { Text } from '#trace/texts/text.ts';
import { SEVERITIES, Translations } from '#trace/trace.ts';
import type { Frozen } from '#base/frozen.ts';
import type { JournalContext } from '../journal/journal.ts';
import { networkFindings } from './networkFindings.ts';
import { jsonOperation } from '../http/operation.ts';

export const NetworkFindingList = z.object({
  items: z.array(
    z.object({
      id: z.string().describe('Stays the same as long as the finding is about the same thing'),
      code: z.enum(NETWORK_FINDING_CODES),
      severity: z.enum(SEVERITIES),
      title: z.string(),
      message: z.string(),
      translations: Translations.optional().describe('The message in other languages'),
      text: Text.optional(),
      explanation: z.string().describe('What the code means, and what to do'),
      subject: z.string().describe('What it is about, such as the ID of a node or client, or an address'),
      channel: z.string().optional().describe('Present if the finding is about one channel'),
      chaincode: z.string().optional().describe('Present if the finding is about one chaincode of that channel'),
      identities: z.array(z.string()).describe('IDs of the nodes and clients concerned'),
      organizations: z.array(z.string()).describe('MSP IDs of the organisations concerned'),
      firstSeenAt: z.string().nullable(),
      lastSeenAt: z.string().nullable(),
      search: z
        .record(z.string(), z.string())
        .nullable()
        .describe('Parameters of `/traces` that select the transactions concerned; null if there are none'),
    }),
  ),
});
type Item = z.infer<typeof NetworkFindingList>['items'][number];

const EXAMPLE: Frozen<Item> = {
  id: 'certificate_changed-0b7d2c9e51f3a864',
  code: 'certificate_changed',
  severity: 'warning',
  title: NETWORK_FINDINGS.certificate_changed.title[0],
  message:
    'Since 2026-11-21, blocks contain a new certificate of peer0.org1.example.com. The issuer is different: ca2.org1.example.com instead of ca.org1.example.com. The previous one is valid until 2027-01-01, unless it was revoked.',
  translations: {
    'zh-CN':
      '自 2026-11-21 起，区块中包含 peer0.org1.example.com 的新证书。颁发者不同：由 ca.org1.example.com 变为 ca2.org1.example.com。除非已被吊销，否则前一个证书在 2027-01-01 之前有效。',
  },
  explanation: 'A block contains a different certificate for the same name than earlier blocks.',
  subject: 'Org1MSP/peer0.org1.example.com',
  identities: ['Org1MSP/peer0.org1.example.com'],
  organizations: ['Org1MSP'],
  firstSeenAt: '2026-11-21T00:20:42.885112Z',
  lastSeenAt: '2026-11-21T00:20:42.885112Z',
  search: { participant: 'Org1MSP/peer0.org1.example.com', from: '2026-11-21T00:20:42.885112Z' },
};

export const listNetworkFindings = jsonOperation({
  id: 'listNetworkFindings',
  shows: 'records',
  path: '/api/v1/network-findings',
  tag: 'network',
  summary: 'Findings about the network itself, such as changed certificates, most severe first',
  description:
    'These findings are not about one transaction. Certificates, configurations and approvals come from blocks, and addresses from the logs of the nodes. Activity of unregistered participants is also a finding (`/register`).',
  answer: {
    name: 'NetworkFindingList',
    schema: NetworkFindingList,
    description: 'The findings',
    example: { items: [EXAMPLE] },
  },
  async handle(_input, context: JournalContext) {
    return { body: { items: await listedNetworkFindings(context) } };
  },
});

export async function listedNetworkFindings({ store, journal }: JournalContext): Promise<Frozen<Item>[]> {
  return (await networkFindings(store, journal)).map(describe).toSorted(byGravity);
}

function describe(finding: NetworkFinding): Frozen<Item> {
  const { title, explanation } = NETWORK_FINDINGS[finding.code];
  return { ...finding, ...messageOf(finding.text), title: title[0], explanation: explanation[0] };
}

const byGravity = (a: Frozen<Item>, b: Frozen<Item>) =>
  SEVERITIES.indexOf(b.severity) - SEVERITIES.indexOf(a.severity) ||
  (b.lastSeenAt ?? '').localeCompare(a.lastSeenAt ?? '') ||
  a.id.localeCompare(b.id);
