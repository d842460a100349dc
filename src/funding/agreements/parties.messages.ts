import type { Lang } from '#kit/base/i18n.ts';
import type { PdfFact } from '#kit/pdf/pdf-document.ts';
import { type Parties, type Side, sides } from '../model/parties.rules.ts';

export const partyWords = {
  title: { fr: 'Compléter ou corriger les parties', en: 'Complete or correct the parties' },
  toComplete: { fr: 'Convention à compléter', en: 'Agreement to complete' },
  complete: { fr: 'Compléter la convention', en: 'Complete the agreement' },
  yoursMissing: {
    fr: 'Il manque votre adresse ou votre représentant. Complétez la convention avant de la signer.',
    en: 'Your address or representative is missing. Complete the agreement before you sign it.',
  },
  bothMissing: {
    fr: 'Il manque l’adresse ou le représentant de chaque partie.',
    en: 'Each party’s address or representative is missing.',
  },
  lead: {
    fr: 'Une nouvelle version de la convention est créée, avec les mêmes clauses. C’est elle qu’il faut signer. Ces informations serviront aussi aux prochaines conventions.',
    en: 'This creates a new version of the agreement with the same clauses, which is the one to sign. These details will also be used for future agreements.',
  },
  closed: {
    fr: 'Cette convention est déjà signée, modifiée par un avenant ou terminée. Le gestionnaire peut corriger les parties par un avenant.',
    en: 'This agreement has already been signed, amended or closed. The manager can correct the parties with an amendment.',
  },
  funder: { fr: 'Adresse et représentant du financeur', en: 'Funder’s address and representative' },
  beneficiary: {
    fr: 'Adresse et représentant du bénéficiaire',
    en: 'Beneficiary’s address and representative',
  },
  address: { fr: 'Adresse postale', en: 'Postal address' },
  representative: { fr: 'Prénom et nom du représentant', en: 'Representative’s full name' },
  capacity: { fr: 'Qualité du représentant', en: 'Representative’s position' },
  capacityHint: { fr: 'Par exemple : présidente, gérant.', en: 'For example: chair, managing director.' },
  known: {
    fr: 'Déjà enregistré : {text}. Ne remplissez que ce qui manque ou qui change.',
    en: 'Already saved: {text}. Fill in only what is missing or has changed.',
  },
  signatory: {
    fr: 'La convention indique ce signataire : {text}. Le représentant que vous saisissez le remplace.',
    en: 'The agreement names this signatory: {text}. The representative that you enter replaces them.',
  },
  others: {
    fr: 'Compléter aussi les autres conventions non signées de ce financeur ({text})',
    en: 'Also complete this funder’s other unsigned agreements ({text})',
  },
  rejectToComplete: {
    fr: 'Pour la compléter, refusez cet exemplaire : la nouvelle version sera à signer.',
    en: 'To complete it, reject this copy. The new version will have to be signed.',
  },
  mail: {
    fr: 'Voici la convention, avec les adresses et les représentants à jour. Elle remplace la version précédente.',
    en: 'Here is the agreement with the updated addresses and representatives. It replaces the previous version.',
  },
} as const;

/** For a party of which nothing is known yet. */
export const partyHints = {
  funder: {
    fr: 'Ces informations figurent dans la convention et ses avenants. Elles ne sont demandées qu’une fois.',
    en: 'These details appear in the agreement and its amendments. You only need to enter them once.',
  },
  beneficiary: {
    fr: 'Ces informations figurent dans la convention et ses avenants. Le bénéficiaire peut aussi les indiquer tant que la convention n’est pas signée.',
    en: 'These details appear in the agreement and its amendments. The beneficiary can also enter them until the agreement is signed.',
  },
} as const;

/** Ends the list of parties in a document that lacks some of their details. */
export const toComplete = {
  agreement: {
    fr: 'Complétez-la sur la page du dossier avant de la signer.',
    en: 'Complete it on the application’s page before signing it.',
  },
  amendment: {
    fr: 'L’adresse ou le représentant d’une partie n’a pas été indiqué.',
    en: 'The address or the representative of a party was not given.',
  },
} as const;

export const missingWords = {
  funder: {
    fr: 'Il manque l’adresse ou le représentant du financeur dans la convention.',
    en: 'The funder’s address or representative is missing from the agreement.',
  },
  beneficiary: {
    fr: 'Il manque l’adresse ou le représentant du bénéficiaire dans la convention.',
    en: 'The beneficiary’s address or representative is missing from the agreement.',
  },
} as const;

export const addressLabels = {
  funder: { fr: 'Adresse du financeur', en: 'Funder’s address' },
  beneficiary: { fr: 'Adresse du bénéficiaire', en: 'Beneficiary’s address' },
} as const;

/** Each party with its postal address, where that is known. */
export function withAddresses(facts: Record<Side, PdfFact>, parties: Parties | null, lang: Lang): PdfFact[] {
  return sides.flatMap((side) => {
    const address = parties?.[side].address;
    return address ? [facts[side], { label: addressLabels[side][lang], value: address }] : [facts[side]];
  });
}
