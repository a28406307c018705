import type { IncomingMessage } from 'node:http';
import { type RequestOptions, request } from 'node:https';
import type { TLSSocket } from 'node:tls';

export interface SecureAnswer {
  readonly response: IncomingMessage;
  readonly text: string;
  /** The server's certificate. */
  readonly serialNumber: string;
}

/** Sends a request over HTTPS. `fetch` is not used because it cannot be made to trust a test's CA. */
export async function secureRequest(
  url: string,
  { body, ...options }: RequestOptions & { readonly body?: string } = {},
): Promise<SecureAnswer> {
  return new Promise((resolve, reject) => {
    const sent = request(url, { agent: false, ...options }, (response) => {
      const { serialNumber } = (response.socket as TLSSocket).getPeerCertificate();
      const parts: Buffer[] = [];
      response.on('data', (part: Buffer) => parts.push(part));
      response.on('end', () => resolve({ response, text: Buffer.concat(parts).toString(), serialNumber }));
      response.on('error', reject);
    });
    sent.on('error', reject);
    sent.end(body);
  });
}
