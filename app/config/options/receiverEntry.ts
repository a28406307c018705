import { z } from 'zod';
import { ALERT_SEVERITIES, RECEIVER_FORMATS } from '#base/settings/receivers.ts';
import { timeZoneNamed } from '#base/timeZone.ts';

const Filled = z.string().min(1);
const Mailbox = z.string().regex(/^[^\s@<>,;]+@[^\s@<>,;]+$/, 'must be one address, such as oncall@example.com');
const HostName = z.string().regex(/^[\w.-]+$/, 'must be a host name, such as ftl.example.com');
/** Accepts only Fabric channel names. A chat channel such as `#ops` would silently filter out the alerts of all channels. */
const Channel = z.string().regex(/^[a-z][a-z\d.-]*$/, 'must be the name of a Fabric channel, such as mychannel');

const COMMON = {
  name: z
    .string()
    .regex(/^[\p{L}\p{N} _.-]{1,40}$/u, 'must be 1 to 40 letters, digits, spaces and hyphens')
    .optional(),
  url: Filled.optional(),
  urlFile: Filled.optional(),
  minSeverity: z.enum(ALERT_SEVERITIES).optional(),
  channels: z.array(Channel, 'must be a list, such as [mychannel]').min(1).optional(),
  ca: Filled.optional(),
  proxy: Filled.optional(),
};
const SECRET = { secret: Filled.optional(), secretFile: Filled.optional() };
const WORDING = {
  language: z.enum(['en', 'zh']).optional(),
  timeZone: Filled.refine(
    (name) => timeZoneNamed(name) !== null,
    'must be a time zone, such as Asia/Shanghai',
  ).optional(),
};

/** Errors do not quote an unknown key, because YAML reads `{ secret:abc }` as a key, which would reveal the secret. */
function entry<Shape extends z.ZodRawShape>(own: Shape) {
  const shape = { ...own, ...COMMON };
  return z.strictObject(shape, { error: `this format accepts only the keys ${Object.keys(shape).join(', ')}` });
}

/** An entry of the option `receivers`. */
export const ReceiverEntry = z.discriminatedUnion(
  'format',
  [
    entry({ format: z.enum(['alertmanager', 'webhook']), ...SECRET }),
    entry({ format: z.enum(['slack', 'wecom']), ...WORDING }),
    entry({ format: z.enum(['pagerduty', 'dingtalk', 'feishu']), ...SECRET, ...WORDING }),
    entry({
      format: z.literal('email'),
      from: Mailbox,
      to: z.array(Mailbox, 'must be a list, such as [oncall@example.com]').min(1),
      user: Filled.optional(),
      hello: HostName.optional(),
      startTls: z.boolean().optional(),
      ...SECRET,
      ...WORDING,
    }),
  ],
  { error: `expected one of the formats ${RECEIVER_FORMATS.join(', ')}` },
);
