import { textOfError } from '#base/errorText.ts';
import { textOf } from '#base/textEncoding.ts';
import { blockFormOf, printedBytes, uncheckedBlockOf } from '#collector/blocks/blockContent.ts';
import { type Config, decodeConfig } from '#fabric/channel/configGroup.ts';
import * as updates from '#fabric/channel/configUpdate.ts';
import { encodeFromJson } from '#fabric/channel/json/protolator.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ApiProblem } from '../http/problems.ts';
import { checkMspLimits, checkSignatureLimit, limitedJson, limitedProtobuf } from './fileLimits.ts';
import { MAX_FILE_BYTES } from './schemas.ts';
import { TEXTS } from './texts.ts';

/** An update, or the modified configuration. */
export type Proposal = { readonly channel?: string; readonly envelope?: EnvelopeView; readonly isJson?: boolean } & (
  | { readonly update: updates.ConfigUpdateEnvelope }
  | { readonly config: Config }
);

function ofConfig(config: Config | null): Proposal | null {
  if (!config?.channelGroup?.groups.size) {
    return null;
  }
  checkMspLimits(config.channelGroup);
  return { config };
}

function ofUpdate(update: updates.ConfigUpdateEnvelope): Proposal | null {
  const { channelId, writeSet } = updates.decodeConfigUpdate(update.configUpdate);
  if (writeSet === null) {
    return null;
  }
  checkSignatureLimit(update);
  checkMspLimits(writeSet);
  return { update, channel: channelId };
}

function ofEnvelope(bytes: Uint8Array): Proposal | null {
  const envelope = EnvelopeView.fromBytes(bytes);
  const { channel, typeName } = envelope.channelHeader;
  const content =
    typeName === 'CONFIG'
      ? ofConfig(updates.decodeConfigEnvelope(envelope.payload.data).config)
      : ofUpdate(updates.updateOfEnvelope(bytes));
  return content && { ...content, envelope, ...(channel && { channel }) };
}

/** A block may also be hex or JSON, in which the limits of the file's protobuf have seen nothing. */
function ofBlock(bytes: Uint8Array): Proposal | null {
  const form = blockFormOf(bytes);
  if (form === 'json') {
    limitedJson(textOf(Buffer.from(bytes)));
  } else if (form === 'hex' || form === 'base64') {
    limitedProtobuf(printedBytes(textOf(Buffer.from(bytes)), form));
  }
  return form && ofEnvelope(limitedProtobuf(uncheckedBlockOf(bytes).data[0]!));
}

type Reader = (bytes: Uint8Array) => Proposal | null;

/** Each message with a field that identifies its JSON. Protobuf does not name its type, so the readers are tried in this order. */
const FORMS: readonly (readonly [type: string, field: string, read: Reader])[] = [
  ['Block', 'data', ofBlock],
  ['Envelope', 'payload', ofEnvelope],
  ['ConfigUpdateEnvelope', 'config_update', (bytes) => ofUpdate(updates.decodeConfigUpdateEnvelope(bytes))],
  ['ConfigUpdate', 'write_set', (configUpdate) => ofUpdate({ configUpdate, signatures: [] })],
  ['Config', 'channel_group', (bytes) => ofConfig(decodeConfig(bytes))],
  ['ConfigEnvelope', 'config', (bytes) => ofConfig(updates.decodeConfigEnvelope(bytes).config)],
];

/** Null if the bytes are another message. @throws ApiProblem if they exceed a limit */
function attempt(read: Reader, bytes: Uint8Array): Proposal | null {
  try {
    return read(bytes);
  } catch (error) {
    if (error instanceof ApiProblem) {
      throw error;
    }
    return null;
  }
}

function decode(file: Buffer): Proposal | null | undefined {
  const text = textOf(file).trim();
  const printed = printedBytes(text, 'base64');
  const bytes = limitedProtobuf(new Uint8Array(printed.length > 0 ? printed : file));
  const binary = FORMS.values()
    .map(([, , read]) => attempt(read, bytes))
    .find(Boolean);
  if (binary || !text.startsWith('{')) {
    return binary;
  }
  const json = JSON.parse(limitedJson(text)) as Record<string, never>;
  const [type, , read] = FORMS.find(([, field]) => field in json) ?? [];
  const found = read?.(limitedProtobuf(encodeFromJson(`common.${type}`, json)));
  return found && { ...found, isJson: true };
}

/** @throws ApiProblem `invalid_request`, `body_too_large` */
export function readProposal(file: Buffer): Proposal {
  if (file.length > MAX_FILE_BYTES) {
    throw new ApiProblem('body_too_large', { detail: TEXTS.tooLarge() });
  }
  try {
    const proposal = decode(file);
    if (!proposal) {
      throw new Error(file.length === 0 ? 'it is empty' : 'unknown or damaged content');
    }
    return proposal;
  } catch (cause) {
    if (cause instanceof ApiProblem) {
      throw cause;
    }
    throw new ApiProblem('invalid_request', { detail: TEXTS.unreadable({ reason: { quote: textOfError(cause) } }) });
  }
}
