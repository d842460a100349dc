import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { letterCopy } from './copies/document.component.ts';
import { erasedSignatories, eraseLetters } from './files/erasure.actions.ts';
import { findSignedLetters } from './files/erasure.page.ts';
import { deleteExpiredPdfs, hasPdf, removeUnusedPdfs } from './files/retention.actions.ts';
import { letterLinkKind } from './link-kind.rules.ts';
import { hiddenSupporters } from './listing.actions.ts';
import { copyTopic, letterTopic } from './mail-topic.queries.ts';
import { deleteUnconfirmedOffers } from './offers/actions.ts';
import { offerWords } from './offers/messages.ts';
import { withdrawErasedSupports, withdrawnSupports } from './offers/personal.actions.ts';
import { offerLimits, offerLinkKind } from './offers/rules.ts';
import { moveLetters } from './recipient.actions.ts';
import { declinedRequests } from './refusals/actions.ts';

export const lettersData: DataDeclaration = {
  purpose: 'labels',
  download: 'candidatures/',
  mail: [letterTopic, copyTopic],
  documents: [letterCopy],
  tables: {
    'label.letter': {
      plain: 'promise_kind promise_due publication lang sha256 origin file_sha256',
      text: 'structure_name structure_key capacity body promise_wording',
      authors: { label: 'added_by' },
      files: {
        hashes: ['file_sha256'],
        where: hasPdf,
        name: {
          fr: ['lettre de soutien', 'lettres de soutien'],
          en: ['letter of support', 'letters of support'],
        },
      },
    },
    'label.letter_model': { text: 'content' },
    'label.letter_offer': {
      plain: 'state token_hash',
      personal: 'content pdf supporter_hash',
      people: { email: { kind: 'outside', erase: 'delete', exported: 'rows', omit: 'pdf' } },
      addressFrom: 'owner',
      address: { email: 'email', name: `content ->> 'signatoryName'` },
      expires: { from: 'at', days: offerLimits.keptDays, erase: 'delete', about: offerWords.title },
      download: { none: 'An accepted offer is among the letters' },
    },
    'label.letter_invitation': {
      plain: 'actor_slug lang declined_by',
      text: 'structure_name funding_line',
      people: { recipient_email: { kind: 'outside', erase: { clear: 'recipient_email' }, exported: 'rows' } },
      authors: { label: 'person_id mandate_id' },
      addressFrom: 'copy',
      address: { email: 'recipient_email' },
      download: { none: 'Means of access' },
    },
    'label.letter_link': { plain: 'token_hash', download: { none: 'Means of access' } },
    'label.letter_opening': {},
    'label.letter_pair': {},
    'label.letter_revocation': { authors: { label: 'person_id mandate_id' } },
    'label.letter_signatory': {
      personal: 'name',
      people: { email: { kind: 'outside', erase: 'action', exported: 'rows' } },
      addressFrom: 'copy',
      address: { email: 'email', name: 'name', id: 'letter_id' },
    },
    'label.letter_structure': { text: 'structure_key' },
  },
  links: [letterLinkKind, offerLinkKind],
  signedDocuments: { find: findSignedLetters, erase: eraseLetters },
  beforeErasure: withdrawErasedSupports,
  afterErasure: removeUnusedPdfs,
  followAddresses: moveLetters,
  obligations: [erasedSignatories, hiddenSupporters, declinedRequests, withdrawnSupports],
  retention: [
    { name: 'letter-offers', run: deleteUnconfirmedOffers },
    { name: 'letter-files', run: deleteExpiredPdfs },
  ],
};
