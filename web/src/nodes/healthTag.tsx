import { Tag } from 'antd';
import type { NodeHealth } from '../shared/api/types.ts';
import { healthLook } from '../shared/model/health.ts';

/** A node's health as colour, symbol and word. */
export function HealthTag({ health }: { readonly health: NodeHealth['health'] | 'hidden' | null | undefined }) {
  const look = healthLook(health);
  return (
    <Tag className={`outcome ${look.tone}`} title={look.plain} data-health={look.state}>
      <span aria-hidden="true">{look.symbol}</span> {look.word}
    </Tag>
  );
}
