import { nameWithAddress } from '#kit/base/email.ts';
import { de } from '#kit/base/grammar.ts';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import { type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
import { scopedPath } from '#kit/context/scope.ts';
import type { CompanyRole } from '#kit/context/viewer.ts';
import { companyHomePath, companyPath, type ListedCompany } from './company.rules.ts';
import type { Addressee } from './people.rules.ts';

/** How long the link of an invitation signs its holder in. */
export const invitationDays = 7;

const mailWords = {
  subject: {
    fr: (company: string, territory: string) => `${territory} : l’espace ${de(company)} vous attend`,
    en: (company: string, territory: string) => `${territory}: your access to ${company}`,
  },
  greeting: { fr: (name: string) => `Bonjour ${name},`, en: (name: string) => `Hello ${name},` },
  invited: {
    fr: (inviter: string, company: string, territory: string) =>
      `${inviter} vous ouvre l’espace ${de(company)} sur le site ${de(territory)}. Vous y trouverez ce qui attend votre réponse, vos candidatures et les appels ouverts.`,
    en: (inviter: string, company: string, territory: string) =>
      `${inviter} has given you access to ${company} on the site of ${territory}. It shows what needs your reply, your applications and the open calls.`,
  },
  signsIn: {
    fr: `Ce lien personnel vous connecte une fois, dans les ${invitationDays} jours :`,
    en: `This personal link signs you in once, within ${invitationDays} days:`,
  },
  later: {
    fr: 'Ensuite, connectez-vous ici avec cette adresse électronique, sans mot de passe :',
    en: 'After that, sign in here with this e-mail address. There is no password:',
  },
  signIn: {
    fr: 'Connectez-vous ici avec cette adresse électronique :',
    en: 'Sign in here with this e-mail address:',
  },
} as const;

export interface Invitation {
  readonly company: ListedCompany;
  readonly name: string | null;
  /** Of a sign-in link. Null for an account that must sign in as usual. */
  readonly secret: string | null;
  /** A person's or a team's name. */
  readonly inviter: string;
  /** The inviter's own words. */
  readonly note?: string | null | undefined;
  readonly publicUrl: string;
}

export function invitationMail({
  company,
  name,
  secret,
  inviter,
  note,
  publicUrl,
}: Invitation): TranslatedMail {
  const url = (lang: Lang, path: string): string => publicUrl + addressIn(lang, path);
  const { territory } = company;
  return translatedMail((lang) => {
    const w = inLang(mailWords, lang);
    const links = secret
      ? [
          `${w.signsIn}\n${url(lang, `/connexion/${secret}`)}`,
          `${w.later}\n${url(lang, scopedPath('territory', territory, companyHomePath))}`,
        ]
      : [`${w.signIn}\n${url(lang, companyPath(company))}`];
    const texts = [
      name && w.greeting(name),
      w.invited(inviter, company.name, territory.name),
      note,
      ...links,
    ];
    return { subject: w.subject(company.name, territory.name), body: texts.filter(Boolean).join('\n\n') };
  });
}

const newcomerWords = {
  subject: {
    fr: (company: string) => `Nouvel accès à l’espace ${de(company)}`,
    en: (company: string) => `New access to ${company}`,
  },
  given: {
    fr: (inviter: string, company: string) => `${inviter} a ouvert l’espace ${de(company)} à :`,
    en: (inviter: string, company: string) => `${inviter} has given these people access to ${company}:`,
  },
  company_manager: { fr: 'responsable', en: 'manager' },
  company_member: { fr: 'membre', en: 'member' },
  check: {
    fr: 'Si c’est une erreur, retirez cet accès ici :',
    en: 'If this is a mistake, remove their access here:',
  },
} as const;

export function newcomersMail(
  { company, inviter, publicUrl }: Pick<Invitation, 'company' | 'inviter' | 'publicUrl'>,
  newcomers: readonly (Addressee & { readonly role: CompanyRole })[],
): TranslatedMail {
  return translatedMail((lang) => {
    const w = inLang(newcomerWords, lang);
    const texts = [
      w.given(inviter, company.name),
      newcomers.map((one) => `- ${nameWithAddress(one)}, ${w[one.role]}`).join('\n'),
      `${w.check}\n${publicUrl}${addressIn(lang, companyPath(company, '/equipe'))}`,
    ];
    return { subject: w.subject(company.name), body: texts.join('\n\n') };
  });
}
