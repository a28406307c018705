import type { Problem } from '../api/types.ts';
import { currentLanguage } from '../i18n/i18n.ts';

/** The API has its titles in English. */
const CHINESE_TITLES: Readonly<Record<string, string>> = {
  invalid_request: '请求无效',
  https_required: '此端口只接受 HTTPS',
  too_many_requests: '该客户端的请求过多',
  unauthenticated: '需要身份验证',
  forbidden: '没有权限',
  wrong_password: '用户名或密码错误',
  account_not_found: '未找到账户',
  token_not_found: '未找到令牌',
  account_exists: '该账户已存在',
  last_administrator: '这是唯一的管理员',
  too_many_attempts: '失败次数过多',
  accounts_unavailable: '无法读取或更改账户',
  audit_trail_unavailable: '无法写入审计日志',
  not_found: '地址不存在',
  network_not_found: '未找到网络',
  trace_not_found: '未找到交易',
  node_not_found: '未找到节点',
  node_not_monitored: '节点未受监控',
  channel_not_found: '未找到通道',
  network_unavailable: '该网络尚未启动',
  block_not_found: '未找到区块',
  log_spec_refused: '节点拒绝了日志规范',
  method_not_allowed: '不允许的方法',
  request_timeout: '请求超时',
  ambiguous_trace: '有多笔交易匹配',
  body_not_allowed: 'GET 和 HEAD 请求不能包含正文',
  body_too_large: '请求正文过大',
  evidence_too_large: '交易过多，无法放入一个证据文件',
  evidence_unavailable: '此服务器无法导出证据',
  uri_too_long: 'URL 过长',
  body_not_json: '请求正文不是 JSON',
  host_not_served: '未知主机名',
  headers_too_large: '请求头过大',
  internal: '服务器内部错误',
  monitoring_unavailable: '节点、Prometheus 或 Alertmanager 没有响应或响应无效',
  log_spec_not_kept: '无法保存先前的日志规范',
  finding_not_found: '未找到该问题',
  key_not_found: '未找到该键',
  silence_not_found: '未找到该静默',
  rule_not_found: '未找到该规则',
  incident_not_found: '未找到该故障',
  decided_meanwhile: '其他人已在此期间作出决定',
  nothing_acknowledged: '没有可撤回的确认',
  decision_not_saved: '无法保存该决定',
  store_unavailable: '无法读取存储',
  busy: '并发请求过多',
  too_many_listeners: '实时流过多',
  shutting_down: '服务器正在关闭',
  no_connection: '没有连接',
  unreadable_answer: '服务器的响应无效',
};
const CHINESE_DETAILS: Readonly<Record<string, string>> = {
  no_connection: 'FTL 服务器没有响应。请检查它是否正在运行，以及本机能否访问它。',
};

export interface ProblemWords {
  readonly title: string;
  readonly detail: string | undefined;
  /** What nodes and Prometheus say themselves is in English. */
  readonly detailLanguage: 'en' | undefined;
}

/** An error of the API in the current language. */
export function problemWords({
  code,
  title,
  detail,
  translations,
}: Pick<Problem, 'code' | 'title' | 'detail' | 'translations'>): ProblemWords {
  if (currentLanguage() === 'en') {
    return { title, detail, detailLanguage: undefined };
  }
  const own = translations?.['zh-CN'] ?? CHINESE_DETAILS[code];
  return {
    title: CHINESE_TITLES[code] ?? title,
    detail: own ?? detail,
    detailLanguage: own === undefined && detail !== undefined ? 'en' : undefined,
  };
}
