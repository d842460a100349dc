export const modelWords = {
  title: { fr: 'Résumé et modèle de lettre', en: 'Summary and model letter' },
  lead: {
    fr: 'Ce que lit un signataire quand il ouvre son lien.',
    en: 'What a signatory reads when they open their link.',
  },
  summary: { fr: 'Résumé du projet', en: 'Project summary' },
  summaryHint: {
    fr: 'Quelques phrases, qui ouvrent aussi le dossier. Le signataire n’en voit pas le reste.',
    en: 'A few sentences, which also open the application. The signatory does not see the rest of it.',
  },
  body: { fr: 'Modèle de lettre', en: 'Model letter' },
  bodyHint: {
    fr: 'Le signataire peut le modifier. {organisation} devient le nom de son organisation.',
    en: 'The signatory can edit it. {organisation} becomes their organisation’s name.',
  },
  english: { fr: 'Version anglaise', en: 'English version' },
  summaryEn: { fr: 'Résumé en anglais', en: 'Summary in English' },
  bodyEn: { fr: 'Modèle en anglais', en: 'Model letter in English' },
  save: { fr: 'Enregistrer', en: 'Save' },
  download: { fr: 'Télécharger le modèle de lettre (DOCX)', en: 'Download the model letter (DOCX)' },
  documentTitle: { fr: 'Lettre de soutien', en: 'Letter of support' },
  organisation: { fr: '[Votre organisation]', en: '[Your organisation]' },
  placeAndDate: { fr: '[Lieu et date]', en: '[Place and date]' },
  signature: { fr: '[Nom, fonction et signature]', en: '[Name, job title and signature]' },
  consent: {
    fr: 'Notre nom et notre logo peuvent figurer sur la page publique de la candidature : [oui / non]',
    en: 'Our name and logo may appear on the application’s public page: [yes / no]',
  },
} as const;

export const modelRefusals = {
  FIELD_UNKNOWN: {
    fr: 'Retirez {text} : seul le nom de l’organisation peut être inséré ici.',
    en: 'Remove {text}: only the organisation’s name can be inserted here.',
  },
} as const;
