import type { Lang } from '#kit/base/i18n.ts';
import { roleNames } from '#kit/context/viewer.ts';
import { roleWithOrganisation } from '#kit/ui/organisation-name.ts';
import type { WhoDecided } from './author.queries.ts';
import { listWords } from './messages.ts';

/** « Contributeur 1, membre de l’équipe, Digital Grenoble », or the role alone where no name may be said. */
export function whoText(who: WhoDecided | undefined, lang: Lang): string {
  if (who === undefined) return listWords.someone[lang];
  const role = roleWithOrganisation(roleNames[who.role][lang], who.organisation);
  return who.name === null ? role : `${who.name}, ${role}`;
}
