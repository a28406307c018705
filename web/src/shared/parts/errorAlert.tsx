import { Alert, type AlertProps } from 'antd';
import type { ReactNode } from 'react';

interface Props extends Pick<AlertProps, 'action' | 'role'> {
  readonly 'aria-label'?: string;
  readonly children: ReactNode;
}

/** An error within a page. */
export function ErrorAlert({ children, role = 'alert', ...rest }: Props) {
  return <Alert className="inline-error" type="error" showIcon role={role} title={children} {...rest} />;
}
