import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { candidatureById } from '../../candidatures/queries.ts';
import { letterVersions } from '../queries.ts';
import { letterDocument, supporterHead } from './document.messages.ts';

export const letterCopy: IssuedKind = {
  name: 'label.letter',
  issued: `select id::text, '', signed_at from label.letter as own
    where file_sha256 is null and invitation_id in (select invitation_id from label.letter_link)
      and version = (select max(version) from label.letter where invitation_id = own.invitation_id)`,
  formats: ['pdf'],
  hasOwnLanguage: true,
  stillNamed: 'select letter_id from label.letter_signatory where name is not null',
  describe: async (ctx, { record }) => {
    const letter = (await letterVersions(ctx, record)).find(({ id }) => id === record);
    const candidature = letter && (await candidatureById(ctx, letter.candidatureId));
    if (!letter || !candidature) return null;
    return {
      document: letterDocument(letter, candidature.title),
      head: supporterHead(letter.structureName),
      nameIds: letter.signatoryName === null ? [] : [letter.id],
      erasedAt: letter.erasedAt,
    };
  },
};
