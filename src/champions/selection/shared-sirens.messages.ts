import { words } from '../core/messages.ts';

export const sharedSirenWords = {
  ...words,
  sharedSirens: { fr: 'SIREN donnés par plusieurs territoires', en: 'SIRENs given by several territories' },
  warning: {
    fr: 'Plusieurs territoires donnent le même SIREN à une entreprise. Tant que vous n’avez pas choisi, votre choix précédent s’applique ou, à défaut, seule compte la fiche qui a eu ce SIREN la première.',
    en: 'Several territories give the same SIREN to a company. Until you choose, your earlier choice applies or, without one, only the profile that had this SIREN first counts.',
  },
  toChooseCount: { fr: 'SIREN à examiner : ', en: 'SIRENs to review: ' },
  counted: { fr: 'Compte dans la sélection', en: 'Counts in the selection' },
  leftOut: { fr: 'Ne compte pas', en: 'Does not count' },
  state: { fr: 'État', en: 'State' },
  settled: { fr: 'Choisi', en: 'Chosen' },
  toChoose: { fr: 'À choisir', en: 'To be chosen' },
  choose: { fr: 'Choisir la fiche qui compte', en: 'Choose the profile that counts' },
  chooseLead: {
    fr: 'Votre choix vaut pour toutes vos sélections, et vous pouvez le modifier. Il ne change ni les registres ni les promotions publiées.',
    en: 'Your choice applies to all your selections, and you can change it. It changes neither the registers nor the published cohorts.',
  },
  territory: { fr: 'Territoire', en: 'Territory' },
  since: { fr: 'SIREN saisi le', en: 'SIREN entered on' },
  question: { fr: 'Fiche qui compte', en: 'Profile that counts' },
  all: {
    fr: 'Toutes : ce sont des entreprises différentes',
    en: 'All of them: they are different companies',
  },
} as const;
