// Whom a form mails, as it says above its buttons.
import type { Lang, Said } from '../base/i18n.ts';
import { formatNumber } from '../base/numbers.ts';

export interface Mailed {
  /** How many people. Words stand for a number that depends on what is typed. */
  readonly to: number | Said;
  /** The condition, as the start of a sentence. */
  readonly when?: Said | undefined;
  readonly atMost?: boolean;
}

/** A function runs only if the form is shown. Null: it mails nobody. */
export type Mails<Args extends unknown[] = []> =
  Mailed | null | ((...args: Args) => Mailed | null | Promise<Mailed | null>);

export const mailConditions = {
  accepted: { fr: 'Si vous acceptez', en: 'If you accept' },
  submitted: { fr: 'Au dépôt du dossier', en: 'When you submit the application' },
  published: { fr: 'À la publication', en: 'When you publish' },
  confirmed: { fr: 'À la confirmation', en: 'When you confirm' },
  notified: { fr: 'Si vous avez choisi de les prévenir', en: 'If you chose to tell them' },
  addressGiven: { fr: 'Si une adresse est saisie', en: 'If an address is entered' },
  addressChanged: { fr: 'Si l’adresse change', en: 'If the address changes' },
  closingChanged: { fr: 'Si la clôture change', en: 'If the deadline changes' },
  dayChanged: { fr: 'Si la date change', en: 'If the date changes' },
  accessGiven: { fr: 'Si vous donnez un accès ou un rôle', en: 'If you give access or a role' },
} as const satisfies Record<string, Said>;

export const toOne: Mailed = { to: 1 };

/** For a form that mails the person who fills it in. */
export const toSelf: Mailed = { to: { fr: 'votre adresse', en: 'your address' } };

/** For a form that undoes or corrects what a mail announced. */
export const toThoseTold: Mailed = {
  to: { fr: 'chaque personne déjà prévenue', en: 'each person who was already told' },
};

export const toEachAddress: Mailed = { to: { fr: 'chaque adresse saisie', en: 'each address entered' } };

function peopleText(count: number, atMost: boolean, lang: Lang): string {
  const number = formatNumber(count, lang);
  if (lang === 'fr')
    return `${number}\u00a0${count === 1 ? 'personne' : 'personnes'}${atMost ? ' au plus' : ''}`;
  return `${atMost ? 'up to ' : ''}${number} ${count === 1 ? 'person' : 'people'}`;
}

export function mailedText({ to, when, atMost = false }: Mailed, lang: Lang): string {
  const isOneOrNone = atMost && to === 1;
  const verb = isOneOrNone ? { fr: 'pourra être', en: 'may be' } : { fr: 'sera', en: 'will be' };
  const people = typeof to === 'number' ? peopleText(to, atMost && !isOneOrNone, lang) : to[lang];
  if (lang === 'fr') return `${when ? `${when.fr}, un` : 'Un'} e-mail ${verb.fr} envoyé à ${people}.`;
  return `${when ? `${when.en}, an` : 'An'} email ${verb.en} sent to ${people}.`;
}

export const missingMailWords = {
  title: { fr: 'Ce site n’envoie pas de courriel.', en: 'This site does not send email.' },
  notSent: {
    fr: 'Aucun courriel n’est parti : ce site n’en envoie pas.',
    en: 'No email was sent: this site does not send any.',
  },
  askTeam: { fr: 'Contactez directement l’équipe.', en: 'Contact the team directly.' },
  tellThem: {
    fr: 'Prévenez vous-même les personnes concernées.',
    en: 'You will need to notify the people concerned yourself.',
  },
} as const satisfies Record<string, Said>;
