import { words } from '../core/messages.ts';

export const sharedSirenWords = {
  ...words,
  sharedSirens: { fr: 'SIREN utilisés par plusieurs territoires', en: 'SIRENs used by several territories' },
  warning: {
    fr: 'Plusieurs territoires ont une organisation avec le même SIREN. Choisissez l’organisation à retenir. En attendant, Totem applique votre choix précédent ou, à défaut, compte seulement la première organisation enregistrée avec ce SIREN.',
    en: 'Several territories have an organisation with the same SIREN. Choose which organisation to use. Until then, Totem applies your previous choice, if you made one, or counts only the first organisation saved with this SIREN.',
  },
  toChooseCount: { fr: 'SIREN à examiner : ', en: 'SIRENs to review: ' },
  counted: { fr: 'Prise en compte dans la sélection', en: 'Included in the selection' },
  leftOut: { fr: 'Non prise en compte', en: 'Not included' },
  state: { fr: 'État', en: 'Status' },
  settled: { fr: 'Choisi', en: 'Chosen' },
  toChoose: { fr: 'À choisir', en: 'To be chosen' },
  choose: { fr: 'Choisir l’organisation à retenir', en: 'Choose the organisation to use' },
  chooseLead: {
    fr: 'Votre choix s’applique à toutes vos sélections et reste modifiable. Les annuaires et les palmarès publiés ne changent pas.',
    en: 'Your choice applies to all your selections and can be changed. Directories and published cohorts are not affected.',
  },
  territory: { fr: 'Territoire', en: 'Territory' },
  since: { fr: 'SIREN saisi le', en: 'SIREN entered on' },
  question: { fr: 'Organisation à retenir', en: 'Organisation to use' },
  all: {
    fr: 'Toutes : ce sont des entreprises différentes',
    en: 'All of them: they are different companies',
  },
} as const;
