import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';

/** Whose problem an incident is. An organisation is *own* if FTL reads the log of one of its nodes. */
export const SIDES = [
  'own_node',
  'own_application',
  'own_connection',
  'other_member',
  'ordering_service',
  'unknown',
] as const;
export type Side = (typeof SIDES)[number];

export interface Responsibility {
  readonly side: Side;
  /** The MSP IDs of the members on that side. Empty for the ordering service, and if the side is unknown. */
  readonly organizations: readonly string[];
  /** False if the side is only the most likely one, or unknown. */
  readonly isCertain: boolean;
}

export const CANNOT_TELL: Responsibility = { side: 'unknown', organizations: [], isCertain: false };

const SIDE_TEXTS = defineTexts('incident.side', {
  own_node: ['our node', '我方节点'],
  own_application: ['our application', '我方应用'],
  own_connection: ['our connection', '我方连接'],
  other_member: ['another member', '其他成员'],
  ordering_service: ['the ordering service', '排序服务'],
  unknown: ['cannot tell', '无法判断'],
});

const TEXTS = defineTexts('incident.responsibility', {
  named: ['{side} ({organizations})', '{side}（{organizations}）'],
  likely: ['most likely {side}', '很可能是{side}'],
});

/** The answer to “Whose problem is it?”, such as “most likely another member (LabMSP)”. */
export function responsibilityText({ side, organizations, isCertain }: Responsibility): Text {
  const words = SIDE_TEXTS[side]();
  const named =
    organizations.length === 0 ? words : TEXTS.named({ side: words, organizations: { list: organizations } });
  return isCertain || side === 'unknown' ? named : TEXTS.likely({ side: named });
}
