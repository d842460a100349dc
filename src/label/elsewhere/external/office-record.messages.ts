import { de } from '#kit/base/grammar.ts';

export const officeRecordWords = {
  title: { fr: 'Sur le site du programme', en: 'On the programme’s site' },
  lead: {
    fr: (office: string) =>
      `Lu chaque nuit sur le site ${de(office)}. La décision et les dates du label se mettent à jour sans saisie.`,
    en: (office: string) =>
      `Read every night on the site of ${office}. The decision and the label’s dates are updated for you.`,
  },
  open: { fr: 'Voir la candidature sur ce site', en: 'View the application on that site' },
  prepareAudit: { fr: 'Préparer le bilan du label', en: 'Prepare for the label’s audit' },
  filed: {
    fr: 'Le dossier est déposé sur le site du programme.',
    en: 'The application was submitted on the programme’s site.',
  },
} as const;
