import { describe, expect, it } from 'vitest';
import { entries, ftlOf, ftlOfAllFormats } from '#test/kit/logs/entries.ts';

const ran = entries('endorser', [['finished chaincode: cc duration: 1ms', { channel: 'c', txID: 'aaaa0001' }]]);
const ended = (method: string, error: string, more: object = {}) =>
  entries('comm.grpc.server', [
    [
      'unary call completed',
      {
        'grpc.service': 's',
        'grpc.method': method,
        'grpc.peer_address': '1.1.1.1:1',
        ...more,
        error,
        'grpc.code': 'Unknown',
        'grpc.call_duration': 0.0002,
      },
    ],
  ]);

describe('a refused call that only the access log shows', () => {
  it('records a node event, and does not match the call with a proposal that ran', () => {
    const refused = ended('ProcessProposal', 'proposal client identity expired');
    expect(ftlOfAllFormats([...ran, ...refused]).slice(1)).toMatchObject([
      {
        point: 'node.event',
        event: 'certificate_expired',
        error: 'proposal client identity expired (called from 1.1.1.1:1)',
      },
    ]);
  });

  it('names the caller from its TLS certificate', () => {
    const error =
      'request unauthorized due to incorrect timestamp 2026-11-21T00:00:00Z, peer time 2026-11-21T01:00:00Z';
    expect(ftlOf(ended('ProcessProposal', error, { 'grpc.peer_subject': 'CN=app.one,C=US' }))).toMatchObject([
      { event: 'request_refused', receiver: { name: 'app.one' }, error },
    ]);
  });

  it.each([
    'no peers available to evaluate chaincode cc in channel c',
    'failed to find any endorsing peers for org(s): TwoMSP',
    'no orderer nodes available',
  ])('records a refused call of the gateway: %s', (reason) => {
    expect(ftlOf(ended('Endorse', `rpc error: code = Unavailable desc = ${reason}`))).toMatchObject([
      { event: 'request_refused', error: `${reason} (called from 1.1.1.1:1)` },
      { event: 'call_failed', error: `Endorse returned Unknown after 0 ms: ${reason}` },
    ]);
  });

  it('reports an orderer whose certificate is not in the channel configuration, with the remedy', () => {
    const step = {
      'grpc.service': 'orderer.Cluster',
      'grpc.method': 'Step',
      'grpc.peer_address': '1.1.1.1:1',
      'grpc.peer_subject': 'CN=orderer2.one,C=DE',
      error: "certificate extracted from TLS connection isn't authorized",
      'grpc.code': 'Unknown',
    };
    expect(ftlOfAllFormats(entries('comm.grpc.server', [['streaming call completed', step]]))).toMatchObject([
      {
        event: 'request_refused',
        receiver: { name: 'orderer2.one' },
        error: expect.stringMatching(/^certificate extracted from .* isn't authorized \(.*update the configuration\)$/),
      },
    ]);
  });

  it.each([
    'duplicate transaction found [aa]. Creator [0a07]',
    'rpc error: code = Aborted desc = failed to endorse',
    'rpc error: code = Unknown desc = chaincode response 500, proposal client identity expired',
    'chaincode response 500, error=no orderer nodes available',
  ])('ignores a refusal that another logger or a chaincode reports: %s', (error) => {
    expect(ftlOf(ended('ProcessProposal', error))).toEqual([]);
  });
});
