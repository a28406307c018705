import { relative, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ORDERER, ORG, PEER, type SetupFolder, setupFolder } from '#test/kit/organization/setupFolder.ts';
import { checkSetup } from '../checkSetup.ts';

const USER = `${ORG}/users/User1@org1.test`;
const ORGANIZATION_ROOT = `${ORG}/msp/tlscacerts/tlsca.org1.test-cert.pem`;

/** The findings about TLS files if only this folder is given. Without the files of the nodes, only their folders are known. */
const tlsFindings = (setup: SetupFolder, folder = 'organizations'): string[] =>
  checkSetup([setup.at(folder)])
    .findings.map(({ severity, code, file }) => `${severity} ${code} ${relative(setup.path, resolve(file))}`)
    .filter((finding) => finding.includes('/tls'));

describe('a TLS folder that lacks a file', () => {
  it.each(['server.crt', 'server.key'])("reports an error if a node's %s is missing", (name) => {
    using setup = setupFolder();
    setup.delete(`${PEER}/tls/${name}`);
    expect(tlsFindings(setup)).toEqual([`error path_missing ${PEER}/tls/${name}`]);
  });

  it('reports a missing key if its certificate is the only one', () => {
    using setup = setupFolder();
    setup.delete(`${PEER}/tls/server.key`);
    expect(tlsFindings(setup, PEER)).toEqual([`error path_missing ${PEER}/tls/server.key`]);
  });

  it('lists a certificate as not checked if several certificates all lack their keys', () => {
    using setup = setupFolder();
    setup.delete(`${PEER}/tls/server.key`);
    setup.delete(`${ORDERER}/tls/server.key`);
    const { findings, notChecked } = checkSetup([setup.at(PEER), setup.at(ORDERER)]);
    expect(findings).toEqual([]);
    expect(notChecked.filter(({ reason }) => reason === 'The private key is not among the files.')).toHaveLength(2);
  });

  it("reports nothing if a user's key is missing", () => {
    using setup = setupFolder();
    setup.delete(`${USER}/tls/client.key`);
    expect(tlsFindings(setup)).toEqual([]);
  });
});

describe("a TLS certificate's issuer", () => {
  it('names the certificate if both ca.crt and the organisation refuse it', () => {
    using setup = setupFolder();
    setup.replace(`${PEER}/tls`);
    setup.copy(ORGANIZATION_ROOT, `${PEER}/tls/ca.crt`);
    expect(tlsFindings(setup)).toEqual([`error tls_untrusted ${PEER}/tls/server.crt`]);
  });

  it("names the certificate if only its own ca.crt accepts it, and the organisation's issuing CA does not", () => {
    using setup = setupFolder();
    setup.replace(`${PEER}/tls`);
    expect(tlsFindings(setup)).toEqual([`error tls_untrusted ${PEER}/tls/server.crt`]);
  });

  it("names the organisation's root if the issuing CA accepts the certificate", () => {
    using setup = setupFolder();
    setup.replace(ORGANIZATION_ROOT);
    expect(tlsFindings(setup)).toEqual([`error tls_untrusted ${ORGANIZATION_ROOT}`]);
  });

  it('reports a ca.crt that holds no certificate', () => {
    using setup = setupFolder();
    setup.write(`${PEER}/tls/ca.crt`, '');
    expect(tlsFindings(setup)).toEqual([`error not_a_certificate ${PEER}/tls/ca.crt`]);
  });

  it("only warns of a user's ca.crt, unless the user's folder is given", () => {
    using setup = setupFolder();
    setup.replace(`${USER}/tls/ca.crt`);
    expect(tlsFindings(setup)).toEqual([`warning tls_untrusted ${USER}/tls/ca.crt`]);
    expect(tlsFindings(setup, USER)).toEqual([`error tls_untrusted ${USER}/tls/ca.crt`]);
  });

  it('only warns in a folder without an owner, whose ca.crt may be meant for the other side', () => {
    using setup = setupFolder();
    setup.copy(`${PEER}/tls`, 'somewhere/tls');
    setup.copy(`${ORDERER}/tls/ca.crt`, 'somewhere/tls/ca.crt');
    expect(tlsFindings(setup, 'somewhere/tls')).toEqual(['warning tls_untrusted somewhere/tls/server.crt']);
  });
});

it('ignores the enrolled files once they are copied to server.crt and server.key', () => {
  using setup = setupFolder();
  setup.copy(`${PEER}/tls/server.crt`, 'tls/signcerts/cert.pem');
  setup.copy(`${ORDERER}/tls/server.key`, 'tls/keystore/a_sk');
  expect(checkSetup([setup.at('tls')]).findings).toMatchObject([{ code: 'key_mismatch' }]);
  setup.copy(`${PEER}/tls`, 'tls');
  expect(checkSetup([setup.at('tls')]).findings).toEqual([]);
});
