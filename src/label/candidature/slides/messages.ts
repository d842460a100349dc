import { counted } from '#kit/base/grammar.ts';
import { dossierNavWords } from '../../core/dossier.messages.ts';
import { ownSlidesMax, tableColumnsMax } from './plan.rules.ts';

export const slideWords = {
  title: dossierNavWords.talk,
  open: { fr: 'Voir les diapositives', en: 'See the slides' },
  length: {
    fr: (slides: number, minutes: number, most: number, onProject: number) =>
      `${counted(slides, 'fr', 'diapositive')} · ${counted(minutes, 'fr', 'minute')} sur ${most}, dont ${onProject} sur le projet et la décision`,
    en: (slides: number, minutes: number, most: number, onProject: number) =>
      `${counted(slides, 'en', 'slide')} · ${counted(minutes, 'en', 'minute')} out of ${most}, with ${onProject} on the project and the decision`,
  },
  tooLong: {
    fr: (minutes: number) =>
      `La présentation dépasse de ${counted(minutes, 'fr', 'minute')}. Retirez une diapositive, ou réduisez sa durée.`,
    en: (minutes: number) =>
      `The talk is ${counted(minutes, 'en', 'minute')} too long. Remove a slide, or give it less time.`,
  },
  time: { fr: (minutes: number) => `${minutes}\u00a0min`, en: (minutes: number) => `${minutes}\u00a0min` },
  notes: { fr: 'Texte et notes', en: 'Text and notes' },
  powerPoint: { fr: 'Télécharger pour PowerPoint', en: 'Download for PowerPoint' },
  forJury: { fr: 'Présentation au comité de sélection', en: 'Talk to the selection committee' },
  forCouncil: {
    fr: (council: string) => `Présentation aux élus, ${council}`,
    en: (council: string) => `Talk to the councillors, ${council}`,
  },
  audience: { fr: 'Devant :', en: 'For:' },
  otherAudience: { fr: 'Un jury ou un autre public', en: 'Another audience' },
  language: { fr: 'Diapositives\u00a0:', en: 'Slides:' },
  french: { fr: 'En français', en: 'In French' },
  english: { fr: 'En anglais', en: 'In English' },
  staysFrench: {
    fr: 'Totem ne traduit pas ce que vous avez saisi\u00a0: l’ambition, les actions, les cibles et vos propres diapositives restent en français. Cliquez sur «\u00a0Modifier\u00a0» pour écrire en anglais un titre, des notes ou l’une de vos diapositives. Les autres textes se corrigent dans le fichier PowerPoint.',
    en: 'Totem does not translate what you typed: the ambition, the actions, the targets and your own slides stay in French. Press “Edit” to write a title, notes or one of your own slides in English. Correct the other texts in the PowerPoint file.',
  },
  whoReads: {
    fr: 'Seul le fichier PowerPoint contient les notes\u00a0: ni le PDF, ni les diapositives envoyées à un conseil. Devant un conseil, dont la séance est publique, un financeur qui n’a pas promis n’est nommé que si le plan le permet.',
    en: 'Only the PowerPoint file has the notes: the PDF and the slides sent to a council do not. A council meets in public, so its slides name a funder who has not pledged only if the plan allows it.',
  },
  lacks: {
    fr: (names: string) => `Les diapositives du projet viennent du plan. Il y manque\u00a0: ${names}.`,
    en: (names: string) => `The project’s slides come from the plan, which still lacks ${names}.`,
  },
  completePlan: { fr: 'Compléter le plan', en: 'Complete the plan' },
  forQuestions: { fr: 'Pour les questions', en: 'For questions' },
  others: { fr: 'Autres diapositives prêtes', en: 'Other ready-made slides' },
  othersHint: {
    fr: 'Les autres constats, chaque action, et les tableaux, images et données du dossier. Une fois ajoutés, ils font partie des diapositives envoyées à un conseil.',
    en: 'The other findings, each action, and the application’s tables, pictures and data. Once added, they are among the slides sent to a council.',
  },
  include: { fr: 'Ajouter', en: 'Add' },
  gone: { fr: 'Ces données ne sont plus disponibles', en: 'This data is no longer available' },
  stale: {
    fr: 'Les valeurs ont changé depuis que vous avez écrit ce titre ou ces notes. Relisez-les, puis enregistrez la diapositive.',
    en: 'The values have changed since you wrote this title or these notes. Read them again, then save the slide.',
  },
  noFinding: {
    fr: 'Les constats que vous retenez sur le territoire donnent les diapositives de ses atouts.',
    en: 'The findings that you keep about the territory give the slides on its strengths.',
  },
  chooseFindings: { fr: 'Choisir les constats', en: 'Choose the findings' },
  add: { fr: 'Ajouter une diapositive', en: 'Add a slide' },
  edit: { fr: 'Modifier', en: 'Edit' },
  editSlide: { fr: 'Modifier la diapositive', en: 'Edit the slide' },
  up: { fr: 'Placer plus tôt', en: 'Move earlier' },
  down: { fr: 'Placer plus tard', en: 'Move later' },
  remove: { fr: 'Retirer', en: 'Remove' },
  restore: { fr: 'Remettre', en: 'Put back' },
  delete: { fr: 'Supprimer définitivement', en: 'Delete for good' },
  removed: { fr: 'Diapositives retirées', en: 'Removed slides' },
  inFrench: {
    fr: 'Une affirmation et une image par diapositive.',
    en: 'One claim and one picture on each slide. Write in French.',
  },
  inEnglish: {
    fr: 'Ces textes sont ceux de la présentation en anglais.',
    en: 'These texts are those of the talk in English.',
  },
  findingTitle: {
    fr: 'Son titre est celui d’un constat. Il s’écrit sur la page des constats, où ses chiffres suivent les données.',
    en: 'Its title is a finding’s. Write it on the findings page, where its figures follow the data.',
  },
  claim: { fr: 'Titre', en: 'Title' },
  claimHint: {
    fr: 'Ce que la salle doit retenir, en une phrase.',
    en: 'What the audience should remember, in one sentence.',
  },
  titleHint: {
    fr: 'Laissez vide pour garder le titre proposé.',
    en: 'Leave blank to keep the proposed title.',
  },
  shows: { fr: 'Sous le titre', en: 'Under the title' },
  table: { fr: 'Tableau', en: 'Table' },
  tableHint: {
    fr: 'Collez-le depuis un tableur, ou séparez les cellules par des points-virgules. La première ligne nomme les colonnes.',
    en: 'Paste it from a spreadsheet, or separate its cells with semicolons. The first row names the columns.',
  },
  alt: { fr: 'Description de l’image', en: 'Description of the picture' },
  figure: { fr: 'Chiffre', en: 'Figure' },
  addFigure: { fr: 'Ajouter un chiffre', en: 'Add a figure' },
  value: { fr: 'Valeur, avec son unité', en: 'Value, with its unit' },
  label: { fr: 'Ce qu’elle compte', en: 'What it counts' },
  text: { fr: 'Texte', en: 'Text' },
  textHint: {
    fr: 'Quelques lignes, sous le contenu ou à sa place.',
    en: 'A few lines, under the content or in its place.',
  },
  source: { fr: 'Source', en: 'Source' },
  sourceHint: {
    fr: 'Nécessaire s’il y a un chiffre : son origine, son périmètre et sa date.',
    en: 'Needed if there is a figure: where it comes from, its area and its date.',
  },
  minutes: { fr: 'Durée, en minutes', en: 'Time, in minutes' },
  minutesHint: {
    fr: 'Avec 0, elle passe après la fin, pour les questions.',
    en: 'With 0, it goes after the end, for questions.',
  },
  ownNotes: { fr: 'Ce que vous direz', en: 'What you will say' },
  notesHint: {
    fr: 'Ces notes ne sont pas projetées. Videz-les pour retrouver celles de Totem.',
    en: 'These notes are not shown to the audience. Clear them to get Totem’s back.',
  },
  save: { fr: 'Enregistrer la diapositive', en: 'Save the slide' },
  send: { fr: 'Joindre les diapositives pour le rapporteur', en: 'Include the slides for the rapporteur' },
  sendHint: {
    fr: 'Ce sont celles de la présentation orale, sans leurs notes. Elles deviennent publiques avec la séance.',
    en: 'They are those of the talk, without their notes. They become public with the meeting.',
  },
  notSent: {
    fr: 'Le secrétariat a les deux textes, mais pas les diapositives actuelles.',
    en: 'The clerk has both texts, but not the current slides.',
  },
} as const;

export const ownContentNames = {
  'own-figures': { fr: 'Vos chiffres ou votre texte', en: 'Your figures or your text' },
  'own-table': { fr: 'Votre tableau', en: 'Your table' },
  'own-picture': { fr: 'Votre image', en: 'Your picture' },
} as const;

export const planPartNames = {
  ambition: { fr: 'l’ambition', en: 'the ambition' },
  actions: { fr: 'les actions', en: 'the actions' },
  funding: { fr: 'les financeurs', en: 'the funders' },
  posts: { fr: 'l’équipe', en: 'the team' },
} as const;

export const slideRefusals = {
  TABLE_EMPTY: {
    fr: 'Saisissez les noms des colonnes, puis au moins une ligne.',
    en: 'Enter the names of the columns, then at least one row.',
  },
  TABLE_TOO_WIDE: {
    fr: `Une diapositive ne montre que ${tableColumnsMax} colonnes. Retirez-en.`,
    en: `A slide shows only ${tableColumnsMax} columns. Remove some.`,
  },
  SLIDE_GONE: {
    fr: 'Cette diapositive n’est plus dans la présentation. Copiez votre texte pour le garder.',
    en: 'This slide is no longer in the talk. Copy your text to keep it.',
  },
  TOO_MANY_SLIDES: {
    fr: `Vous avez déjà écrit ${ownSlidesMax} diapositives. Retirez-en une, puis supprimez-la.`,
    en: `You have already written ${ownSlidesMax} slides. Remove one, then delete it.`,
  },
} as const;
