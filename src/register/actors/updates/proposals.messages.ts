import type { Said } from '#kit/base/i18n.ts';
import type { ProposalKind } from '../model/updates.rules.ts';

/** What each kind of news is called, and why it matters to a profile. */
export const proposalKindWords: Readonly<Record<ProposalKind | 'later', { name: Said; why: Said }>> = {
  ceased: {
    name: { fr: 'Cessées', en: 'Closed' },
    why: {
      fr: 'Cette organisation a cessé son activité d’après le répertoire Sirene, mais sa page l’indique encore active. Acceptez pour enregistrer la date de fin.',
      en: 'The business register shows this organisation as closed, but its page shows it as active. If you accept, the closing date is recorded.',
    },
  },
  masked: {
    name: { fr: 'Passées en diffusion partielle', en: 'Now partly confidential' },
    why: {
      fr: 'L’adresse et le sigle sont déjà masqués sur la page du répertoire. Acceptez pour retirer aussi les autres noms issus de Sirene. Vérifiez ceux qui viennent d’autres sources.',
      en: 'The address and acronym are already hidden on the business register page. If you accept, the other names taken from that register are removed too. Check the names that come from other sources.',
    },
  },
  reopened: {
    name: { fr: 'De nouveau actives', en: 'Active again' },
    why: {
      fr: 'La page a une date de fin, mais l’organisation est en activité d’après le répertoire Sirene. Acceptez pour retirer cette date, qui restera dans l’historique.',
      en: 'The page has a closing date, but the business register shows the organisation as active. If you accept, the date is removed and kept in the history.',
    },
  },
  moved: {
    name: { fr: 'Déménagées', en: 'Moved' },
    why: {
      fr: 'L’organisation n’a plus d’établissement ouvert dans la commune indiquée sur sa page. Acceptez pour enregistrer la commune du siège.',
      en: 'The organisation no longer has premises in the town shown on its page. If you accept, the town of its head office is recorded instead.',
    },
  },
  renamed: {
    name: { fr: 'Renommées', en: 'Renamed' },
    why: {
      fr: 'Le nom légal a changé. Si l’organisation portait l’ancien nom légal, elle est renommée. Sinon, le nouveau nom est ajouté à ses autres noms.',
      en: 'The legal name has changed. If the organisation used the former legal name, it is renamed. Otherwise the new name is added to its other names.',
    },
  },
  activity: {
    name: { fr: 'Changement d’activité', en: 'Change of activity' },
    why: {
      fr: 'Le code d’activité (NAF) de l’organisation a changé.',
      en: 'The organisation’s activity code (NAF) has changed.',
    },
  },
  recoded: {
    name: { fr: 'Passage à une autre nomenclature', en: 'Change of classification' },
    why: {
      fr: 'L’activité est la même, mais son code vient d’une autre nomenclature. Les deux codes restent consultables.',
      en: 'The activity is the same, but its code comes from another classification. Both codes remain available.',
    },
  },
  later: {
    name: { fr: 'Remises à plus tard', en: 'Postponed' },
    why: {
      fr: 'Ces propositions restent ici tant que les données de Sirene ne changent pas.',
      en: 'These proposals stay here until the Sirene data changes.',
    },
  },
};

export const proposalWords = {
  emptyNoUnit: {
    fr: 'Aucune organisation n’a de SIREN présent dans le répertoire importé',
    en: 'No organisation’s SIREN appears in the imported Sirene data',
  },
  emptyNoUnitHow: {
    fr: 'Les propositions viennent de la comparaison avec les fichiers de l’INSEE. Importez-les d’abord : totem register import --legal-units FICHIER --establishments FICHIER.',
    en: 'Proposals come from a comparison with INSEE’s files. Import them first: totem register import --legal-units FILE --establishments FILE.',
  },
  unreadTitle: {
    fr: (count: number, text: string) =>
      count === 1
        ? 'Données Sirene à enregistrer pour 1 unité légale'
        : `Données Sirene à enregistrer pour ${text} unités légales`,
    en: (count: number, text: string) =>
      count === 1
        ? 'Sirene data not yet recorded for 1 legal unit'
        : `Sirene data not yet recorded for ${text} legal units`,
  },
  unreadWhy: {
    fr: 'Enregistrez les données actuelles de Sirene pour repérer les prochains changements de nom légal, d’activité ou de diffusion. Aucune organisation ne sera modifiée.',
    en: 'Record the current Sirene data so that later changes of legal name, activity or confidentiality can be detected. No organisation will change.',
  },
  read: { fr: 'Enregistrer les données actuelles', en: 'Record the current data' },
  active: { fr: 'active', en: 'active' },
  ceasedOn: { fr: (day: string) => `cessée le ${day}`, en: (day: string) => `closed on ${day}` },
  ceasedUnknown: {
    fr: 'cessée à une date non connue : la fermeture ne peut pas être enregistrée ici',
    en: 'closed, date unknown (the closure cannot be recorded here)',
  },
  endedOn: { fr: (day: string) => `fin : ${day}`, en: (day: string) => `closed: ${day}` },
  full: { fr: 'diffusion complète', en: 'fully public' },
  partial: {
    fr: 'diffusion partielle : adresse et sigle masqués',
    en: 'partly confidential: address and acronym hidden',
  },
  asName: { fr: 'deviendrait le nom de l’organisation', en: 'would become the organisation’s name' },
  asOther: { fr: 'serait ajouté aux autres noms', en: 'would be added to its other names' },
  beside: {
    fr: (text: string) =>
      `La page afficherait encore « ${text} », dont la source est plus récente ou plus fiable.`,
    en: (text: string) =>
      `The page would still show "${text}", which has a more recent or more reliable source.`,
  },
  show: {
    fr: 'Afficher les valeurs acceptées même si une autre source est prioritaire',
    en: 'Show the accepted values even if another source has priority',
  },
  showHint: {
    fr: 'Vous pourrez modifier ce choix depuis la page de chaque organisation.',
    en: 'You can change this later on each organisation’s page.',
  },
  instead: {
    fr: (text: string) => `La page affiche encore « ${text} ».`,
    en: (text: string) => `The page still shows "${text}".`,
  },
  taken: {
    fr: (count: number, text: string) =>
      count === 1
        ? 'Données Sirene enregistrées pour 1 unité légale.'
        : `Données Sirene enregistrées pour ${text} unités légales.`,
    en: (count: number, text: string) =>
      count === 1
        ? 'Sirene data recorded for 1 legal unit.'
        : `Sirene data recorded for ${text} legal units.`,
  },
} as const;

export const proposalRefusals = {
  NOTHING_TICKED: {
    fr: 'Aucune ligne n’est cochée. Cochez celles à accepter ou à refuser.',
    en: 'No row is selected. Select the rows to accept or refuse.',
  },
  PROPOSAL_MOVED: {
    fr: 'Une de ces propositions a changé : quelqu’un y a répondu, ou Sirene a été mis à jour. Rien n’a été enregistré. Vérifiez la liste ci-dessous.',
    en: 'One of these proposals has changed: somebody answered it, or Sirene was updated. Nothing was saved. Check the list below.',
  },
  END_UNKNOWN: {
    fr: 'Le répertoire Sirene ne donne pas la date de fermeture d’une des organisations cochées. Décochez-la.',
    en: 'The business register gives no closing date for one of the selected organisations. Deselect it.',
  },
} as const;
