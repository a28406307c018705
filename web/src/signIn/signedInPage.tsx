import { withBasePath } from '../shared/model/basePath.ts';
import { userText } from '../shared/model/userText.ts';
import { Notice } from '../shared/parts/states.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { useSession } from '../shared/session/useSession.ts';
import { signInTexts } from './texts.ts';

/** `/sign-in` for users who do not need to sign in. */
export function SignedInPage() {
  const text = signInTexts.useText();
  const { data } = useSession();
  const name = data?.name ?? null;
  usePageTitle(text('pageTitle'));
  return (
    <Notice symbol="✓" title={name === null ? text('notNeeded') : text('signedInAs', { name: userText(name) })}>
      {/* A plain link instead of the router's, because the start page may be the comparison of all networks. */}
      <a href={withBasePath('/')}>{text('open')}</a>
    </Notice>
  );
}
