import type { Visit } from '#kit/http/visit.ts';
import { suggestWords } from './messages.ts';

/**
 * The attributes of a text field under which scripts suggest the directory's organisations. Choosing one opens its `profile`,
 * writes its `name` in the field, or adds it to a comma-separated `list`.
 */
export function actorSuggestions(
  { lang, href }: Pick<Visit, 'lang' | 'href'>,
  choice: 'profile' | 'name' | 'list' = 'name',
): Readonly<Record<`data-${string}`, string>> {
  return {
    'data-suggestions': href('/acteurs/suggestions'),
    'data-suggestions-label': suggestWords.list[lang],
    'data-suggestions-choice': choice,
  };
}
