import { Button } from 'antd';
import type { Answer } from '../shared/api/types.ts';
import { BASE_PATH } from '../shared/model/basePath.ts';
import { CopyBlock } from '../shared/parts/copyBlock.tsx';
import { tokenExamples } from './model/tokenExamples.ts';
import { accountTexts } from './texts.ts';

export type AddedToken = Answer<'addToken'>;

/** Shows the secret of a new token, which FTL displays only once, and examples of how programs use it. */
export function NewToken({ added, onDone }: { readonly added: AddedToken; readonly onDone: () => void }) {
  const text = accountTexts.useText();
  const { curl, prometheus } = tokenExamples(added.token, added.scope, window.location.origin + BASE_PATH);
  return (
    <div className="new-token">
      <p role="alert">
        <b>{text('created')}</b>
      </p>
      <CopyBlock label={text('token')} value={added.token} />
      {prometheus !== null && <CopyBlock label={text('prometheus')} value={prometheus} />}
      <CopyBlock label={text('curl')} value={curl} />
      <Button onClick={onDone}>{text('done')}</Button>
    </div>
  );
}
