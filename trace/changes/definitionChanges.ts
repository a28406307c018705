import type { ChaincodeDefinition, ChannelConfig } from '../record/recordedNetwork.ts';
import type { ChannelHistory, FromBlock } from '../topology/summaries.ts';
import { collectionChanges } from './collectionChanges.ts';
import { type Policy, policyChange } from './policyChange.ts';
import { CHANNEL_ENDORSEMENT, resolvePolicy } from './resolvePolicy.ts';
import type { RuleChange } from './ruleChange.ts';
import { CHANGE_TEXTS as TEXTS } from './texts.ts';

type Committed = FromBlock<ChaincodeDefinition>;

/** Lists the changes of a chaincode definition. The first entry is always about the chaincode itself. */
export function definitionChanges({ block, value: now }: Committed, history: ChannelHistory): RuleChange[] {
  const { name, sequence, version = TEXTS.unknownVersion() } = now;
  const own = history.definitions.map(({ value }) => value).filter((one) => one.name === name);
  const numbered = (wanted: number) => own.findLast((one) => one.sequence === wanted);
  const config = configAt(block, history.configs);
  const policy = policyOf(now, config);
  const old = numbered(sequence - 1);
  if (old === undefined) {
    const text = sequence === 1 ? TEXTS.deployed({ name, version }) : TEXTS.defined({ name, sequence, version });
    return [
      {
        kind: 'chaincode',
        text,
        ...(sequence === 1 && { effect: 'deploys' }),
        ...(policy && { after: policy.expression }),
      },
      ...collectionChanges(now),
      ...(sequence === 1 ? [] : [{ kind: 'unknown', text: TEXTS.noEarlierDefinition() } as const]),
    ];
  }
  let inForce: ChaincodeDefinition | undefined = old;
  while (inForce?.expression === 'unchanged') {
    inForce = numbered(inForce.sequence - 1);
  }
  const [before, after] = [old.version, now.version];
  const changes: RuleChange[] = [
    before !== undefined && after !== undefined && before !== after
      ? {
          kind: 'chaincode',
          element: `${name}/version`,
          text: TEXTS.upgraded({ name, before, after }),
          transition: [before, after],
        }
      : { kind: 'chaincode', text: TEXTS.defined({ name, sequence, version: after ?? before ?? version }) },
  ];
  const earlier = inForce && policyOf(inForce, config);
  if (policy && !earlier) {
    changes.push({ kind: 'unknown', text: TEXTS.noEarlierDefinition(), after: policy.expression });
  } else if (policy && earlier && now.expression !== inForce?.expression) {
    changes.push(
      policyChange({ element: `${name}/endorsementPolicy`, policy: TEXTS.ofChaincode({ name }) }, earlier, policy),
    );
  }
  return [
    ...changes,
    ...collectionChanges(now, {
      collections: old.collections ?? [],
      inherited: [earlier ?? null, policy ?? earlier ?? null],
      resolve: (ofCollection) => policyOf(ofCollection, config),
    }),
  ];
}

/** The organisations that had approved this definition when it was committed. */
export function approversOf({ block, value }: Committed, { approvals = [] }: ChannelHistory): string[] {
  const own = approvals.filter(
    (one) => one.block <= block && one.value.name === value.name && one.value.sequence === value.sequence,
  );
  // A later approval replaces an earlier one.
  return [...new Map(own.map((one) => [one.value.msp, one.value])).values()]
    .filter(
      ({ version, expression }) =>
        version === (value.version ?? version) && ['unchanged', expression].includes(value.expression),
    )
    .map(({ msp }) => msp)
    .toSorted();
}

/** Also returns null if a configuration that was not collected may have been in force. */
function configAt(block: number, configs: ChannelHistory['configs']): ChannelConfig | null {
  const at = configs.findLastIndex((one) => one.block < block);
  const [found, next] = [configs[at]?.value, configs[at + 1]?.value];
  return found !== undefined && (next === undefined || next.sequence === found.sequence + 1) ? found : null;
}

function policyOf(
  { expression, rule, reference }: Pick<ChaincodeDefinition, 'expression' | 'rule' | 'reference'>,
  config: ChannelConfig | null,
): Policy | null {
  if (expression === 'unchanged') {
    return null;
  }
  const shared = reference === CHANNEL_ENDORSEMENT ? config?.endorsement : undefined;
  return shared === undefined
    ? { expression, rule: rule ?? null }
    : {
        expression: shared.expression,
        rule: shared.rule ?? resolvePolicy(shared.expression, CHANNEL_ENDORSEMENT, config),
      };
}
