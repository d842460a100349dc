// « Soutenir la candidature », and the link by which its sender confirms the letter.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ValueOf } from '#kit/fields/grouped-fields.ts';
import { paperField } from '#kit/fields/image-fields.ts';
import type { FileLimits } from '#kit/files/incoming-file.ts';
import { codeOf } from '#kit/forms/faults.ts';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import { toSelf } from '#kit/forms/mailed.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { MailNotice } from '#people/parts.tsx';
import { closedLinkPage } from '../letters/closed-link.page.tsx';
import { deadlineText } from '../letters/deadline/messages.ts';
import { letterDeadline } from '../letters/deadline/queries.ts';
import { bodyField, listingField, signerFields } from '../letters/fields.component.ts';
import { pdfLetter } from '../letters/files/rules.ts';
import { DataUse, LetterSheet } from '../letters/letter.component.tsx';
import { letterBodyMax } from '../letters/letter-form.rules.ts';
import { textIn, withOrganisation } from '../letters/model/rules.ts';
import { confirmOffer, offerLetter, withdrawOffer } from '../letters/offers/actions.ts';
import { offerRefusals, offerWords } from '../letters/offers/messages.ts';
import { personalWords } from '../letters/offers/personal.messages.ts';
import { findOffer } from '../letters/offers/queries.ts';
import { isUndecided, type Offer, type OfferContent, offerLimits } from '../letters/offers/rules.ts';
import { offeredPdf } from '../letters/offers/team.page.tsx';
import { privateHeaders } from '../letters/paths.rules.ts';
import { letterSigningWords } from '../letters/signing.messages.ts';
import { announcedAt } from './public.page.tsx';
import { listAnnounced, takesOffers } from './queries.ts';
import { offersPersonalSupport, personalSupportPath, publicPath, supportPath } from './rules.ts';

const pdfLimits: FileLimits = { maxBytes: offerLimits.pdfBytes, allowed: ['pdf'] };
const missingText = { field: 'body', code: 'BODY_REQUIRED' } as const;

const letterFields = {
  isListed: listingField,
  body: bodyField.ifBlank(''),
  files: paperField(offerWords.pdf, offerWords.pdfHint).optional(),
};

/** Null without a text or a PDF. A new PDF replaces the text, and a text replaces the PDF that was `kept`. */
function contentOf(
  typed: ValueOf<typeof signerFields & typeof letterFields>,
  lang: Lang,
  kept?: string,
): OfferContent | null {
  const { structureName, signatoryName, capacity, isListed, files } = typed;
  const signer = { structureName, signatoryName, capacity, promise: null };
  const hash = files?.sha256 ?? (typed.body === '' ? kept : undefined);
  if (hash) return { ...pdfLetter(signer, hash, 'signatory', lang), isListed, lang };
  const merged = withOrganisation(typed.body, structureName);
  const body = merged.length > letterBodyMax ? typed.body : merged;
  return body === '' ? null : { ...signer, body, publication: 'withheld', isListed, lang };
}

export const offerForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const announced = found(await announcedAt(visit));
    return {
      ...announced,
      isOpen: await takesOffers(visit.ctx, announced),
      deadline: await letterDeadline(visit.ctx, announced.id),
    };
  },
  files: pdfLimits,
  fields: { ...signerFields, email: ask.email(offerWords.email, { autocomplete: 'email' }), ...letterFields },
  page: (visit, { slug, content, isOpen, isExternal, deadline }) => {
    const { lang, site, url } = visit;
    const w = inLang(offerWords, lang);
    const isSent = url.searchParams.has('envoi');
    const thanks = ifMailed(visit, w.checkMail(offerLimits.unconfirmedDays), w.waiting);
    return {
      title: w.support,
      lead: (isOpen && `${deadlineText(deadline, lang)} ${isSent ? '' : w.lead}`.trim()) || undefined,
      crumbs: [{ path: publicPath(slug), label: content.title[lang] }],
      closed: isOpen ? null : w.closed,
      sent: isSent ? thanks : null,
      before: isOpen && !isSent && offersPersonalSupport(content, site.mail) && (
        <p>
          {personalWords.instead[lang]}{' '}
          <a href={visit.href(personalSupportPath(slug))}>{personalWords.title[lang]}</a>
        </p>
      ),
      values: { body: content.model && textIn(content.model, lang) },
      button: w.send,
      after: isSent ? (
        site.mail === 'outbox' && <MailNotice visit={visit} forCompany />
      ) : (
        <DataUse visit={visit} isExternal={isExternal} />
      ),
    };
  },
  mails: toSelf,
  act: async (visit, announced, { values, key }) => {
    if (!announced.isOpen) return refuse('FILE_CLOSED');
    const content = contentOf(values, visit.lang);
    if (!content) return refuse(missingText);
    const sent = { content, file: values.files, email: values.email, once: key };
    const done = await offerLetter(visit, { ...announced, title: announced.content.title }, sent);
    return !done.ok && done.refusals.map(codeOf).includes('ALREADY_DONE') ? ok(null) : done;
  },
  refusals: offerRefusals,
  next: (_done, _visit, { slug }) => `${supportPath(slug)}?envoi`,
});

function offerAt({ ctx, params }: Visit): Promise<Offer | undefined> {
  return findOffer(ctx, params['token'] ?? '');
}

const ownOffer = fieldScreens({
  load: async (visit) => {
    const offer = found(await offerAt(visit));
    const announced = (await listAnnounced(visit.ctx)).find(({ id }) => id === offer.candidatureId);
    const crumbs = announced
      ? [{ path: publicPath(announced.slug), label: announced.content.title[visit.lang] }]
      : [];
    return { offer, crumbs, deadline: await letterDeadline(visit.ctx, offer.candidatureId) };
  },
  files: pdfLimits,
  fields: {
    act: ask.hidden(),
    ...ask.section(offerWords.edit, { ...signerFields, ...letterFields }, { folded: 'always' }),
  },
  page: (visit, { offer, crumbs, deadline }) => {
    const w = inLang(offerWords, visit.lang);
    const { state, content } = offer;
    const shared = { title: w.own, crumbs, headers: privateHeaders };
    const sheet = <LetterSheet visit={visit} letter={{ ...content, signedAt: offer.confirmedAt }} />;
    // An accepted letter has its own link.
    if (!isUndecided(offer)) return { ...shared, closed: w[state], after: state === 'declined' && sheet };
    return {
      ...shared,
      lead: (state === 'unconfirmed' && deadlineText(deadline, visit.lang)) || undefined,
      notice: { kind: state === 'waiting' ? 'success' : 'info', text: w[state] },
      before: sheet,
      intro: letterSigningWords.signMeans[visit.lang],
      saved: { ...content, body: content.fileSha256 ? '' : content.body },
      button: [
        state === 'waiting' ? { label: w.saveChanges, kind: 'secondary' } : { label: w.confirm },
        { label: w.withdraw, kind: 'quiet', name: 'act', value: 'withdraw' },
      ],
    };
  },
  act: async ({ ctx }, { offer }, { values }) => {
    if (values.act === 'withdraw') return withdrawOffer(ctx, offer);
    const content = contentOf(values, offer.content.lang, offer.content.fileSha256);
    return content ? confirmOffer(ctx, offer, { content, file: values.files }) : refuse(missingText);
  },
  refusals: offerRefusals,
  next: async (_, visit, { crumbs }) => ((await offerAt(visit)) ? visit.path : (crumbs[0]?.path ?? '/')),
});

export const ownOfferForm: ActScreens = {
  ...ownOffer,
  show: async (visit) =>
    (await offerAt(visit)) ? ownOffer.show(visit) : closedLinkPage(visit, { door: 'unknown' }),
};

export const downloadOwnOffer: Screen = async (visit) => offeredPdf(visit, found(await offerAt(visit)));
