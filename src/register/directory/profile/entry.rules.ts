import { type Entry, inBoth } from '#kit/context/public-pages.ts';
import type { Actor } from '#register/actors/core/actor.rules.ts';
import { placeText } from '#register/actors/core/country.rules.ts';
import { kinds } from '#register/actors/core/vocabulary.rules.ts';

export function actorEntry(actor: Actor): Entry {
  const { slug, name, kind, ownKind, summary } = actor;
  return {
    path: `/acteurs/${slug}`,
    title: { fr: name, en: name },
    detail: inBoth((lang) =>
      [(ownKind?.name ?? kinds[kind])[lang], placeText(actor, lang)].filter(Boolean).join(' · '),
    ),
    summary: inBoth((lang) => summary[lang] ?? summary.fr ?? summary.en ?? ''),
  };
}
