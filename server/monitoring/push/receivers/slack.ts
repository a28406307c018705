import { httpSender } from './httpSender.ts';
import { type Message, messageOf } from './message.ts';
import { NO_REPEATS } from './sender.ts';

const MAX_SECTION_LENGTH = 3000;

const escaped = (text: string) => text.replaceAll('&', '&amp;');

function blocksOf({ title, lines, link }: Message): object[] {
  const words = { type: 'section', text: { type: 'plain_text', text: [title, ...lines].join('\n'), emoji: false } };
  const page = { type: 'section', text: { type: 'mrkdwn', text: `<${escaped(link)}>`, verbatim: true } };
  return link === '' ? [words] : [words, page];
}

/** An incoming webhook, which takes one message a second. Slack does not parse `plain_text`. */
export const SLACK = httpSender({
  pace: { ...NO_REPEATS, batchSize: 4, minPauseMs: 1000 },
  body(alerts, sending) {
    const messages = alerts.map((alert) => messageOf(alert, sending, MAX_SECTION_LENGTH));
    return {
      // Slack's notifications show this text instead of the blocks.
      text: messages.map(({ title }) => escaped(title)).join('\n'),
      mrkdwn: false,
      unfurl_links: false,
      blocks: messages.flatMap(blocksOf),
    };
  },
  // Slack's errors are single words such as `channel_is_archived`.
  receipt: (_json, text) => (/^[a-z]+(?:_[a-z]+)+$/.test(text) ? { reason: text } : 'unknown'),
});
