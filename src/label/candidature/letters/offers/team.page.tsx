import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import { mailConditions } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { uninvitableAmong } from '#people/public.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { letterCrumbs, supportedCandidature } from '../access.page.ts';
import { teamFileRefusals } from '../files/messages.ts';
import { pdfResponse } from '../files/page.tsx';
import { letterFile } from '../files/rules.ts';
import { LetterSheet } from '../letter.component.tsx';
import { listingWords } from '../listing.messages.ts';
import { pairWords } from '../pairs/messages.ts';
import { repeatedLetter } from '../pairs/rules.ts';
import { lettersPath, offersPath, privateHeaders } from '../paths.rules.ts';
import { requestRefusals, requestWords } from '../requests/messages.ts';
import { storedRequests } from '../requests/queries.ts';
import type { TeamLetter } from '../requests/rules.ts';
import { decideOffers } from './decision.actions.ts';
import { offerWords } from './messages.ts';
import { countWaitingOffers, offerPdf, openOffers } from './queries.ts';
import { type Offer, offerKey } from './rules.ts';

const shownMax = 50;
const refusals = { ...requestRefusals, ...teamFileRefusals };

type CheckedOffer = Offer & { readonly repeats: TeamLetter | undefined };

interface Offers {
  readonly candidature: Candidature;
  readonly offers: readonly CheckedOffer[];
  /** For the buttons under one letter. */
  readonly only?: Offer;
}

async function load(visit: Visit): Promise<Offers> {
  const candidature = await supportedCandidature(visit);
  const offers = await openOffers(visit.ctx, candidature.id);
  const hiddenFromDemo = new Set(
    await uninvitableAmong(
      visit,
      offers.map((one) => one.email),
    ),
  );
  const requests = offers.length > 0 ? await storedRequests(visit.ctx, candidature.id) : [];
  const checked = (one: Offer): CheckedOffer => ({
    ...one,
    repeats: repeatedLetter({ ...one.content, email: one.email, actorSlug: null }, requests),
  });
  return { candidature, offers: offers.filter((one) => !hiddenFromDemo.has(one.email)).map(checked) };
}

function buttons(lang: Lang, only: Offer | undefined): Button[] {
  const accept = {
    label: offerWords.accept[lang],
    name: 'decision',
    value: 'accepted',
    kind: 'secondary',
  } as const;
  const decline = {
    label: offerWords.decline[lang],
    name: 'decision',
    value: 'declined',
    kind: 'quiet',
  } as const;
  return only?.state === 'declined' ? [accept] : [accept, decline];
}

export const offerDecision: DeclaredForm<Offers> = fieldForm({
  load,
  fields: (_: Visit, { offers, only }: Offers) => ({
    offers: ask
      .several(requestWords.organisations, offers, (one, lang) => ({
        value: offerKey(one),
        label: one.content.structureName + (one.repeats ? ` (${pairWords.likelyDuplicate[lang]})` : ''),
      }))
      .askedIf(!only),
    decision: ask
      .hidden()
      .parse((text) => (['accepted', 'declined'] as const).find((one) => one === text), 'REQUIRED'),
  }),
  form: ({ lang }, { candidature, only }) => ({
    path: offersPath(candidature.slug),
    button: buttons(lang, only),
    ...(only
      ? { hidden: { offers: offerKey(only) }, about: only.content.structureName }
      : { folded: offerWords.several[lang] }),
  }),
  mails: (_, { only }) =>
    only?.confirmedAt === null
      ? null
      : { to: only ? 1 : offerWords.eachSignatory, when: mailConditions.accepted },
  act: async (visit, { candidature }, { values }) => {
    const done = await decideOffers(visit, candidature, values.offers, values.decision);
    if (done.ok) return done;
    return refuse(
      ...done.refusals.map(({ row, refusal: code }) => ({
        code,
        field: null,
        sentence: `${refusals[code]?.[visit.lang]} (${row.content.structureName})`,
      })),
    );
  },
  refusals,
  next: async (_, { ctx }, { candidature: { id, slug } }) =>
    (await countWaitingOffers(ctx, id)) > 0 ? offersPath(slug) : lettersPath(slug),
  back: (_, { candidature }) => offersPath(candidature.slug),
});

function OfferedLetter({
  visit,
  candidature,
  offer,
}: {
  visit: Visit;
  candidature: Candidature;
  offer: CheckedOffer;
}): VNode {
  const w = inLang(offerWords, visit.lang);
  const { id, content, email, at, confirmedAt, repeats } = offer;
  return (
    <section class="stack" data-gap="small">
      <h2>{content.structureName}</h2>
      <p>
        {email} ({confirmedAt ? w.confirmedAddress : <strong>{w.uncheckedAddress}</strong>}).{' '}
        {listingWords[content.isListed ? 'listed' : 'unlisted'][visit.lang]}
      </p>
      {repeats && (
        <Notice
          kind="warning"
          title={pairWords.likelyDuplicate[visit.lang]}
          text={pairWords.alreadySigned[visit.lang](repeats.signatoryName, repeats.structureName)}
        />
      )}
      <LetterSheet
        visit={visit}
        letter={{ ...content, signedAt: confirmedAt ?? at }}
        folder={`${offersPath(candidature.slug)}/${id}`}
      />
      <offerDecision.Form visit={visit} thing={{ candidature, offers: [offer], only: offer }} />
    </section>
  );
}

export const showOffers: Screen = async (visit) => {
  const w = inLang(offerWords, visit.lang);
  const { candidature, offers } = await load(visit);
  const waiting = offers.filter((one) => one.state === 'waiting').slice(0, shownMax);
  const declined = offers.filter((one) => one.state === 'declined').slice(-shownMax);
  const draw = (offer: CheckedOffer): VNode => (
    <OfferedLetter key={offer.id} {...{ visit, candidature, offer }} />
  );
  return page(visit, {
    title: w.title,
    heading: {},
    crumbs: letterCrumbs(visit, candidature),
    headers: privateHeaders,
    body: (
      <>
        {waiting.length === 0 && <p>{w.none}</p>}
        {waiting.length > 1 && <offerDecision.Form visit={visit} thing={{ candidature, offers: waiting }} />}
        {waiting.map(draw)}
        {declined.length > 0 && (
          <Fold title={w.declinedOnes} compact>
            {declined.map(draw)}
          </Fold>
        )}
      </>
    ),
  });
};

export async function offeredPdf({ ctx }: Visit, offer: Offer): Promise<Response> {
  return pdfResponse(found(await offerPdf(ctx, offer)), found(letterFile(offer.content)).filename);
}

export const downloadOffer: Screen = async (visit) =>
  offeredPdf(visit, found((await load(visit)).offers.find(({ id }) => id === visit.params['id'])));
