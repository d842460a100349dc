import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { letterLinkKind } from './link-kind.rules.ts';
import { letterTopic } from './mail-topic.queries.ts';

const signedLetters = `(select letter.id, invitation.recipient_email from label.letter as letter
  join label.letter_invitation as invitation on invitation.id = letter.invitation_id)`;

export const lettersData: DataDeclaration = {
  download: 'candidatures/',
  mail: [letterTopic],
  tables: {
    'label.letter': {
      plain: 'promise_kind promise_due publication lang sha256 origin',
      text: 'structure_name structure_key capacity body promise_wording',
    },
    'label.letter_invitation': {
      plain: 'actor_slug lang',
      text: 'structure_name',
      people: { recipient_email: { kind: 'outside', erase: { clear: 'recipient_email' }, exported: 'rows' } },
      authors: { label: 'person_id mandate_id' },
      addressFrom: 'appointed',
      address: { email: 'recipient_email' },
      download: { none: 'Means of access' },
    },
    'label.letter_link': { plain: 'token_hash', download: { none: 'Means of access' } },
    'label.letter_opening': {},
    'label.letter_revocation': { authors: { label: 'person_id mandate_id' } },
    'label.letter_signatory': {
      personal: 'name',
      people: {
        letter_id: {
          kind: 'outside',
          erase: { clear: 'name' },
          exported: 'rows',
          through: [signedLetters, 'id', 'recipient_email'],
        },
      },
      addressFrom: 'copy',
      address: {
        email: `(select recipient_email from ${signedLetters} as letter where id = letter_id)`,
        name: 'name',
        id: 'letter_id',
      },
    },
    'label.letter_structure': { text: 'structure_key' },
  },
  links: [letterLinkKind],
};
