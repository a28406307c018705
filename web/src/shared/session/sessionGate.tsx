import { type ReactNode, useEffect, useState } from 'react';
import type { Session } from '../api/types.ts';
import { watchOtherTabs } from './otherTabs.ts';
import { onSessionCheck } from './sessionCheck.ts';
import { isSignInExpected, rememberSignIn } from './signInExpected.ts';
import { refetchSession, useSession } from './useSession.ts';

interface Props {
  /** @param hasEnded whether somebody was signed in on this page before */
  readonly signIn: (session: Session, hasEnded: boolean) => ReactNode;
  readonly children: ReactNode;
}

/**
 * Shows the sign-in page instead of any page that needs it. The address stays, so that it opens afterwards. Where no sign-in is required,
 * nothing waits for the session.
 */
export function SessionGate({ signIn, children }: Props) {
  const { data: session, isPending } = useSession();
  const [isExpected] = useState(isSignInExpected);
  const [viewer, setViewer] = useState<string | null>(null);
  useEffect(() => onSessionCheck(refetchSession), []);
  useEffect(() => watchOtherTabs(refetchSession), []);
  const isRequired = session?.signIn.isRequired;
  useEffect(() => {
    if (isRequired !== undefined) {
      rememberSignIn(isRequired);
    }
  }, [isRequired]);
  const current = session === undefined || session.role === null ? null : viewerOf(session);
  const isOther = current !== null && viewer !== null && current !== viewer;
  if (viewer === null && current !== null) {
    setViewer(current);
  }
  useEffect(() => {
    if (isOther) {
      // Reload, so that no data that the previous user saw remains.
      window.location.reload();
    }
  }, [isOther]);
  if (isOther || (isPending && isExpected)) {
    return null;
  }
  return session?.role === null ? signIn(session, viewer !== null) : children;
}

/** Returns a key that changes with the user and with the user's limits. */
function viewerOf({ name, role, organizations, channels, networks }: Session): string {
  return JSON.stringify([name, role, organizations, channels, networks]);
}
