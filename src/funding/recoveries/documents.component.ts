import { agreementLang } from '../agreements/queries.ts';
import type { Reading } from '../applications/list.component.tsx';
import type { NamedDocument } from '../applications/section.component.tsx';
import { termsAsOf } from '../model/amendment.rules.ts';
import { isAward } from '../model/application.rules.ts';
import { markedFileName } from '../model/document.rules.ts';
import { type LetterEnd, letterEnd } from '../model/recovery.rules.ts';
import {
  claimDocument,
  claimFileName,
  noticeDocument,
  noticeFileName,
  withEndMark,
} from './documents.messages.ts';

/** The documents that this reader may download, by the name in their address. The interface's language plays no part. */
export async function recoveryDocuments({
  application,
  reader,
  visit,
}: Reading): Promise<Map<string, NamedDocument>> {
  const documents = new Map<string, NamedDocument>();
  if (reader === 'public' || !isAward(application) || application.recoveries.length === 0) return documents;
  const lang = await agreementLang(visit.ctx, application.id);
  const add = (name: string, end: LetterEnd | null, write: NamedDocument['write']): void => {
    documents.set(name, {
      fileName: markedFileName(name, end?.how ?? null),
      write: () => withEndMark(write(), end),
    });
  };
  for (const recovery of application.recoveries) {
    const award = termsAsOf(application, recovery.day);
    add(noticeFileName(recovery), letterEnd(recovery), () => noticeDocument(award, recovery, lang));
    for (const claim of recovery.claims)
      add(claimFileName(recovery, claim), letterEnd(recovery, claim), () =>
        claimDocument(award, recovery, claim, lang),
      );
  }
  return documents;
}
