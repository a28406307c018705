import type { ClientCall } from '#trace/record/clientCall.ts';

/** The fields of the record of an application's call. By default, the call got no response. */
export const callFields = (transaction: string, call: Partial<ClientCall> = {}) => ({
  point: 'client.call' as const,
  source: 'otlp' as const,
  tx_id_prefix: transaction.slice(0, 8),
  duration_us: 1500,
  client_call: {
    operation: 'endorse' as const,
    transaction,
    trace: '9'.repeat(32),
    creator: 'Org1MSP/User1@org1.example.com',
    chaincode: 'basic',
    function: 'Transfer',
    address: 'localhost:7051',
    status: 'UNAVAILABLE',
    responded: false,
    details: [],
    ...call,
  },
});
