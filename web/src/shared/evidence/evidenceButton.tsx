import { Button } from 'antd';
import { type ApiError, ask, getFile } from '../api/client.ts';
import type { Input, MissingEvidenceList } from '../api/types.ts';
import { useAction } from '../api/useAction.ts';
import { saveFile } from '../model/saveFile.ts';
import { InlineError } from '../parts/inlineError.tsx';
import { useSession } from '../session/useSession.ts';
import { EvidenceCheckDialog } from './evidenceCheckDialog.tsx';
import { evidenceTexts } from './texts.ts';

interface Props {
  readonly about: Pick<
    Input<'exportEvidence'>,
    | 'txId'
    | 'channel'
    | 'organization'
    | 'from'
    | 'to'
    | 'chaincode'
    | 'collection'
    | 'key'
    | 'statement'
    | 'case'
    | 'mapping'
    | 'asset'
    | 'firstBlock'
    | 'block'
  >;
  readonly size?: 'small';
}

/** Saves transactions with their proofs. Readers have to sign in for it, because blocks contain arguments and values. */
export function EvidenceButton({ about, size }: Props) {
  const text = evidenceTexts.useText();
  const { data: session } = useSession();
  const otherwise = about.statement === undefined ? 'period' : 'statement';
  const name = (
    about.txId ??
    about.organization ??
    (about.key ?? about.case)?.replaceAll(/\W+/g, '_') ??
    otherwise
  ).slice(0, 16);
  // Resolves with what to ask the user about, or with null once the file is saved.
  const {
    mutate,
    reset,
    data: check = null,
    isPending,
    error,
  } = useAction<MissingEvidenceList | null, ApiError, 'complete' | 'anyway'>({
    async mutationFn(how) {
      const found = how === 'anyway' ? null : await ask('listMissingEvidence', about);
      if (found !== null) {
        return found;
      }
      saveFile(await getFile('exportEvidence', about), `evidence-${name}.zip`);
      return null;
    },
  });
  if (session?.role === 'reader' && session.name === null) {
    return null;
  }
  return (
    <>
      <Button
        {...(size === undefined ? {} : { size })}
        title={text('hint')}
        loading={isPending}
        aria-label={isPending ? text('saving') : text('button')}
        onClick={() => mutate('complete')}
      >
        {text('button')}
      </Button>
      {check !== null && <EvidenceCheckDialog check={check} onSave={() => mutate('anyway')} onClose={reset} />}
      {error !== null && <InlineError error={error} />}
    </>
  );
}
