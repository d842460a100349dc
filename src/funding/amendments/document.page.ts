import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import { amendmentContent } from '../agreements/content.actions.ts';
import type { Reading } from '../applications/list.component.tsx';
import { pendingAmendment } from '../model/amendment.rules.ts';
import { isAward } from '../model/application.rules.ts';
import { documentParts } from './document.actions.ts';
import { amendmentWords } from './messages.ts';

/** The draft as a document, to read or to have signed. An approved amendment is among the award's stored documents. */
export function draftDocuments({ application, reader, visit }: Reading): Map<string, () => PdfDocument> {
  const draft = pendingAmendment(application);
  if (reader !== 'overseer' || !draft || !isAward(application)) return new Map();
  const { lang } = visit;
  const parts = documentParts(application, draft, { act: amendmentWords.draft[lang], day: draft.day }, lang);
  return new Map([['projet', () => ({ ...amendmentContent(...parts, lang), at: new Date(draft.at) })]]);
}
