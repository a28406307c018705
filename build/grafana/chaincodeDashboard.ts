import { type DashboardSpec, failuresOf, p95, rate, transactionsWith } from './panels.ts';

const CHAINCODE = '{channel=~"$channel", chaincode=~"$chaincode"}';
/** In these metrics, `chaincode` is the name and version, or the package ID. */
const VERSIONS = '{channel=~"$channel", chaincode=~"($chaincode)(_|:|[.]|$).*"}';
const LAUNCHED = '{chaincode=~"($chaincode)(_|:|[.]|$).*"}';

export const CHAINCODE_DASHBOARD: DashboardSpec = {
  uid: 'ftl-chaincode',
  title: 'FTL: chaincode',
  about: 'Proposals, durations, ledger requests and failures of chaincodes.',
  variables: ['channel', 'chaincode'],
  rows: {
    Proposals: [
      {
        title: 'Proposals',
        about: 'Per second, sum of all peers.',
        queries: [
          [rate('endorser_proposal_duration_count', 'chaincode, channel', CHAINCODE), '{{chaincode}} {{channel}}'],
        ],
      },
      {
        title: 'Failed proposals',
        about: 'Per second, by peer.',
        queries: [
          [
            rate(
              'endorser_proposal_duration_count',
              'chaincode, channel, node',
              '{channel=~"$channel", chaincode=~"$chaincode", success="false"}',
            ),
            '{{chaincode}} {{node}} {{channel}}',
          ],
        ],
        leadsTo: [
          'These transactions in FTL',
          '/?q=channel:${__field.labels.channel}%20chaincode:${__field.labels.chaincode}%20finding:endorsement_failed',
        ],
      },
      {
        title: 'Time to endorse',
        about: '95th percentile.',
        queries: [[p95('endorser_proposal_duration', 'chaincode, channel', CHAINCODE), '{{chaincode}} {{channel}}']],
        unit: 's',
      },
    ],
    Execution: [
      {
        title: 'Requests to the ledger',
        about:
          'Reads and writes of the chaincode per second, by type. Includes all packages whose label begins with the name of the selected chaincode.',
        queries: [[rate('chaincode_shim_requests_received', 'chaincode, type', VERSIONS), '{{chaincode}} {{type}}']],
      },
      {
        title: 'Duration of requests to the ledger',
        about:
          '95th percentile, by type. If reads are slow, check the state database. Includes all packages whose label begins with the name of the selected chaincode.',
        queries: [[p95('chaincode_shim_request_duration', 'chaincode, type', VERSIONS), '{{chaincode}} {{type}}']],
        unit: 's',
      },
      {
        title: 'Time to start',
        about:
          'Average of all starts. For chaincode as a service, the time to connect to it. Includes all packages whose label begins with the name of the selected chaincode.',
        queries: [
          [
            `sum by (node, chaincode, success) (chaincode_launch_duration_sum${LAUNCHED}) / sum by (node, chaincode, success) (chaincode_launch_duration_count${LAUNCHED})`,
            '{{node}} {{chaincode}} {{success}}',
          ],
        ],
        unit: 's',
      },
      {
        title: 'Execution timeouts',
        about: 'Executions that timed out in the last hour.',
        ...failuresOf('chaincode_execute_timeouts', 'executions'),
      },
      {
        title: 'Failed starts',
        about: 'In the last hour.',
        ...failuresOf('chaincode_launch_failures', 'starts'),
      },
    ],
    Results: [
      {
        title: 'Transactions by chaincode and result',
        about: 'Committed transactions per second.',
        queries: [
          [
            `max by (channel, chaincode, validation_code) (sum by (node, channel, chaincode, validation_code) (rate(ledger_transaction_count${VERSIONS}[$__rate_interval])))`,
            '{{chaincode}} {{validation_code}} {{channel}}',
          ],
        ],
        width: 12,
        leadsTo: transactionsWith('code', 'validation_code'),
      },
    ],
  },
};
