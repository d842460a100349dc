import { type Entry, inBoth } from '#kit/context/public-pages.ts';
import type { Actor } from '../core/actor.rules.ts';
import { kinds } from '../core/vocabulary.rules.ts';

export function actorEntry({ slug, name, kind, ownKind, commune, summary }: Actor): Entry {
  return {
    path: `/acteurs/${slug}`,
    title: { fr: name, en: name },
    detail: inBoth((lang) => [(ownKind?.name ?? kinds[kind])[lang], commune].filter(Boolean).join(' · ')),
    summary: inBoth((lang) => summary[lang] ?? summary.fr ?? summary.en ?? ''),
  };
}
