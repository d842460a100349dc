// What delegates, applicants and visitors are told when a mission changes.
import { de } from '#kit/base/grammar.ts';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import type { MissionPlan } from '../core/model.rules.ts';
import { tripLine } from '../core/trip.messages.ts';

export const newsWords = {
  tellAll: {
    fr: 'Prévenir les entreprises, les candidats et les visiteurs qui ont demandé un rendez-vous',
    en: 'Tell the companies, the applicants and the visitors who asked for a meeting',
  },
  tellAllAndFunder: {
    fr: 'Prévenir le financeur, les entreprises, les candidats et les visiteurs qui ont demandé un rendez-vous',
    en: 'Tell the funder, the companies, the applicants and the visitors who asked for a meeting',
  },
  tellCompanies: {
    fr: 'Prévenir les entreprises concernées, et les visiteurs qui leur ont demandé un rendez-vous',
    en: 'Tell the companies concerned, and the visitors who asked to meet them',
  },
  tellVisitors: {
    fr: 'Prévenir les visiteurs qui ont demandé un rendez-vous',
    en: 'Tell the visitors who asked for a meeting',
  },
  noAddress: {
    fr: (names: string) => `Aucune adresse utilisable pour : ${names}. Prévenez-les vous-même.`,
    en: (names: string) => `No address to write to for: ${names}. You will need to tell them yourself.`,
  },
  ifPlanChanges: {
    fr: 'Si la case est cochée et que le nom, le lieu ou les dates d’une mission à venir changent',
    en: 'If the box is ticked and the name, place or dates of a coming mission change',
  },
  ifStandChanges: {
    fr: 'Si la case est cochée et qu’un stand change',
    en: 'If the box is ticked and a stand changes',
  },
  thoseConcerned: { fr: 'chaque personne concernée', en: 'each person concerned' },
  cancelled: { fr: 'Cette mission est annulée.', en: 'This mission is cancelled.' },
  cancelledOn: {
    fr: (day: string) => `Cette mission a été annulée le ${day}.`,
    en: (day: string) => `This mission was cancelled on ${day}.`,
  },
  withdrawnOn: {
    fr: (day: string) => `Cette page a été retirée le ${day}.`,
    en: (day: string) => `This page was withdrawn on ${day}.`,
  },
  award: {
    fr: (name: string) => `Aide qui finance cette mission : ${name}`,
    en: (name: string) => `Award that funds this mission: ${name}`,
  },
  company: { fr: (name: string) => `Entreprise : ${name}`, en: (name: string) => `Company: ${name}` },
} as const;

export const newsSubjects = {
  dates: { fr: 'nouvelles dates', en: 'new dates' },
  place: { fr: 'nouveau lieu', en: 'new place' },
  name: { fr: 'nouveau nom', en: 'new name' },
  cancelled: { fr: 'mission annulée', en: 'mission cancelled' },
  restored: { fr: 'mission rétablie', en: 'mission back on' },
  joined: { fr: 'inscription dans la délégation', en: 'added to the delegation' },
  left: { fr: 'retrait de la délégation', en: 'removed from the delegation' },
  stand: { fr: 'changement de stand', en: 'stand changed' },
} as const;

export type NewsKind = keyof typeof newsSubjects;

const sentences = {
  changed: {
    fr: (before: string) => `La mission a changé. Elle était annoncée ainsi : ${before}.`,
    en: (before: string) => `The mission has changed. It had been announced as: ${before}.`,
  },
  reason: { fr: (reason: string) => `Motif : ${reason}`, en: (reason: string) => `Reason: ${reason}` },
  restored: {
    fr: 'La mission, qui avait été annulée, est rétablie.',
    en: 'The mission, which had been cancelled, is back on.',
  },
  joined: {
    fr: (company: string) => `${company} fait partie de la délégation.`,
    en: (company: string) => `${company} is part of the delegation.`,
  },
  left: {
    fr: (company: string) => `${company} ne figure plus dans la délégation.`,
    en: (company: string) => `${company} is no longer listed in the delegation.`,
  },
  stand: {
    fr: (company: string) => `Le stand ${de(company)} a été attribué, changé ou retiré.`,
    en: (company: string) => `The stand of ${company} has been assigned, changed or removed.`,
  },
} as const;

/** It follows the mission's present name, place and dates. */
export interface News {
  readonly kinds: readonly NewsKind[];
  text(company: string, lang: Lang): string;
}

export function newsSubject({ name }: MissionPlan, { kinds }: News): Said {
  const what = (lang: Lang): string => kinds.map((kind) => newsSubjects[kind][lang]).join(', ');
  return { fr: `${name.fr} : ${what('fr')}`, en: `${name.en}: ${what('en')}` };
}

/** Null if nothing changed that people plan around. */
export function planNews(before: MissionPlan, after: MissionPlan): News | null {
  const changes = {
    dates: before.startsOn !== after.startsOn || before.endsOn !== after.endsOn,
    place: before.city !== after.city || before.country !== after.country,
    name: before.name.fr !== after.name.fr,
  };
  const kinds = (['dates', 'place', 'name'] as const).filter((kind) => changes[kind]);
  return kinds.length > 0
    ? { kinds, text: (_, lang) => sentences.changed[lang](tripLine(before, lang)) }
    : null;
}

export function stateNews(kind: 'cancelled' | 'restored', reason: string): News {
  return {
    kinds: [kind],
    text: (_, lang) => {
      const w = inLang(sentences, lang);
      return kind === 'restored' ? `${w.restored}\n${w.reason(reason)}` : w.reason(reason);
    },
  };
}

export function memberNews(kind: 'joined' | 'left' | 'stand'): News {
  return { kinds: [kind], text: (company, lang) => sentences[kind][lang](company) };
}

/** A correction stores its reason in one language. */
export function mergeReason({ name }: MissionPlan): string {
  return `Fusionnée avec « ${name.fr} ».`;
}
