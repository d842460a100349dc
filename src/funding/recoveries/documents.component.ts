import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import type { Reading } from '../applications/list.component.tsx';
import { termsAsOf } from '../model/amendment.rules.ts';
import { isAward } from '../model/application.rules.ts';
import { claimDocument, claimFileName, noticeDocument, noticeFileName } from './documents.messages.ts';

/** The documents that this reader may download, by name. */
export function recoveryDocuments({
  application,
  reader,
  visit: { lang },
}: Reading): Map<string, () => PdfDocument> {
  const documents = new Map<string, () => PdfDocument>();
  if (reader === 'public' || !isAward(application)) return documents;
  for (const recovery of application.recoveries) {
    const award = termsAsOf(application, recovery.day);
    documents.set(noticeFileName(recovery), () => noticeDocument(award, recovery, lang));
    for (const claim of recovery.claims)
      documents.set(claimFileName(recovery, claim), () => claimDocument(award, recovery, claim, lang));
  }
  return documents;
}
