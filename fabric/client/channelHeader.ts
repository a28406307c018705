import { WireWriter } from '#fabric/protos/wireWriter.ts';

export interface ChannelHeaderParts {
  /** `common.HeaderType`. */
  readonly type: number;
  readonly version?: number;
  readonly channelId: string;
  readonly txId?: string;
  readonly now: Date;
  /** Serialised `protos.ChaincodeHeaderExtension`, for proposals. */
  readonly extension?: Uint8Array;
  /** SHA-256 of the client's TLS certificate (DER), which binds the message to the connection. For mutual TLS. */
  readonly tlsCertificateHash?: Uint8Array | undefined;
}

/** A serialised `common.ChannelHeader`. */
export function channelHeader(parts: ChannelHeaderParts): Uint8Array {
  const ms = parts.now.getTime();
  const seconds = Math.floor(ms / 1000);
  const timestamp = new WireWriter()
    .number(1, seconds)
    .number(2, (ms - seconds * 1000) * 1e6)
    .finish();
  return new WireWriter()
    .number(1, parts.type)
    .number(2, parts.version ?? 0)
    .element(3, timestamp)
    .string(4, parts.channelId)
    .string(5, parts.txId ?? '')
    .element(7, parts.extension ?? null)
    .element(8, parts.tlsCertificateHash ?? null)
    .finish();
}
