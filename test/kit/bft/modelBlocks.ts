/** Models requests, blocks and signatures as short texts. As in Fabric, a header covers the data, but not the metadata. */
import { hash } from 'node:crypto';
import type { Decision, Proposal, Signature, SignedViewData } from '#node/orderer/consensus/bft/core/messages.ts';
import type { BftConfig, Request, SignedContent } from '#node/orderer/consensus/bft/core/nodeTypes.ts';
import { decodeViewMetadata } from '#node/orderer/consensus/bft/core/wire.ts';

export const NO_BYTES = new Uint8Array(0);
/** A request that no client has signed. */
export const FORGED_REQUEST = 'forged';

export const GENESIS: Decision = {
  proposal: { header: Buffer.from('0'), payload: Buffer.from('genesis'), metadata: NO_BYTES, verificationSequence: 0 },
  signatures: [],
};

export const textOf = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');
const bytesOf = (text: string): Uint8Array => Buffer.from(text, 'latin1');
const shortHash = (text: string): string => hash('sha256', text).slice(0, 12);

/** Valid only under the configuration with this sequence. */
export const configRequestId = (sequence: number, nodes: readonly number[]): string =>
  `config ${sequence} ${nodes.join(' ')}`;

const isConfig = (id: string): boolean => id.startsWith('config ');

export function isValidRequest(id: string, { verificationSequence }: BftConfig): boolean {
  return isConfig(id) ? id.startsWith(`config ${verificationSequence} `) : id !== FORGED_REQUEST;
}

export function requestOf(id: string, { verificationSequence }: BftConfig): Request {
  return { id, bytes: bytesOf(id), isolated: isConfig(id), verificationSequence };
}

export const requestIdsOf = ({ payload }: Proposal): string[] => textOf(payload).split(',');

export const numberOf = ({ header }: Proposal): number => Number.parseInt(textOf(header), 10);

export function configAfter(proposal: Proposal, config: BftConfig): BftConfig {
  const text = textOf(proposal.payload);
  return isConfig(text)
    ? { ...config, nodes: text.split(' ').slice(2).map(Number), verificationSequence: config.verificationSequence + 1 }
    : config;
}

const linkTo = (previous: Proposal): string => `${numberOf(previous) + 1} ${shortHash(textOf(previous.header))}`;

function proposalAt(link: string, ids: readonly string[], metadata: Uint8Array, sequence: number): Proposal {
  const data = ids.join(',');
  const header = bytesOf(`${link}/${shortHash(data)}`);
  return { header, payload: bytesOf(data), metadata, verificationSequence: sequence };
}

export function assemble(
  previous: Proposal,
  ids: readonly string[],
  metadata: Uint8Array,
  config: BftConfig,
): Proposal {
  return proposalAt(linkTo(previous), ids, metadata, config.verificationSequence);
}

/** Another block for the same place in the chain. */
export function withRequests({ header, metadata, verificationSequence }: Proposal, ids: readonly string[]): Proposal {
  return proposalAt(textOf(header).split('/')[0] as string, ids, metadata, verificationSequence);
}

/** Returns the reason why the proposal is not a valid block after `previous`, or null. */
export function refusalOf(proposal: Proposal, previous: Proposal, config: BftConfig): string | null {
  const ids = requestIdsOf(proposal);
  if (textOf(proposal.header) !== textOf(assemble(previous, ids, NO_BYTES, config).header)) {
    return 'the header does not continue the chain';
  }
  return ids.every((id) => isValidRequest(id, config)) ? null : 'a request is invalid';
}

/** Equal for proposals with the same header and metadata, which is what a commit signature covers. */
export const contentOf = ({ header, metadata }: Proposal): string => `${textOf(header)}|${textOf(metadata)}`;

/** A model signature. Anybody could compute it, but the simulated liars do so only for their own IDs. */
const seal = (signer: number, bytes: Uint8Array): string => shortHash(`${signer} ${textOf(bytes)}`);

export function signProposal(signer: number, proposal: Proposal): Signature {
  const msg = bytesOf(contentOf(proposal));
  return { signer, msg, value: bytesOf(seal(signer, msg)) };
}

const isSealed = ({ signer, msg, value }: Signature): boolean => textOf(value) === seal(signer, msg);

export const isSignatureOf = (signature: Signature, proposal: Proposal): boolean =>
  textOf(signature.msg) === contentOf(proposal) && isSealed(signature);

export function inspectSignature(signature: Signature): SignedContent | null {
  if (!isSealed(signature)) {
    return null;
  }
  const end = textOf(signature.msg).indexOf('|');
  const { viewId, latestSequence } = decodeViewMetadata(signature.msg.subarray(end + 1));
  return { view: viewId, seq: latestSequence, header: signature.msg.subarray(0, end) };
}

export function signViewData(signer: number, rawViewData: Uint8Array): SignedViewData {
  return { signer, rawViewData, signature: bytesOf(seal(signer, rawViewData)) };
}

export const isSignedViewData = ({ signer, rawViewData, signature }: SignedViewData): boolean =>
  isSealed({ signer, msg: rawViewData, value: signature });
