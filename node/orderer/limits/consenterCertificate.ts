import { hex } from '#base/bytes.ts';
import { memoised } from '#base/memoised.ts';
import { catching } from '#base/tryOr.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { CryptoError } from '#fabric/crypto/cryptoError.ts';
import type { ClientCertificate } from '#fabric/grpc/clientCertificate.ts';
import { consentersOf } from '#fabric/ordering/membership.ts';
import { decodedOrNull } from '#fabric/protos/protoError.ts';

/** Whether a TLS client has the key of one of the channel's consenters. Its issuer does not matter, because the handshake proves the key. */
export function isConsenterOf(bundle: ChannelBundle, shown: ClientCertificate | null | undefined): boolean {
  return shown != null && shownKeys(shown).some((key) => consenterKeys(bundle).has(key));
}

/** Empty if the certificate cannot be read. */
const keyOf = (read: () => Certificate): readonly string[] =>
  catching(CryptoError, () => [hex(read().rawPublicKey)], []);

const shownKeys = memoised(({ der }: ClientCertificate) => keyOf(() => Certificate.fromDer(der)));

const consenterKeys = memoised((bundle: ChannelBundle): ReadonlySet<string> => {
  const ofBft = (bundle.orderer?.consenters ?? []).flatMap((one) => [one.clientTlsCert, one.serverTlsCert]);
  const listed = decodedOrNull(() => consentersOf(bundle)) ?? [];
  const ofRaft = listed.flatMap((one) => [one.clientCertificate, one.serverCertificate]);
  return new Set([...ofBft, ...ofRaft].flatMap((pem) => keyOf(() => Certificate.fromPem(pem))));
});
