import { defineTexts } from '../shared/i18n/defineTexts.ts';

export const alertsTexts = defineTexts('alerts', {
  en: {
    title: 'Sources of alerts',
    source_alertmanager: 'From Alertmanager, and FTL’s open incidents.',
    source_prometheus: 'From Prometheus’ alerting rules, and FTL’s open incidents.',
    source_own: 'From FTL’s built-in rules, which cover the nodes that it monitors itself, and its open incidents.',
    forMore:
      'For more alerts, load the rules in <code>grafana/prometheus/rules</code> into Prometheus and start FTL with <option>--prometheus-url</option> or <option>--alertmanager-url</option>.',
    mostSevere: 'Showing the {{shown}} most severe of {{total}}.',
    notMonitored: 'No nodes are monitored',
    startWithOperations:
      'A node that dies or hangs may leave no record. Start FTL with <code>--operations FILE</code>, a list of the nodes’ operations services in the format of Prometheus’ file-based discovery.',
    noneMonitored: 'No nodes that you may see are monitored',
    active: 'Active alerts',
    notifications: 'Notifications',
    nothingSent: 'nothing sent since FTL started',
    lastSent: 'last sent at {{time}}',
    sendTest: 'Send a test alert',
    testAccepted: 'The test alert was accepted.',
    testFailed: 'The test alert was not confirmed. The reason is above.',
    noRunbook: 'Runbook not found',
  },
  zh: {
    title: '告警来源',
    source_alertmanager: '来自 Alertmanager，以及 FTL 的未结束故障。',
    source_prometheus: '来自 Prometheus 的告警规则，以及 FTL 的未结束故障。',
    source_own: '来自 FTL 的内置规则，涵盖由 FTL 自身监控的节点；另含未结束的故障。',
    forMore:
      '要获得更多告警，请将 <code>grafana/prometheus/rules</code> 中的规则加载到 Prometheus，并使用 <option>--prometheus-url</option> 或 <option>--alertmanager-url</option> 启动 FTL。',
    mostSevere: '共 {{total}} 条，显示最严重的 {{shown}} 条。',
    notMonitored: '没有受监控的节点',
    startWithOperations:
      '停止运行或挂起的节点可能不会留下记录。启动 FTL 时请使用 <code>--operations FILE</code>，即各节点运维服务的列表（Prometheus 文件服务发现格式）。',
    noneMonitored: '您可查看的节点均未受监控',
    active: '活动告警',
    notifications: '通知',
    nothingSent: 'FTL 启动以来尚未发送',
    lastSent: '上次发送于 {{time}}',
    sendTest: '发送测试告警',
    testAccepted: '测试告警已被接受。',
    testFailed: '测试告警未得到确认，原因见上。',
    noRunbook: '未找到操作手册',
  },
});
