import { type ComponentType, type ReactNode, useEffect, useState } from 'react';
import { useBusyWhile } from '../busy/pendingWork.ts';

/**
 * A component whose code is loaded when it is first needed, with a placeholder until then. A failure is thrown where the component would be.
 *
 * React's own `lazy` shows the component 300 ms after the placeholder at the earliest, also when the code arrives at once.
 */
export function loadedLater<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  placeholder: ReactNode = null,
): ComponentType<Props> {
  let loaded: ComponentType<Props> | null = null;
  return function LoadedLater(props: Props) {
    const [Loaded, setLoaded] = useState(() => loaded);
    const [failure, setFailure] = useState<{ readonly error: unknown } | null>(null);
    useBusyWhile(Loaded === null);
    useEffect(() => {
      if (Loaded !== null) {
        return undefined;
      }
      let isGone = false;
      const show = async () => {
        try {
          const component = await load();
          loaded = component;
          if (!isGone) {
            setLoaded(() => component);
          }
        } catch (error) {
          if (!isGone) {
            setFailure({ error });
          }
        }
      };
      void show();
      return () => {
        isGone = true;
      };
    }, [Loaded]);
    if (failure !== null) {
      throw failure.error;
    }
    return Loaded === null ? placeholder : <Loaded {...props} />;
  };
}
