import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { issuedBefore09 } from '#kit/context/releases.ts';
import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import { type AmendmentText, amendmentContent } from '../agreements/content.actions.ts';
import { withOwnDetails } from '../agreements/parties.queries.ts';
import { agreementLang } from '../agreements/queries.ts';
import { issuedPdfs } from '../agreements/signed-copy.actions.ts';
import { renderDraft } from '../applications/issued.queries.ts';
import { approvedAmendments, pendingAmendment } from '../model/amendment.rules.ts';
import { type Amendment, type Application, type Award, isAward } from '../model/application.rules.ts';
import { changesOf, repaymentChanges } from './changes.messages.ts';
import { amendmentWords } from './messages.ts';

/** What the document of a draft says once approved under that act: the award as amended, and the amendment's own text. */
export async function documentParts(
  ctx: Pick<Ctx, 'db'>,
  award: Award,
  draft: Amendment,
  { act, day }: { readonly act: string; readonly day: string },
  lang: Lang,
): Promise<[Award, AmendmentText]> {
  const rows = [...changesOf(draft, lang), ...repaymentChanges(draft, award.instrument, lang)];
  const isBefore09 = await issuedBefore09(ctx, new Date(draft.at));
  const changes = rows.map(([label, before, after]) => ({ label, before, after }));
  const number = approvedAmendments(award).length + 1;
  return [
    { ...(await withOwnDetails(ctx, award)), ...draft.holder, proposal: draft.terms },
    { number, act, day, reasons: draft.reasons, parties: draft.parties, changes, isBefore09 },
  ];
}

/** The pending draft as a document, to read or to have signed, in the agreement's language. Checks no right. */
export async function draftDocument(
  ctx: Pick<Ctx, 'db'>,
  application: Application,
): Promise<PdfDocument | null> {
  const draft = pendingAmendment(application);
  if (!draft || !isAward(application)) return null;
  const lang = await agreementLang(ctx, application.id);
  const parts = await documentParts(
    ctx,
    application,
    draft,
    { act: amendmentWords.draft[lang], day: draft.day },
    lang,
  );
  return { ...amendmentContent(...parts, lang), at: new Date(draft.at) };
}

/** None of these can be the signed amendment. */
export async function* draftAndIssuedPdfs(
  hand: ActionContext,
  application: Application,
): AsyncGenerator<string> {
  const draft = await draftDocument(hand.ctx, application);
  if (draft) yield sha256(await renderDraft(hand.ctx, application, draft, 'pdf'));
  yield* issuedPdfs(hand, application);
}
