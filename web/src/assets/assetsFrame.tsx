import { Skeleton } from 'antd';
import type { ReactNode } from 'react';
import { ContentsHint } from '../shared/contents/contentsHint.tsx';
import { Notice } from '../shared/parts/states.tsx';
import { useSession } from '../shared/session/useSession.ts';
import { assetTexts } from './texts.ts';
import './assets.css';

/** Wraps each page of assets. Without the right to contents, it asks the server nothing, because each refusal would enter the audit trail. */
export function AssetsFrame({ children }: { readonly children: ReactNode }) {
  const text = assetTexts.useText();
  const { data, isFetched } = useSession();
  if (data?.contents === false) {
    return (
      <Notice symbol="∅" title={text('assets')}>
        <ContentsHint reason="no_right" />
      </Notice>
    );
  }
  return <div className="stack assets-page">{isFetched ? children : <Skeleton active className="panel pad" />}</div>;
}
