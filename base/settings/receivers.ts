export const RECEIVER_FORMATS = [
  'alertmanager',
  'webhook',
  'slack',
  'pagerduty',
  'dingtalk',
  'wecom',
  'feishu',
  'email',
] as const;
export type ReceiverFormat = (typeof RECEIVER_FORMATS)[number];

/** The least severe first. */
export const ALERT_SEVERITIES = ['info', 'warning', 'critical'] as const;

/** A receiver of alerts, with the content of the files that its entry names. */
export interface ReceiverSettings {
  /** Unique. Absent for an address of `alertPush`. */
  readonly name?: string;
  /** The option that names it, if that is neither `receivers` nor `alertPush`. */
  readonly flag?: string;
  readonly format: ReceiverFormat;
  readonly url: string;
  /** The `Authorization` header, routing key, signing secret or password, by format. */
  readonly secret?: string | undefined;
  /** PEM texts. */
  readonly tls?:
    | { readonly ca?: string | readonly string[]; readonly cert?: string; readonly key?: string }
    | undefined;
  /** URL of the proxy; absent for a direct connection. */
  readonly proxy?: string | undefined;
  readonly language?: 'en' | 'zh' | undefined;
  readonly timeZone?: string | undefined;
  readonly minSeverity?: (typeof ALERT_SEVERITIES)[number] | undefined;
  readonly channels?: readonly string[] | undefined;
  /** The remaining settings are for e-mail. */
  readonly from?: string;
  readonly to?: readonly string[];
  readonly user?: string | undefined;
  /** The name in `EHLO`. */
  readonly hello?: string | undefined;
  readonly startTls?: boolean | undefined;
}
