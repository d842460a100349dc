import { counted } from '#kit/base/grammar.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Withdrawal } from './kept.rules.ts';
import { type Finding, isWeakness, sentenceOf } from './model/finding.rules.ts';

export const findingWords = {
  title: { fr: 'Constats', en: 'Findings' },
  lead: {
    fr: 'Vos atouts et vos points faibles, d’après vos listes.',
    en: 'Your strengths and weaknesses, from your lists.',
  },
  keptCount: {
    fr: (kept: number, all: number) => `${counted(kept, 'fr', 'retenu')} sur ${all}`,
    en: (kept: number, all: number) => `${kept} of ${all} kept`,
  },
  proposedHint: { fr: 'Un atout retenu devient public.', en: 'A strength that you keep becomes public.' },
  changed: {
    fr: (before: string) =>
      `Ce constat a changé. Quand vous l’avez retenu, il disait\u00a0: «\u00a0${before}\u00a0».`,
    en: (before: string) => `This finding has changed. When you kept it, it said: “${before}”.`,
  },
  seen: { fr: 'Garder la nouvelle version', en: 'Keep the new version' },
  kept: { fr: 'Retenus', en: 'Kept' },
  keptHint: {
    fr: 'Votre dossier, votre site et votre rapport annuel les montrent dans cet ordre.',
    en: 'Your application, your site and your annual report show them in this order.',
  },
  next: { fr: 'À faire ensuite', en: 'What to do next' },
  withdrawn: { fr: 'Retirés de la publication', en: 'Withdrawn from publication' },
  proposed: { fr: 'Proposés', en: 'Proposed' },
  weaknesses: { fr: 'Points faibles', en: 'Weaknesses' },
  weaknessesHint: {
    fr: 'Un jury attend un diagnostic lucide. Un point faible retenu a sa diapositive dans la présentation orale. Le dossier le cite dès qu’une action du plan y répond, et vous pouvez insérer son graphique dans une réponse. Il n’est pas sur votre site tant que vous ne le publiez pas.',
    en: 'A committee expects a frank assessment. A weakness that you keep has a slide in the talk. The dossier cites it once an action of the plan answers it, and you can insert its chart in an answer. It is not on your site unless you publish it.',
  },
  noWeakness: {
    fr: 'Aucun point faible n’est établi : il faudrait un rang dans le dernier tiers pour un chiffre par habitant, ou un secteur bien plus rare ici qu’en France, avec assez de données. Vous pouvez en décrire un dans vos réponses.',
    en: 'No weakness is established: that takes a rank in the last third for a figure per inhabitant, or a sector that is much rarer here than in France, with enough data. You can describe one in your answers.',
  },
  unpublishedWeakness: {
    fr: 'Point faible, non publié. Il est dans la présentation orale, y compris devant un conseil, qui siège en public. Le dossier le cite si une action y répond.',
    en: 'A weakness, not published. It is in the talk, including before a council, which meets in public. The dossier cites it if an action answers it.',
  },
  publishedWeakness: {
    fr: 'Point faible, publié sur votre site.',
    en: 'A weakness, published on your site.',
  },
  publish: { fr: 'Publier sur le site', en: 'Publish on the site' },
  unpublish: { fr: 'Retirer du site', en: 'Take off the site' },
  keep: { fr: 'Retenir', en: 'Keep' },
  keepBest: { fr: 'Retenir les trois premiers', en: 'Keep the first three' },
  up: { fr: 'Monter', en: 'Move up' },
  down: { fr: 'Descendre', en: 'Move down' },
  remove: { fr: 'Ne plus retenir', en: 'Stop keeping' },
  writeTitle: { fr: 'Écrire un titre', en: 'Write a title' },
  titleHint: {
    fr: (figures: string) =>
      `La phrase de Totem reste sous votre titre. Pour citer un chiffre, qui suivra les données, écrivez son nom avec les accolades\u00a0: ${figures}. Videz un titre pour le retirer.`,
    en: (figures: string) =>
      `Totem’s statement stays under your title. To quote a figure, which will follow the data, write its name with the braces: ${figures}. Empty a title to remove it.`,
  },
  figure: {
    fr: (name: string, value: string) => `{${name}} pour «\u00a0${value}\u00a0»`,
    en: (name: string, value: string) => `{${name}} for “${value}”`,
  },
  staleTitle: {
    fr: 'Votre titre n’est plus montré, car il n’est peut-être plus exact. La phrase de Totem reste. Vérifiez le titre et ses chiffres, puis enregistrez-le de nouveau, ou videz-le.',
    en: 'Your title is no longer shown, as it may no longer be accurate. Totem’s statement stays. Check the title and its figures, then save it again or empty it.',
  },
  fr: { fr: 'Titre en français', en: 'Title in French' },
  en: { fr: 'Titre en anglais', en: 'Title in English' },
  save: { fr: 'Enregistrer le titre', en: 'Save the title' },
  publicPage: { fr: 'Page du constat', en: 'The finding’s page' },
  picture: { fr: 'Télécharger l’image (PNG)', en: 'Download the picture (PNG)' },
  territory: { fr: 'Voir la page du territoire', en: 'See the territory’s page' },
  choice: {
    fr: (sentence: string) => `Constat\u00a0: ${sentence}`,
    en: (sentence: string) => `Finding: ${sentence}`,
  },
  weakChoice: {
    fr: (sentence: string) => `Point faible\u00a0: ${sentence}`,
    en: (sentence: string) => `Weakness: ${sentence}`,
  },
  teamOnly: {
    fr: 'Réservé à l’équipe : sa liste est privée. Si elle est publique, importez-la de nouveau en citant son adresse ou sa licence.',
    en: 'For the team only: its list is private. If it is public, import it again and cite its address or its licence.',
  },
  hiddenAmount: {
    fr: 'Réservé à l’équipe : il compte un montant que l’annuaire ne publie pas. Il pourra être publié quand ce montant sera de nouveau public.',
    en: 'For the team only: it counts an amount that the directory does not publish. It can be published once that amount is public again.',
  },
  notKept: {
    fr: 'L’équipe ne le retient pas sur sa page « Constats ».',
    en: 'The team does not keep it on its “Findings” page.',
  },
  none: { fr: 'Aucun constat pour l’instant', en: 'No findings yet' },
  noneText: {
    fr: 'Totem ne propose que ce que les données établissent. Il lui faut plusieurs entreprises, avec leurs mots-clés, leurs effectifs, leurs levées de fonds ou leurs liens.',
    en: 'Totem proposes only what the data establishes. It needs several companies, with their tags, headcounts, funding or links.',
  },
  noList: {
    fr: 'Pour connaître votre rang et vos spécialités, importez une liste d’entreprises qui couvre toute la France.',
    en: 'To know your rank and your specialities, import a list of companies that covers the whole of France.',
  },
  importList: { fr: 'Importer une liste', en: 'Import a list' },
  counts: { fr: 'Voir les nombres d’entreprises', en: 'See the counts of companies' },
  task: {
    fr: 'Revoir les constats ou les titres retirés de la publication',
    en: 'Review findings or titles withdrawn from publication',
  },
} as const;

/** Its name in a list of choices. */
export function findingLabel(finding: Finding, lang: Lang): string {
  return findingWords[isWeakness(finding) ? 'weakChoice' : 'choice'][lang](sentenceOf(finding, lang));
}

export const withdrawalWords: Readonly<Record<Withdrawal, Said>> = {
  unsupported: {
    fr: 'Les données ne l’établissent plus. Il reviendra de lui-même si elles l’établissent de nouveau.',
    en: 'The data no longer supports it. It will come back by itself if the data does.',
  },
  private: findingWords.teamOnly,
};

export function withdrawalText(withdrawal: Withdrawal, finding: Finding | null): Said {
  return withdrawal === 'private' && finding?.hasPublicList
    ? findingWords.hiddenAmount
    : withdrawalWords[withdrawal];
}

export const findingRefusals = {
  FINDING_GONE: {
    fr: 'Ce constat ne peut plus être publié : les données ont changé',
    en: 'This finding can no longer be published: the data has changed',
  },
  TYPED_NUMBER: {
    fr: 'Totem ne peut pas vérifier « {text} ». Retirez ce nombre, ou remplacez-le par un nom de la liste',
    en: 'Totem cannot check “{text}”. Remove this number, or replace it with a name from the list',
  },
  UNKNOWN_FIGURE: {
    fr: '« {text} » n’est pas un chiffre de ce constat. Écrivez un nom de la liste, avec ses accolades',
    en: '“{text}” is not a figure of this finding. Write a name from the list, with its braces',
  },
} as const;
