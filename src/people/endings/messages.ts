import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import { type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
import { roleNames } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { roleWithOrganisation } from '#kit/ui/organisation-name.ts';
import type { Ending } from './rules.ts';

export const endingWords = {
  role: {
    fr: (role: string, day: string) => `Le rôle « ${role} » n’aura plus de titulaire le ${day}`,
    en: (role: string, day: string) => `Nobody will hold the role “${role}” from ${day}`,
  },
  tokenExpiry: {
    fr: (name: string, day: string) => `Le jeton d’API « ${name} » expire le ${day}`,
    en: (name: string, day: string) => `The API token “${name}” expires on ${day}`,
  },
  tokenRole: {
    fr: (name: string, role: string, day: string) =>
      `Le jeton d’API « ${name} » perdra les droits du rôle « ${role} » le ${day}`,
    en: (name: string, role: string, day: string) =>
      `The API token “${name}” will lose the rights of the role “${role}” on ${day}`,
  },
  webhook: {
    fr: (host: string, role: string, day: string) =>
      `Le webhook vers ${host} s’arrêtera le ${day}, avec le rôle « ${role} »`,
    en: (host: string, role: string, day: string) =>
      `The webhook to ${host} will stop on ${day}, with the role “${role}”`,
  },
  several: {
    fr: (count: number) => `${count} accès prennent fin bientôt`,
    en: (count: number) => `${count} roles, tokens or webhooks end soon`,
  },
} as const;

export const remedies = {
  role: {
    fr: 'Une personne qui gère les rôles, comme l’administrateur du site, peut le prolonger ou inviter un successeur.',
    en: 'Somebody who manages roles, such as the site’s administrator, can extend it or invite a successor.',
  },
  tokenExpiry: {
    fr: 'Créez un autre jeton, installez-le dans votre programme, puis révoquez celui-ci.',
    en: 'Create another token, put it in your program, then revoke this one.',
  },
  tokenRole: {
    fr: 'Sans aucun rôle, un jeton s’arrête définitivement. Faites prolonger le rôle, ou demandez à un collègue de créer un jeton.',
    en: 'Without any role, a token stops for good. Have the role extended, or ask a colleague to create a token.',
  },
  webhook: {
    fr: 'Demandez à un collègue d’ajouter ce webhook. Si le rôle est prolongé, ajoutez-le de nouveau ce jour-là.',
    en: 'Ask a colleague to add this webhook. If the role is extended, add it again on that day.',
  },
} as const;

export function endingText(ending: Ending, lang: Lang): string {
  const w = inLang(endingWords, lang);
  const day = formatPartialDate(ending.day, lang);
  if (ending.kind === 'tokenExpiry') return w.tokenExpiry(ending.name, day);
  const role = roleWithOrganisation(roleNames[ending.mandate.role][lang], ending.mandate.organisationName);
  return ending.kind === 'role' ? w.role(role, day) : w[ending.kind](ending.name, role, day);
}

/** One mail for all of a person's new warnings. */
export function endingMail(
  warnings: readonly { readonly ending: Ending; readonly path: string }[],
  publicUrl: string,
): TranslatedMail {
  const [first, second] = warnings;
  return translatedMail((lang) => ({
    subject: first && !second ? endingText(first.ending, lang) : endingWords.several[lang](warnings.length),
    body: warnings
      .map(
        ({ ending, path }) =>
          `${endingText(ending, lang)}. ${remedies[ending.kind][lang]}\n${publicUrl}${addressIn(lang, path)}`,
      )
      .join('\n\n'),
  }));
}
