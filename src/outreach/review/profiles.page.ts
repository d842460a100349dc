// Links the selected winners to the directory, and copies their answers to their profiles.
import { nameWithAddress } from '#kit/base/email.ts';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { mailConditions } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import { selectedRows } from '#kit/lists/rows.ts';
import { profileFaultText } from '#register/parts.tsx';
import { inState } from '../calls/application.rules.ts';
import { callPath, editPath, type PlaceCall } from '../calls/call.rules.ts';
import { type Candidate, doubtsAbout } from '../winners/links.rules.ts';
import { winnerRefusals } from '../winners/messages.ts';
import { answerLabel, figureBoxes, offerHash, textBoxes } from '../winners/offer-fields.component.ts';
import { type Completion, completeProfiles, type FillProfile } from '../winners/profiles.actions.ts';
import { profileRefusals, profileWords } from '../winners/profiles.messages.ts';
import { type WinnerOffer, winnerOffers } from '../winners/profiles.queries.ts';
import { readMatcher } from '../winners/queries.ts';
import { applicationList } from './list.page.tsx';

export type { FillProfile };

interface Doubt {
  readonly id: string;
  readonly name: string;
  readonly candidates: readonly Candidate[];
}

interface Selection {
  readonly call: PlaceCall;
  readonly doubts: readonly Doubt[];
  readonly offers: readonly WinnerOffer[];
  /** The hash of all that the page proposes. */
  readonly shown: string;
}

async function load(visit: Visit): Promise<Selection> {
  const list = await applicationList(visit);
  const { call } = list;
  const winners = inState(await selectedRows(visit, list), 'chosen');
  const match = await readMatcher(visit.ctx, call);
  const doubts = winners
    .map((one) => ({ ...one, candidates: doubtsAbout(match, one) }))
    .filter((one) => one.candidates.length > 0);
  const offers = await winnerOffers(visit, call, winners);
  const shown = offerHash(offers);
  return { call, doubts, offers, shown };
}

function linkField({ id, name, candidates }: Doubt, lang: Lang): FormField<Completion['links'][number]> {
  const names = Object.fromEntries(candidates.map((one) => [one.id, `${one.name} (/acteurs/${one.slug})`]));
  return ask
    .choice(profileWords.which[lang](name), names, { hint: profileWords.whichHint })
    .named(`link-${id}`)
    .map((actorId) => ({ id, actorId }))
    .optional();
}

function offerField(winner: WinnerOffer, lang: Lang): FormField<WinnerOffer> {
  const w = inLang(profileWords, lang);
  const { id, offer } = winner;
  const known = offer.contacts
    .flatMap(({ name, email }) => (email ? nameWithAddress({ name, email }) : (name ?? [])))
    .slice(0, 3)
    .join(', ');
  const boxes = {
    changes: textBoxes(id, offer.changes, lang),
    logo: ask
      .tick(w.logo, { hint: offer.logo?.filename })
      .map((isTicked) => (isTicked ? offer.logo : null), Boolean)
      .named(`logo-${id}`)
      .askedIf(offer.logo !== null),
    notes: ask.each(offer.refused, ({ field, code, text }) =>
      ask
        .note(`${w.refused(answerLabel(field, lang), text)} ${profileFaultText(code, lang)}`)
        .named(`refused-${field}-${id}`),
    ),
    figures: figureBoxes(id, offer.figures, lang),
    newcomers: ask.ticked(offer.newcomers, ({ name, email }) =>
      ask
        .tick(w.access(nameWithAddress({ name, email })), {
          hint: [
            offer.strangers.includes(email) && w.stranger,
            known !== '' && w.knownContacts(known),
            offer.hasManager ? w.hasManager : w.asManager,
          ]
            .filter(Boolean)
            .join(' '),
        })
        .named(`access-${sha256(email).slice(0, 12)}-${id}`),
    ),
  };
  return ask.group(boxes).map<WinnerOffer>(
    (ticked) => ({ ...winner, offer: { ...offer, ...ticked } }),
    (one) => ({ ...one.offer, notes: [] }),
  );
}

function fields(
  { lang }: Visit,
  { doubts, offers, shown }: Selection,
): FormField<Completion & { shown: string }> {
  return ask
    .group({
      shown: ask.hidden(),
      links: ask.each(doubts, (one) => linkField(one, lang)),
      offers: ask.each(
        offers,
        (one) => ask.section(one.offer.company.name, { boxes: offerField(one, lang) }).boxes,
      ),
    })
    .check((sent) => sent.shown !== shown && 'OFFER_CHANGED');
}

/** Nothing is ticked for a company that has a manager, or when a stranger may have applied in its name. */
function proposed(winner: WinnerOffer): WinnerOffer {
  const { offer } = winner;
  return offer.hasManager || offer.strangers.length > 0
    ? { ...winner, offer: { ...offer, changes: [], logo: null, figures: [], newcomers: [] } }
    : winner;
}

/** /places/:slug/edition?act=profiles, with a selection of the call's applications. */
export function profilesForm(fill: FillProfile): ActScreens {
  return fieldScreens({
    load,
    fields,
    page: ({ lang, url }, { call, doubts, offers, shown }) => ({
      title: profileWords.title[lang],
      lead: offers.length > 0 ? profileWords.lead[lang] : undefined,
      path: editPath(call) + url.search,
      crumbs: [{ path: callPath(call), label: call.title[lang] }],
      closed: doubts.length + offers.length === 0 ? profileWords.nothing[lang] : null,
      hidden: { shown },
      values: { offers: offers.map(proposed) },
      button: profileWords.save[lang],
    }),
    mails: { to: profileWords.mailed, when: mailConditions.accessGiven },
    act: (visit, { call }, sent) => completeProfiles(visit, call, fill, sent),
    refusals: { ...winnerRefusals, ...profileRefusals } as Readonly<Record<string, Said>>,
    next: (_done, _visit, { call, doubts }) =>
      doubts.length > 0
        ? `${editPath(call)}?act=profiles&${doubts.map(({ id }) => `ligne=${id}`).join('&')}`
        : callPath(call),
  });
}
