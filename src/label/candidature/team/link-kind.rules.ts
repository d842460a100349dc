import type { LinkKind } from '#kit/context/link-kind.ts';

export const readingMessages = `(select recipient.link_id, message.recipient from label.reading_recipient as recipient
  join people.outbox_message as message on message.id = recipient.message_id)`;

export const readingLinkKind = {
  name: 'reading',
  table: 'label.reading_link',
  lifetime: { days: 14 },
  revoke: 'close',
  address: { column: 'id', through: [readingMessages, 'link_id', 'recipient'] },
} as const satisfies LinkKind;
