import { counted } from '#kit/base/grammar.ts';

export const reviewWords = {
  placePrize: { fr: 'Une place ou un prix', en: 'A place or a prize' },
  placeAbout: {
    fr: 'Une place dans une mission à l’étranger ou dans un palmarès, ou leur nom dans une liste de lauréats.',
    en: 'A seat in a mission abroad, a place in a cohort, or their name on a list of winners.',
  },
  createFor: {
    fr: (name: string) => `Au nom de ${name}`,
    en: (name: string) => `On behalf of ${name}`,
  },
  own: { fr: 'Vos candidatures', en: 'Your applications' },
  teamDrafts: { fr: 'Brouillons commencés par l’équipe', en: 'Drafts started by the team' },
  signUp: { fr: 'Candidater', en: 'Apply' },
  resume: { fr: 'Reprendre le brouillon', en: 'Continue the draft' },
  seeOwn: { fr: 'Voir ma candidature', en: 'See my application' },
  cancelled: { fr: 'Cet appel est annulé.', en: 'This call is cancelled.' },
  count: {
    fr: (count: number) => counted(count, 'fr', 'candidature'),
    en: (count: number) => counted(count, 'en', 'application'),
  },
  empty: { fr: 'Aucune candidature pour l’instant', en: 'No applications yet' },
  emptyHint: {
    fr: 'Les candidatures apparaissent ici dès leur dépôt. Les brouillons des entreprises restent privés.',
    en: 'Applications appear here as soon as they are submitted. Companies’ drafts stay private.',
  },
  directory: { fr: 'Annuaire', en: 'Directory' },
  application: { fr: 'Candidature', en: 'Application' },
} as const;

/** Each is followed by the call's title. */
export const taskWords = {
  pending: { fr: 'Demandes sans décision', en: 'Applications awaiting a decision' },
  publish: { fr: 'Publier l’appel', en: 'Publish the call' },
  approve: { fr: 'Valider les inscriptions', en: 'Approve the sign-ups' },
  readAnswers: { fr: 'Lire les réponses des candidats', en: 'Read the applicants’ replies' },
  decide: { fr: 'Choisir les lauréats', en: 'Choose the winners' },
  publishWinners: { fr: 'Publier les lauréats', en: 'Publish the winners' },
  takeNext: { fr: 'Attribuer une place libérée', en: 'Fill a place that became free' },
  link: { fr: 'Lier les lauréats à l’annuaire', en: 'Link the winners to the directory' },
  finish: { fr: 'Terminer la candidature', en: 'Finish the application' },
  answer: { fr: 'Répondre à l’équipe', en: 'Reply to the team' },
} as const;
