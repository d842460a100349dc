import { counted } from '#kit/base/grammar.ts';
import { dossierNavWords } from '../../core/dossier.messages.ts';
import { ownSlidesMax } from './plan.rules.ts';

export const slideWords = {
  title: dossierNavWords.talk,
  open: { fr: 'Voir les diapositives', en: 'See the slides' },
  length: {
    fr: (slides: number, minutes: number, most: number) =>
      `${counted(slides, 'fr', 'diapositive')} · ${counted(minutes, 'fr', 'minute')} sur ${most}`,
    en: (slides: number, minutes: number, most: number) =>
      `${counted(slides, 'en', 'slide')} · ${counted(minutes, 'en', 'minute')} out of ${most}`,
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
  audience: { fr: 'Devant :', en: 'For:' },
  otherAudience: { fr: 'Un jury ou un autre public', en: 'Another audience' },
  whoReads: {
    fr: 'Les notes reprennent les réponses du dossier en entier. Seul le fichier PowerPoint les contient : ni le PDF, ni les diapositives envoyées à un conseil.',
    en: 'The slides are in French. The notes hold the application’s answers in full. Only the PowerPoint file has them: the PDF and the slides sent to a council do not.',
  },
  noFinding: {
    fr: 'Chaque constat que vous retenez sur le territoire donne une diapositive.',
    en: 'Each finding that you keep about the territory gives a slide.',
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
  excerptHint: {
    fr: 'Une idée par ligne. Laissez vide pour garder les extraits du dossier.',
    en: 'One point on each line. Leave blank to keep the excerpts from the dossier.',
  },
  figure: { fr: 'Chiffre', en: 'Figure' },
  addFigure: { fr: 'Ajouter un chiffre', en: 'Add a figure' },
  value: { fr: 'Valeur, avec son unité', en: 'Value, with its unit' },
  label: { fr: 'Ce qu’elle compte', en: 'What it counts' },
  text: { fr: 'Texte', en: 'Text' },
  textHint: {
    fr: 'Quelques lignes, sous les chiffres ou à leur place.',
    en: 'A few lines, under the figures or in their place.',
  },
  source: { fr: 'Source', en: 'Source' },
  sourceHint: {
    fr: 'Nécessaire s’il y a un chiffre : son origine, son périmètre et sa date.',
    en: 'Needed if there is a figure: where it comes from, its area and its date.',
  },
  minutes: { fr: 'Durée, en minutes', en: 'Time, in minutes' },
  ownNotes: { fr: 'Vos notes', en: 'Your notes' },
  notesHint: { fr: 'Elles ne sont pas projetées.', en: 'They are not shown to the audience.' },
  save: { fr: 'Enregistrer la diapositive', en: 'Save the slide' },
  send: { fr: 'Joindre les diapositives pour le rapporteur', en: 'Include the slides for the rapporteur' },
  sendHint: {
    fr: 'Ce sont celles de la présentation orale, sans leurs notes ni celles qui citent vos réponses. Elles deviennent publiques avec la séance.',
    en: 'They are those of the talk, without their notes or the slides that quote your answers. They become public with the meeting.',
  },
  notSent: {
    fr: 'Le secrétariat a les deux textes, mais pas les diapositives actuelles.',
    en: 'The clerk has both texts, but not the current slides.',
  },
} as const;

export const slideRefusals = {
  SLIDE_GONE: { fr: 'Cette diapositive a été supprimée.', en: 'This slide has been deleted.' },
  TOO_MANY_SLIDES: {
    fr: `Vous avez déjà écrit ${ownSlidesMax} diapositives. Retirez-en une, puis supprimez-la.`,
    en: `You have already written ${ownSlidesMax} slides. Remove one, then delete it.`,
  },
} as const;
