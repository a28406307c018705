import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { ChaincodeCertificates } from './chaincodeCertificates.ts';
import { SERVER_NAME_FIX } from './serverNameFix.ts';

/** A script with a TLS server, and a client that sets the server name as gRPC 1.13 does. */
const CLIENT = `
const tls = require('tls');
const [key, cert, ca] = process.argv.slice(1);
const server = tls.createServer({ key, cert }, (socket) => socket.end()).listen(0, '127.0.0.1', () => {
  const options = { port: server.address().port, host: '127.0.0.1', ca };
  const socket = tls.connect({ ...options, servername: '127.0.0.1' }, () => {
    console.log(socket.authorized);
    socket.destroy();
    server.close();
  });
});
`;

test('lets chaincode connect when it addresses the peer by IP address', async () => {
  const certificates = new ChaincodeCertificates();
  const { key, certificate } = certificates.server(['127.0.0.1']);
  const args = [...SERVER_NAME_FIX, '-e', CLIENT, '--', key, certificate, certificates.root];
  expect((await promisify(execFile)(process.execPath, args)).stdout).toBe('true\n');
});
