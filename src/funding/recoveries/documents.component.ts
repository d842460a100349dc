import type { Lang } from '#kit/base/i18n.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import { agreementLang } from '../agreements/queries.ts';
import { managerLetterhead } from '../applications/issued.queries.ts';
import { applicationsById } from '../applications/queries.ts';
import { withPastedTables } from '../core/pasted-tables.rules.ts';
import { termsAsOf } from '../model/amendment.rules.ts';
import { type Application, isAward } from '../model/application.rules.ts';
import { markedFileName } from '../model/document.rules.ts';
import { type LetterEnd, letterEnd } from '../model/recovery.rules.ts';
import {
  claimDocument,
  claimFileName,
  noticeDocument,
  noticeFileName,
  withEndMark,
} from './documents.messages.ts';

export interface RecoveryLetter {
  /** In its address. */
  readonly name: string;
  readonly record: string;
  /** Without its extension. */
  readonly fileName: string;
  write(lang: Lang): PdfDocument;
}

/** Checks no right. */
export function recoveryLetters(application: Application): RecoveryLetter[] {
  if (!isAward(application)) return [];
  const letter = (name: string, end: LetterEnd | null, write: RecoveryLetter['write']): RecoveryLetter => ({
    name,
    record: `${application.id}/${name}`,
    fileName: markedFileName(name, end?.how ?? null),
    write: (lang) => withEndMark(write(lang), end),
  });
  return application.recoveries.flatMap((recovery) => {
    const award = termsAsOf(application, recovery.day);
    return [
      letter(noticeFileName(recovery), letterEnd(recovery), (lang) => noticeDocument(award, recovery, lang)),
      ...recovery.claims.map((claim) =>
        letter(claimFileName(recovery, claim), letterEnd(recovery, claim), (lang) =>
          claimDocument(award, recovery, claim, lang),
        ),
      ),
    ];
  });
}

/** It is in the agreement's language. Once withdrawn or replaced, it gets a file that says so. */
export const recoveryLetter: IssuedKind = {
  name: 'funding.recovery',
  issued: `select application_id || '/courrier-' || number, case when ended.at is null then '' else 'withdrawn' end,
      coalesce(ended.at, recovery.at)
    from funding.recovery left join funding.recovery_abandonment as ended on ended.recovery_id = id
    union all
    select application_id || '/decision-' || number || '-' || claim.version,
      case when later.at is not null then 'replaced' when ended.at is not null then 'withdrawn' else '' end,
      coalesce(later.at, ended.at, claim.at)
    from funding.recovery join funding.recovery_claim as claim on claim.recovery_id = id
    left join funding.recovery_claim as later on later.recovery_id = id and later.version = claim.version + 1
    left join funding.recovery_abandonment as ended on ended.recovery_id = id`,
  formats: ['pdf', 'docx'],
  hasOwnLanguage: true,
  describe: async (ctx, { record }) => {
    const [application] = await applicationsById(ctx, record.split('/', 1));
    const letter = application && recoveryLetters(application).find((one) => one.record === record);
    if (!application || !letter) return null;
    const typed = letter.write(await agreementLang(ctx, application.id));
    const document = { ...typed, blocks: withPastedTables(typed.blocks, typed.lang) };
    return { document, head: await managerLetterhead(ctx, application, document.at) };
  },
};
