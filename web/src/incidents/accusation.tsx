import type { Incident } from '../shared/api/types.ts';
import { commonName } from '../shared/model/names.ts';
import { userText } from '../shared/model/userText.ts';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { incidentsTexts } from './texts.ts';

type Accusation = NonNullable<Incident['accusation']>;

/** The nodes that an incident names, grouped by the label of their role in it. */
export function namedNodes({ nodes, certainty, accusation }: Incident) {
  const suspect = accusation?.suspect ?? null;
  return [
    [certainty === 'established' ? 'atFault' : 'concerned', nodes],
    ['suspect', suspect === null || nodes.includes(suspect) ? [] : [suspect]],
    ['reporters', accusation?.reporters ?? []],
  ] as const;
}

export function NodeLinks({ ids }: { readonly ids: readonly string[] }) {
  return ids.map((id) => (
    <NodeLink key={id} id={id}>
      {userText(commonName(id))}
    </NodeLink>
  ));
}

/** The data of a proof, and how to check it without FTL. */
export function Proof({ proof }: { readonly proof: NonNullable<Accusation['proof']> }) {
  const text = incidentsTexts.useText();
  const { consenter, view, number, configBlock, previousHash, commits, commands } = proof;
  return (
    <>
      <dl className="incident-summary">
        <dt>{text('signer')}</dt>
        <dd>{text('signerIs', { consenter, configBlock })}</dd>
        <dt>{text('signed')}</dt>
        <dd>{text('signedIs', { number, view })}</dd>
        <dt>{text('previousHash')}</dt>
        <dd className="mono">{previousHash}</dd>
        <dt>{text('blockHashes')}</dt>
        <dd className="mono">
          {commits.map(({ blockHash }) => (
            <div key={blockHash}>{blockHash}</div>
          ))}
        </dd>
      </dl>
      <p className="proof-hint">{text('checkIt')}</p>
      <pre className="proof-commands">{commands.join('\n')}</pre>
    </>
  );
}
