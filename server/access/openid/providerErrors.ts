import {
  AuthorizationResponseError,
  ClientError,
  ResponseBodyError,
  WWWAuthenticateChallengeError,
} from 'openid-client';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { SignInRefused } from '../signInRefused.ts';
import type { OpenIdProvider } from '#base/settings/openIdProvider.ts';

const TEXTS = defineTexts('providerErrors', {
  scopes: [
    ' (FTL requests the scopes {asked}. Your FTL administrator can change them in `scopes`.)',
    '（FTL 请求的范围是 {asked}。其管理员可以在 `scopes` 中更改。）',
  ],
  refused: ['{title} refused the sign-in: {reason}{hint}', '{title} 拒绝了登录：{reason}{hint}'],
  clientRefused: [
    '{title} does not accept FTL’s client ID or secret. Contact your FTL administrator.',
    '{title} 不接受 FTL 的客户端 ID 或密钥。请通知 FTL 的管理员。',
  ],
  clocks: [
    'The clocks of {title} and FTL differ too much. Ask their administrators to synchronize them.',
    '{title} 与 FTL 的时钟相差太大。请联系管理员同步时钟。',
  ],
  unusable: [
    'FTL could not use the response from {title}. See FTL’s log for the reason.',
    'FTL 无法处理 {title} 的响应。FTL 的日志中有原因。',
  ],
});

/** The HTTP status of the provider's answer; null if the error is not about one. */
export function statusOf(error: unknown): number | null {
  if (error instanceof ResponseBodyError || error instanceof WWWAuthenticateChallengeError) {
    return error.status;
  }
  return error instanceof ClientError && error.cause instanceof Response ? error.cause.status : null;
}

/** Whether the token endpoint has refused the client's ID or secret. */
export function isClientRefused(error: unknown): boolean {
  const code = error instanceof ResponseBodyError ? error.error : null;
  return statusOf(error) === 401 || code === 'invalid_client' || code === 'unauthorized_client';
}

/** The message for the user if the provider's response to a sign-in is an error, or cannot be used. */
export function refusalOf(error: unknown, { title, scopes }: OpenIdProvider): SignInRefused {
  if (!(error instanceof AuthorizationResponseError)) {
    return new SignInRefused(502, whyUnusable(error, title), error);
  }
  const reason = (error.error_description ?? error.error).slice(0, 300);
  const asked = scopes.join(', ');
  const hint = error.error === 'invalid_scope' ? TEXTS.scopes({ asked }) : '';
  const text = TEXTS.refused({ title, reason, hint });
  return new SignInRefused(403, text, error);
}

function whyUnusable(error: unknown, title: string): Text {
  if (isClientRefused(error)) {
    return TEXTS.clientRefused({ title });
  }
  if (error instanceof ClientError && error.code === 'OAUTH_JWT_TIMESTAMP_CHECK_FAILED') {
    return TEXTS.clocks({ title });
  }
  return TEXTS.unusable({ title });
}
