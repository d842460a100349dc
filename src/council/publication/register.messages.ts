import { counted, de } from '#kit/base/grammar.ts';

/** The wording of an extract from the register. */
export const registerWords = {
  meetingOf: { fr: (day: string) => `Séance du ${day}`, en: (day: string) => `Meeting of ${day}` },
  numbered: {
    fr: (number: string) => `Délibération n° ${number}`,
    en: (number: string) => `Resolution no. ${number}`,
  },
  draft: { fr: 'Projet de délibération', en: 'Draft resolution' },
  opened: { fr: 'Ouverture', en: 'Opened' },
  place: { fr: 'Lieu', en: 'Place' },
  convened: { fr: 'Date de convocation', en: 'Date of the notice' },
  chair: { fr: 'Présidence', en: 'Chair' },
  secretary: { fr: 'Secrétaire de séance', en: 'Secretary of the meeting' },
  closedSession: {
    fr: 'Ce point a été examiné à huis clos.',
    en: 'This item was discussed in closed session.',
  },
  decision: { fr: 'Décision', en: 'Decision' },
  vote: { fr: 'Vote', en: 'Vote' },
  rollCall: { fr: 'Scrutin public (L2121-21 CGCT)', en: 'Roll-call vote (L2121-21 CGCT)' },
  member: { fr: 'Membre', en: 'Member' },
  choices: {
    fr: { for: 'Pour', against: 'Contre', abstain: 'Abstention' },
    en: { for: 'For', against: 'Against', abstain: 'Abstention' },
  },
  certified: {
    fr: 'Fait et délibéré les jour, mois et an ci-dessus. Pour extrait conforme.',
    en: 'Resolved on the date above. Certified true extract.',
  },
  chairSigns: { fr: 'Présidence de séance', en: 'The chair of the meeting' },
  secretarySigns: { fr: 'Secrétaire de séance', en: 'The secretary of the meeting' },
  appeal: {
    fr: 'La présente délibération peut faire l’objet d’un recours devant le tribunal administratif dans un délai de deux mois à compter de sa publication ou de sa notification (R421-1 du code de justice administrative). Le tribunal peut être saisi sur www.telerecours.fr.',
    en: 'This resolution may be challenged before the administrative court within two months of its publication or notification (R421-1 of the code of administrative justice). Claims can be made at www.telerecours.fr.',
  },
  electionAppeal: {
    fr: (articles: string) =>
      `Cette élection peut être contestée devant le tribunal administratif dans un délai de cinq jours, qui court à partir de vingt-quatre heures après l’élection (${articles} CGCT ; R119 du code électoral).`,
    en: (articles: string) =>
      `This election may be challenged before the administrative court within five days, starting twenty-four hours after the election (${articles} CGCT; R119 of the electoral code).`,
  },
  rebuilt: {
    fr: 'Cette page est établie d’après les données actuelles. Si elle diffère du PDF publié, le PDF fait foi.',
    en: 'This page is built from the current records. If it differs from the published PDF, the PDF prevails.',
  },
  untilPublished: {
    fr: 'Le texte et les noms seront affichés après la publication.',
    en: 'The text and the names will be shown after publication.',
  },
} as const;

/** The pages where texts are written and a sitting's extracts are published. */
export const preparingWords = {
  text: { fr: 'Texte de la délibération', en: 'Text of the resolution' },
  textLead: {
    fr: 'Rédigez-le en français, avant ou après la séance. Vous pouvez le joindre à la convocation. Sinon, il devient public à la publication. Une fois publié, il ne change plus.',
    en: 'Write it in French, before or after the meeting. You can send it with the notice. Otherwise it becomes public on publication. Once published, it cannot be changed.',
  },
  report: { fr: 'Rapport', en: 'Report' },
  reportHint: {
    fr: 'L’exposé du rapporteur. Il n’est pas imprimé si le point est examiné à huis clos.',
    en: 'The rapporteur’s presentation. It is not printed if the item is discussed in closed session.',
  },
  visas: { fr: 'Visas', en: 'Legal references' },
  visasHint: {
    fr: 'Un par ligne. « Vu » est ajouté s’il manque.',
    en: 'One per line. “Vu” is added if missing.',
  },
  recitals: { fr: 'Considérants', en: 'Recitals' },
  recitalsHint: {
    fr: 'Un par ligne. « Considérant » est ajouté s’il manque.',
    en: 'One per line. “Considérant” is added if missing.',
  },
  articles: { fr: 'Articles', en: 'Articles' },
  articlesHint: {
    fr: 'Écrivez un paragraphe par article : ils sont numérotés automatiquement.',
    en: 'Write one paragraph for each article: they are numbered automatically.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  saved: { fr: 'Texte enregistré.', en: 'Text saved.' },
  preview: { fr: 'Aperçu du texte enregistré', en: 'Preview of the saved text' },
  docx: { fr: 'Télécharger pour Word (DOCX)', en: 'Download for Word (DOCX)' },
  extracts: { fr: 'Textes et extraits', en: 'Texts and extracts' },
  extractsLead: {
    fr: 'Rédigez le texte de chaque point, puis publiez les extraits une fois les résultats proclamés.',
    en: 'Write the text of each item, then publish the extracts once the results are announced.',
  },
  item: { fr: 'Point', en: 'Item' },
  state: { fr: 'État', en: 'Status' },
  writeText: { fr: 'Rédiger le texte', en: 'Write the text' },
  editText: { fr: 'Modifier le texte', en: 'Edit the text' },
  confirmMatter: { fr: 'Enregistrer la matière proposée', en: 'Save the suggested category' },
  noDeliberation: { fr: 'Pas de délibération', en: 'No resolution' },
  published: { fr: 'Publiée', en: 'Published' },
  ready: { fr: 'Rien ne manque.', en: 'Nothing is missing.' },
  lacking: { fr: 'À compléter avant de publier', en: 'To complete before publishing' },
  lacks: {
    fr: {
      number: 'Choisir le numéro (sinon, le suivant sera attribué)',
      visas: 'Rédiger les visas et les considérants',
      articles: 'Rédiger les articles',
      amended: 'Reporter les amendements adoptés dans le texte',
      chair: 'Aucun président de séance n’est enregistré : son nom sera à écrire à la main',
      secretary: 'Nommer le secrétaire de séance',
      matter: 'Choisir la matière',
    },
    en: {
      number: 'Choose the number (otherwise the next one is assigned)',
      visas: 'Write the legal references and the recitals',
      articles: 'Write the articles',
      amended: 'Add the adopted amendments to the text',
      chair: 'No chair is recorded: the name will have to be written by hand',
      secretary: 'Appoint the secretary of the meeting',
      matter: 'Choose the category',
    },
  },
  checkExtract: { fr: 'Relire l’extrait', en: 'Check the extract' },
  publishAll: { fr: 'Tout publier', en: 'Publish all' },
  publishAllHint: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'délibération')} à publier. Vérifiez le tableau : un extrait publié est définitif, même incomplet.`,
    en: (count: number) =>
      `${counted(count, 'en', 'resolution')} to publish. Check the table: a published extract is final, even if incomplete.`,
  },
  chairedBy: {
    fr: (name: string) => `Sous la présidence ${de(name)}`,
    en: (name: string) => `Chaired by ${name}`,
  },
  noChair: { fr: 'Sans président de séance enregistré', en: 'No chair is recorded' },
  withdrew: {
    fr: (names: string) => `Déport : ${names}.`,
    en: (names: string) => `Withdrew: ${names}.`,
  },
  amended: {
    fr: (act: string) => `Délibération amendée : ${act}`,
    en: (act: string) => `Amended resolution: ${act}`,
  },
  adoptedAmendment: {
    fr: (number: number) => `Amendement n° ${number}, adopté`,
    en: (number: number) => `Amendment no. ${number}, adopted`,
  },
  articlesToPublish: { fr: 'Articles à publier', en: 'Articles to publish' },
  notEditedSince: {
    fr: 'Le texte n’a pas été modifié depuis ce vote.',
    en: 'The text has not been edited since this vote.',
  },
  editHeading: { fr: 'Rectifier le titre ou l’objet', en: 'Correct the title or the subject' },
  matchesAmendments: {
    fr: 'Le texte et les montants tiennent compte des amendements adoptés',
    en: 'The text and the amounts include the adopted amendments',
  },
  allPublished: { fr: 'Toutes les délibérations sont publiées.', en: 'All resolutions are published.' },
  zip: { fr: 'Télécharger les extraits (ZIP)', en: 'Download the extracts (ZIP)' },
} as const;

export const preparingRefusals = {
  TEXT_NOT_SHARED: {
    fr: 'Un projet se diffuse entre la convocation et l’ouverture du vote, hors huis clos. Enregistrez de nouveau pour garder ce texte sans le diffuser.',
    en: 'A draft can be shared between the notice and the opening of the vote, outside a closed session. Save again to keep this text without sharing it.',
  },
  TEXT_PUBLISHED: {
    fr: 'Cette délibération est publiée : son texte se corrige par un rectificatif, depuis la page de la délibération.',
    en: 'This resolution is published: to change its text, add a correction from the resolution’s page.',
  },
  AUTHOR_WITHDREW: {
    fr: 'Cette personne s’est déportée du point {text}. Saisissez le nom de celle qui l’a présidé.',
    en: 'This person withdrew from item {text}. Enter the name of the person who chaired it.',
  },
  AMENDMENTS_UNCHECKED: {
    fr: 'Un amendement a été adopté au point {text}. Reportez-le dans le texte, puis cochez la case.',
    en: 'An amendment to item {text} was adopted. Add it to the text, then tick the box.',
  },
  CHAIRS_CHANGED: {
    fr: 'Les délibérations à publier ou leur présidence ont changé. Vérifiez les auteurs, puis publiez de nouveau.',
    en: 'The resolutions to publish or their chairs have changed. Check the authors, then publish again.',
  },
  EXTRACT_CHANGED: {
    fr: 'Le texte, le numéro ou un décompte vient d’être modifié. Relisez l’extrait, puis publiez de nouveau.',
    en: 'The text, the number or a count has just been changed. Check the extract, then publish again.',
  },
} as const;
