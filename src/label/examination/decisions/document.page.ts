import { pieceStream, piecesOf } from '#evidence/public.ts';
import { currentCheckpoint, withCheckpoint } from '#journal/public.ts';
import { type Lang, languages } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { may, roleNames } from '#kit/context/viewer.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import { createQueue } from '#kit/http/in-turn.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import { letterheadOf, programmeLetterhead } from '#people/public.ts';
import { knownCandidature } from '../../candidature/candidatures/access.page.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { nextActNumber } from './act-number.queries.ts';
import { notified } from './decision.component.tsx';
import { actFilename, actSlot, actSubject, type KeptAct, letterSlot } from './decision.rules.ts';
import { type ActFacts, decisionDocument, extractDocument } from './document.component.ts';
import { givesLabel } from './grants.rules.ts';
import { actDates, letterDocument, letterText } from './letter.page.tsx';
import { actLabels, presentText, readDecisions } from './queries.ts';
import { callAtSubmission, decisionRecord, renewalFiledBefore } from './record.queries.ts';
import type { KeepAct } from './signing.actions.ts';

/**
 * GET /candidatures/:slug/decisions/:number/acte.pdf: the act as it was signed, byte for byte. It names its author: for the team and
 * for those who examine and decide; the public reads its extract. With `?document=lettre`, the letter
 * that notified it.
 */
export const downloadDecision: Screen = async (visit) => {
  const { ctx, viewer, lang, params } = visit;
  const candidature = await knownCandidature(visit);
  const ours = may(viewer, labelPermissions, 'candidature.edit', candidature.organisationId);
  if (!ours && !may(viewer, officePermissions, 'instruction.read')) throw new Stop('NOT_FOUND');
  const decisions = await readDecisions(ctx, [candidature.id]);
  const taken = found(decisions.find((one) => one.act !== null && String(one.number) === params['number']));
  const pieces = await piecesOf(ctx, actSubject(taken.id));
  const slot = visit.url.searchParams.get('document') === 'lettre' ? letterSlot : actSlot(lang);
  return found(await pieceStream(ctx, found(pieces.find((one) => one.slot === slot))));
};

const queued = createQueue();

/** GET /candidatures/:slug/decisions/:number/extrait.pdf: for whoever may read the candidature's page. */
export const downloadExtract: Screen = queued(async (visit) => {
  const { ctx, lang, params } = visit;
  const candidature = await knownCandidature(visit);
  const decisions = notified(await readDecisions(ctx, [candidature.id]));
  const taken = found(decisions.find((one) => String(one.number) === params['number']));
  const { act } = taken;
  const signed = found((await piecesOf(ctx, actSubject(taken.id))).find((one) => one.slot === actSlot(lang)));
  const stored = presentText(taken);
  const text = { ...stored, outcome: present(stored.outcome, 'a signed decision has an outcome') };
  const application = text.outcome === 'renewed' ? await renewalFiledBefore(ctx, candidature, act.at) : null;
  // The label that is held today may not be the one that this act was about.
  const labels = text.label ? await actLabels(ctx, candidature, text, application ?? candidature) : noLabels;
  const document = extractDocument(lang, { candidature, text, ...act, ...labels }, signed.sha256);
  return download(
    await renderPdf(document, await programmeLetterhead(ctx)),
    `extrait-${signed.filename}`,
    mediaTypes.pdf,
  );
});

const noLabels = { label: null, insteadOf: null } as const;

/** Draws the act that this reader is about to sign, in both languages, and keeps its bytes: what is signed is what is served. */
export function keepAct(visit: Visit): KeepAct {
  const { ctx, viewer, site } = visit;
  return async (file, decision, application = file.candidature) => {
    const { candidature } = file;
    const at = ctx.now();
    const text = presentText(decision);
    const outcome = present(text.outcome, 'a decision that may be signed has an outcome');
    const acting = present(viewer.acting, 'a decision is signed under a mandate');
    const own = decision.steps.at(-1)?.capacity ?? null;
    const capacity = (lang: 'fr' | 'en') =>
      `${own ?? roleNames[acting.role][lang]}, ${acting.organisationName}`;
    const dates = actDates(candidature, { ...text, outcome }, at);
    const labels = await actLabels(ctx, candidature, text, application);
    const hasCredential =
      candidature.standing !== 'rehearsal' &&
      outcome !== 'refused' &&
      outcome !== 'sent_back' &&
      givesLabel(candidature.call.content.variants, labels.label?.key ?? candidature.variant);
    const number = await nextActNumber(ctx);
    const facts: ActFacts = {
      candidature: { ...candidature, call: application.call },
      ...{ number, text: { ...text, outcome }, ...dates },
      ...labels,
      record: await decisionRecord(ctx, application),
      atSubmission: await callAtSubmission(ctx, application),
      notice: decision.notices.at(-1) ?? null,
      report: file.reports.at(-1) ?? null,
      author: viewer.name ?? '',
      capacity: { fr: capacity('fr'), en: capacity('en') },
      credentialSite: hasCredential ? site.publicUrl : null,
    };
    const checkpoint = await currentCheckpoint(ctx);
    const letterhead = await letterheadOf(ctx, acting.organisationId);
    const store = async (lang: Lang, filename: string, document: PdfDocument): Promise<KeptAct> => {
      const bytes = await renderPdf(document, letterhead);
      const kept = { lang, filename, sha256: sha256(bytes), bytes: bytes.byteLength };
      await ctx.files.put(kept.sha256, bytes, mediaTypes.pdf);
      return kept;
    };
    const files: KeptAct[] = [];
    for (const lang of languages) {
      const document = withCheckpoint(decisionDocument(lang, facts), checkpoint);
      files.push(await store(lang, actFilename(candidature.slug, number, lang), document));
    }
    const signatory = { fr: `${facts.author}, ${capacity('fr')}`, en: `${facts.author}, ${capacity('en')}` };
    const freezeBaseline =
      hasCredential && outcome === 'labelled'
        ? await site.labelResults?.baselineWriter(visit, candidature)
        : undefined;
    const drafted = {
      ...dates,
      ...labels,
      number,
      capacity: facts.capacity,
      signatory,
      files,
      freezeBaseline,
    };
    if (!text.letter) return { ...drafted, letter: null };
    const { lang } = text.letter;
    const merged = await letterText(ctx, text.letter, {
      ...facts,
      signatory,
      issuer: acting.organisationName,
    });
    const filename = `notification-${candidature.slug}-${number}.pdf`;
    const letter = await store(lang, filename, letterDocument(lang, facts, merged));
    return { ...drafted, letter: { ...letter, text: merged } };
  };
}
