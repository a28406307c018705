export type ReceiverFormat = 'alertmanager' | 'webhook';
