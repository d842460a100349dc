// The clerk's forms for proxies, interests, requests for a ballot and the type of an item.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { declareInterest, interestIn } from '../attendance/interests.actions.ts';
import { giveProxy, leaveIn } from '../attendance/proxies.actions.ts';
import { replaceRapporteur } from '../attendance/rapporteur.actions.ts';
import { maternityRule } from '../law/dated-law.rules.ts';
import { kindChoices } from '../law/item-kind.messages.ts';
import { itemKinds, kindIn } from '../law/item-kind.rules.ts';
import { declarationsOffered } from '../model/declarations.rules.ts';
import { itemsToReassign } from '../model/rapporteur.rules.ts';
import { seatChoices, seatName } from '../model/seat-names.rules.ts';
import {
  currentItem,
  type ItemNow,
  presentSeats,
  type SeatNow,
  type SittingNow,
} from '../model/sitting.rules.ts';
import { sittingDay } from '../sittings/day.rules.ts';
import { isKindOpen } from '../sittings/item.rules.ts';
import { classifyItem } from '../sittings/item-kind.actions.ts';
import { NameSearch } from '../sittings/name-search.component.tsx';
import { namedSittingOf } from '../sittings/names.page.ts';
import { addressOf } from '../sittings/request.page.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import { requestBallot } from '../votes/call.actions.ts';
import { numberIn, seatNumbersIn, withLaw } from './form-reading.page.ts';

const onVoicesPage = {
  load: (visit: Visit): Promise<SittingNow> => namedSittingOf(visit, 'presence.note'),
  back: (_visit: Visit, sitting: SittingNow): string => addressOf(sitting, '/pouvoirs'),
  refusals: {},
};

export function itemChoices(lang: Lang, items: readonly ItemNow[]): Choice[] {
  return items.map((item) => ({ value: String(item.rank), label: `${item.rank}. ${item.title[lang]}` }));
}

export function itemQuestion(lang: Lang, items: readonly ItemNow[]): Question {
  return {
    kind: 'choice',
    name: 'rank',
    label: voiceWords.item[lang],
    prompt: false,
    choices: itemChoices(lang, items),
  };
}

/** Boxes for several members under a search box. The form needs `data: { members }`. */
export function memberTicks(lang: Lang, label: string, seats: readonly SeatNow[]): Question[] {
  const search = (
    <NameSearch lang={lang} id="member-search" rows="[data-members] .choice:has([name=seats])" />
  );
  return [
    { kind: 'note', name: 'search', label, content: search },
    { kind: 'ticks', name: 'seats', label, choices: seatChoices(seats, lang) },
  ];
}

function dayOf({ ctx }: Visit, sitting: SittingNow): string {
  return sittingDay(sitting, civilDay(ctx.now()));
}

export const proxyForm = declareForm({
  ...onVoicesPage,
  form: (visit, sitting) => {
    const w = inLang(voiceWords, visit.lang);
    const choices = seatChoices(sitting.seats, visit.lang);
    const questions: Question[] = [
      { kind: 'picker', name: 'grantor', label: w.grantorSeat, choices },
      { kind: 'picker', name: 'holder', label: w.holderSeat, choices },
      { kind: 'day', name: 'writtenOn', label: w.writtenOn },
      { kind: 'tick', name: 'illness', value: 'certified', label: w.illness, hint: w.illnessHint },
    ];
    if (maternityRule(dayOf(visit, sitting)))
      questions.push({ kind: 'tick', name: 'maternity', label: w.maternity, hint: w.maternityHint });
    return {
      path: addressOf(sitting, '/pouvoirs'),
      questions,
      button: { label: w.giveProxy, kind: 'secondary' },
    };
  },
  act: async ({ ctx, viewer, lang }, { slug }, { form, once }) => {
    const writtenOn = form.text('writtenOn');
    const done = await giveProxy(ctx, viewer, {
      slug,
      grantor: numberIn(form.text('grantor')),
      holder: numberIn(form.text('holder')),
      writtenOn: isPlainDate(writtenOn) ? writtenOn : null,
      illness: leaveIn(form.values),
      once,
    });
    return withLaw(done, lang);
  },
  faultFields: {
    SEAT_UNKNOWN: 'grantor',
    GRANTOR_PRESENT: 'grantor',
    PROXY_ALREADY_GIVEN: 'grantor',
    HOLDER_UNKNOWN: 'holder',
    PROXY_HOLDER_HAS_ANOTHER: 'holder',
    DATE_INVALID: 'writtenOn',
    WRITTEN_LATER: 'writtenOn',
  },
});

export const interestForm = declareForm({
  ...onVoicesPage,
  form: (visit, sitting) => {
    const w = inLang(voiceWords, visit.lang);
    const hints = {
      personal_interest: w.personalHint,
      designated_by_law: w.designatedHint,
      representative: w.representativeHint,
      several_mandates: w.severalMandatesHint,
      exempt_body: w.exemptBodyHint,
      procurement: w.procurementHint,
    };
    const kinds = declarationsOffered(sitting, dayOf(visit, sitting)).map((value) => ({
      value,
      label: w[value],
      hint: hints[value],
    }));
    const items = sitting.items.filter(
      (one) => one.state === 'scheduled' || one.state === 'under_discussion',
    );
    return {
      path: addressOf(sitting, '/interets'),
      questions: [
        itemQuestion(visit.lang, items),
        { kind: 'picker', name: 'seat', label: w.member, choices: seatChoices(sitting.seats, visit.lang) },
        { kind: 'radio', name: 'kind', label: w.kind, choices: kinds },
      ],
      button: { label: w.declare, kind: 'secondary' },
    };
  },
  act: async ({ ctx, viewer, lang }, { slug }, { form, once }) => {
    const done = await declareInterest(ctx, viewer, {
      slug,
      rank: numberIn(form.text('rank')),
      seat: numberIn(form.text('seat')),
      kind: interestIn(form.text('kind')),
      once,
    });
    return withLaw(done, lang);
  },
  faultFields: { SEAT_UNKNOWN: 'seat', RECUSAL_KIND_MISSING: 'kind' },
});

export const requestForm = declareForm({
  ...onVoicesPage,
  form: ({ lang }, sitting) => {
    const w = inLang(voiceWords, lang);
    const wishes = choicesOf({ public: w.wantPublic, secret: w.wantSecret, none: w.wantNone });
    return {
      path: addressOf(sitting, '/demandes'),
      hidden: { rank: String(currentItem(sitting)?.rank ?? 0) },
      data: { members: 'yes' },
      questions: [
        ...memberTicks(lang, w.askingSeats, presentSeats(sitting)),
        { kind: 'radio', name: 'wanted', label: w.wanted, choices: wishes },
      ],
      values: { wanted: 'public' },
      button: { label: w.noteRequest, kind: 'secondary' },
    };
  },
  act: async ({ ctx, viewer, lang }, { slug }, { form, once }) => {
    const wanted = form.text('wanted');
    const done = await requestBallot(ctx, viewer, {
      slug,
      rank: numberIn(form.text('rank')),
      seats: seatNumbersIn(form),
      wanted: wanted === 'public' || wanted === 'secret' ? wanted : 'none',
      once,
    });
    return withLaw(done, lang);
  },
  faultFields: { SEAT_UNKNOWN: 'seats', VOTER_NOT_PRESENT: 'seats' },
});

export const kindForm = declareForm({
  ...onVoicesPage,
  form: ({ lang }, sitting) => {
    const w = inLang(voiceWords, lang);
    const choices = kindChoices(itemKinds, lang);
    return {
      path: addressOf(sitting, '/natures'),
      questions: [
        itemQuestion(lang, sitting.items.filter(isKindOpen)),
        { kind: 'choice', name: 'kind', label: w.kindOfItem, prompt: false, choices },
      ],
      button: { label: w.classify, kind: 'secondary' },
    };
  },
  act: async ({ ctx, viewer, lang }, { slug }, { form, once }) => {
    const given = { slug, rank: numberIn(form.text('rank')), kind: kindIn(form.text('kind')), once };
    return withLaw(await classifyItem(ctx, viewer, { ...given, event: 'item.classified' }), lang);
  },
});

export const rapporteurForm = declareForm({
  ...onVoicesPage,
  form: ({ lang }, sitting) => {
    const w = inLang(voiceWords, lang);
    return {
      path: addressOf(sitting, '/rapporteurs'),
      questions: [
        itemQuestion(lang, itemsToReassign(sitting)),
        {
          kind: 'picker',
          name: 'rapporteur',
          label: w.newRapporteur,
          choices: seatChoices(sitting.seats, lang),
        },
      ],
      button: { label: w.replaceRapporteur, kind: 'secondary' },
    };
  },
  act: async ({ ctx, viewer, lang }, { slug, seats }, { form, once }) => {
    const seat = seats.find((one) => one.number === numberIn(form.text('rapporteur')));
    const member = seat ? { seat: seat.number, name: seatName(seat, 'fr') } : null;
    return withLaw(
      await replaceRapporteur(ctx, viewer, { slug, rank: numberIn(form.text('rank')), member, once }),
      lang,
    );
  },
});
