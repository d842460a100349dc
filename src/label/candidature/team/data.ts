import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { eraseReaderNames } from './erasure.writes.ts';
import { readingLinkKind, readingMessages } from './link-kind.rules.ts';
import { readingLinkTopic } from './mail-topic.queries.ts';

export const teamData: DataDeclaration = {
  purpose: 'labels',
  download: { none: 'The programme office’s or a jury’s records' },
  mail: [readingLinkTopic],
  tables: {
    'label.council_request': { authors: { label: 'person_id mandate_id' } },
    'label.reading_end': { authors: { label: 'person_id mandate_id' } },
    'label.reading_link': {
      plain: 'token_hash',
      personal: 'reader',
      people: {
        id: {
          kind: 'outside',
          erase: 'action',
          exported: 'rows',
          through: [readingMessages, 'link_id', 'recipient'],
          omit: 'person_id mandate_id',
        },
      },
      authors: { label: 'person_id mandate_id' },
    },
    'label.reading_opening': {},
    'label.reading_recipient': {
      personal: 'reader',
      people: {
        link_id: {
          kind: 'outside',
          erase: 'action',
          exported: 'rows',
          through: [readingMessages, 'link_id', 'recipient'],
        },
      },
      addressFrom: 'copy',
      address: {
        email: '(select recipient from people.outbox_message where id = reading_recipient.message_id)',
        name: 'reader',
        id: 'link_id',
      },
    },
  },
  afterMailErased: eraseReaderNames,
  links: [readingLinkKind],
};
