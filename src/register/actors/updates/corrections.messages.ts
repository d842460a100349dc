import type { Said } from '#kit/base/i18n.ts';
import type { CorrectionKind } from '../model/updates.rules.ts';
import { proposalWords } from './proposals.messages.ts';

export const correctionKindWords: Readonly<Record<CorrectionKind, Said>> = {
  corrects: { fr: 'corrections', en: 'corrections' },
  confirms: { fr: 'tout est exact', en: 'everything is correct' },
  withdraws: { fr: 'retrait de l’annuaire', en: 'removal from the directory' },
};

/** What the team reads and answers of what actors ask. */
export const correctionWords = {
  title: { fr: 'Demandes de correction', en: 'Correction requests' },
  lead: {
    fr: 'Corrections, confirmations et retraits demandés par les organisations. Rien ne change avant votre réponse. L’adresse du demandeur est ensuite effacée.',
    en: 'Corrections, confirmations and removals requested by organisations. Nothing changes until you reply. The sender’s address is then erased.',
  },
  none: { fr: 'aucune', en: 'none' },
  askedFor: {
    fr: (name: string) =>
      `Le lien a été demandé pour « ${name} », fusionnée depuis avec cette organisation. La vérification porte sur l’ancienne page.`,
    en: (name: string) =>
      `The link was requested for “${name}”, which has since been merged into this organisation. The verification applies to the former page.`,
  },
  from: { fr: 'De', en: 'From' },
  hiddenInDemo: { fr: 'adresse masquée en démonstration', en: 'address hidden in the demo' },
  erased: { fr: 'adresse effacée', en: 'address erased' },
  proof: { fr: 'Vérification', en: 'Verification' },
  proofOwn: {
    fr: 'L’adresse électronique a le même domaine que le site indiqué sur la page au moment de la demande.',
    en: 'The e-mail address matches the domain of the website shown on the page at the time of the request.',
  },
  proofAccount: {
    fr: 'Envoyé depuis « Mon entreprise », par une personne qui y a accès.',
    en: 'Sent from “My company”, by a person who has access to it.',
  },
  proofUnchecked: {
    fr: 'Ce site est « non vérifié » : le nom de domaine a pu changer de propriétaire. Vérifiez avant d’accepter.',
    en: 'The organisation’s website is marked “not verified”, so the domain may have changed hands. Check before accepting.',
  },
  proofNone: {
    fr: 'Aucune vérification : la page n’indiquait pas le site de l’organisation, ou l’adresse est d’un autre domaine. Vérifiez la demande par un autre moyen avant d’accepter.',
    en: 'Not verified: the page did not list the organisation’s own website, or the address is at another domain. Verify the request another way before accepting.',
  },
  reason: { fr: 'Motif donné', en: 'Reason given' },
  before: { fr: 'Valeur au moment de la demande', en: 'Value at the time of the request' },
  after: { fr: 'Valeur demandée', en: 'Requested value' },
  looksLikePerson: { fr: 'ressemble à un nom de personne', en: 'looks like a person’s name' },
  denialAsked: {
    fr: 'Si vous acceptez, cette information s’affichera comme non connue, sauf si une autre source est prioritaire. Les valeurs des autres sources resteront consultables.',
    en: 'If you accept, this information will show as not known, unless another source takes priority. Values from other sources will remain available.',
  },
  denialOfOne: {
    fr: 'Si vous acceptez, cette valeur ne sera plus affichée, sauf si une source plus fiable ou plus récente la donne.',
    en: 'If you accept, this value will no longer be shown, unless a more reliable or more recent source gives it.',
  },
  denialOfSiren: {
    fr: 'Le lien avec l’unité légale, s’il existe, doit être annulé séparément.',
    en: 'Any link to the legal unit must be undone separately.',
  },
  confirms: {
    fr: 'L’organisation indique que tout est exact. Si vous acceptez, la page sera confirmée à la date de la demande.',
    en: 'The organisation says that everything is correct. If you accept, the page is confirmed as of the date of the request.',
  },
  withdraws: {
    fr: 'L’organisation demande à quitter l’annuaire. Si vous acceptez, elle sera retirée des pages, de la recherche et des exports. Aucun import ne la recréera.',
    en: 'The organisation has asked to be removed from the directory. If you accept, it is removed from pages, search and exports. Future imports will not add it again.',
  },
  decision: { fr: 'Votre réponse', en: 'Your answer' },
  show: proposalWords.show,
  ANSWER_REQUIRED: { fr: 'Choisissez « Accepter » ou « Refuser ».', en: 'Choose "Accept" or "Refuse".' },
  REASON_REQUIRED: {
    fr: 'Saisissez le motif du refus. Il sera envoyé à l’organisation.',
    en: 'Enter the reason for refusing. It will be sent to the organisation.',
  },
  TEXT_TOO_LONG: { fr: '2 000 caractères au plus.', en: '2,000 characters at most.' },
  ANSWERED_SINCE: {
    fr: 'Quelqu’un de l’équipe a répondu entre-temps. Votre réponse n’a pas été enregistrée.',
    en: 'Another team member has already replied. Your reply was not saved.',
  },
  STANDS_FOR_OTHERS: {
    fr: 'D’autres organisations ont été fusionnées avec celle-ci : elles seraient retirées en même temps. Annulez d’abord la fusion.',
    en: 'Other organisations were merged into this one and would be removed too. Undo the merge first.',
  },
  leftOn: {
    fr: (day: string) => `Cette organisation a été retirée de l’annuaire le ${day}, à sa demande.`,
    en: (day: string) => `This organisation was removed from the directory on ${day}, at its request.`,
  },
} as const;
