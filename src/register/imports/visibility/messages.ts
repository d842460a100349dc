// What an import says about what becomes public.
import { counted } from '#kit/base/grammar.ts';
import type { Lang } from '#kit/base/i18n.ts';

export const publicationWords = {
  nothing: { fr: 'Cet import ne rend rien public', en: 'This import makes nothing public' },
  published: {
    fr: (parts: string) => `Cet import rend publics : ${parts}`,
    en: (parts: string) => `This import makes public: ${parts}`,
  },
  kept: {
    fr: (parts: string) => ` ; seule l’équipe verra : ${parts}`,
    en: (parts: string) => `; only the team will see: ${parts}`,
  },
  organisations: {
    fr: (n: number) => counted(n, 'fr', 'nouvelle organisation', 'nouvelles organisations'),
    en: (n: number) => counted(n, 'en', 'new organisation'),
  },
  madePublic: {
    fr: (n: number) => `${counted(n, 'fr', 'organisation')} que seule l’équipe voyait`,
    en: (n: number) => `${counted(n, 'en', 'organisation')} that only the team could see`,
  },
  source: {
    fr: (title: string) => `Les pages publiques citeront la source « ${title} ».`,
    en: (title: string) => `Public pages will cite the source “${title}”.`,
  },
  fileAsSource: {
    fr: (name: string) =>
      `Les pages publiques et les données ouvertes citeront la liste de votre équipe comme source. Le nom du fichier, « ${name} », ne sera pas publié.`,
    en: (name: string) =>
      `Public pages and open data will cite your team’s list as the source. The file’s name, “${name}”, will not be published.`,
  },
  columns: {
    fr: (names: readonly string[]) =>
      `${names.length > 1 ? 'les colonnes' : 'la colonne'} ${quoted(names, 'fr')}`,
    en: (names: readonly string[]) =>
      `${names.length > 1 ? 'the columns' : 'the column'} ${quoted(names, 'en')}`,
  },
  otherColumns: {
    fr: (n: number) => counted(n, 'fr', 'colonne privée', 'colonnes privées'),
    en: (n: number) => counted(n, 'en', 'private column'),
  },
  tagsStayPrivate: {
    fr: (name: string) =>
      `La colonne « ${name} » reste privée : elle contient des mots-clés qui ne viennent pas de ce fichier, ou votre équipe a choisi de ne pas la publier.`,
    en: (name: string) =>
      `The column “${name}” stays private: it holds tags that are not from this file, or your team chose not to publish it.`,
  },
  changeVisibility: { fr: 'Modifier sa visibilité', en: 'Change its visibility' },
  publishTags: { fr: 'Rendre les mots-clés publics', en: 'Make the tags public' },
  facts: {
    fr: (n: number, types: string) => `${counted(n, 'fr', 'donnée')} (${types})`,
    en: (n: number, types: string) => `${counted(n, 'en', 'entry', 'entries')} (${types})`,
  },
} as const;

function quoted(names: readonly string[], lang: Lang): string {
  return names.map((name) => (lang === 'fr' ? `« ${name} »` : `“${name}”`)).join(', ');
}
