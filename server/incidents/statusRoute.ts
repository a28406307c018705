import { jsonOperation } from '../http/operation.ts';
import { readStatus, type StatusSources } from './describeVerdict.ts';
import { STATUS_EXAMPLE } from './examples.ts';
import { Status } from './schemas.ts';

export const getStatus = jsonOperation({
  id: 'getStatus',
  shows: 'records',
  path: '/api/v1/status',
  tag: 'incidents',
  summary: 'Whether the network is in order',
  description:
    'The verdict that the overview and `ftl status` show. It describes the present if a collector is reading, and otherwise the end of the records. The HTTP status is 200 whatever the verdict. The live event `incidents` reports changes.',
  answer: { name: 'Status', schema: Status, description: 'The verdict', example: STATUS_EXAMPLE },
  async handle(_input, context: StatusSources) {
    return { body: await readStatus(context) };
  },
});
