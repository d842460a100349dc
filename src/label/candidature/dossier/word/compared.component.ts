import type { Lang } from '#kit/base/i18n.ts';
import { type Embed, richParts } from '#kit/formats/rich-text.ts';
import { wordImportWords as w } from './messages.ts';

interface Wording {
  readonly read: (source: string) => string;
  readonly titleOf: (embed: Embed) => string;
  readonly lang: Lang;
}

/** Two texts to compare. A picture or a block is named by its title, and by what differs in the other text. */
export function comparedTexts(
  before: string,
  after: string,
  { read, titleOf, lang }: Wording,
): [string, string] {
  const shown = (text: string, other: string, whenAlone: string): string => {
    const others = richParts(other).filter((part) => 'id' in part);
    const sources = richParts(text).map((part) => {
      if (!('id' in part)) return read(part.source);
      const same = others.filter(({ id }) => id === part.id);
      const details = [
        same.length === 0 && whenAlone,
        part.width && same.some(({ width }) => width !== part.width) && w.width[lang](part.width),
        part.isBeside && w.beside[lang],
      ];
      const name = w[part.kind === 'block' ? 'data' : 'picture'][lang];
      return `[${[name, titleOf(part), ...details].filter(Boolean).join(', ')}]`;
    });
    return sources.join('\n\n');
  };
  return [shown(before, after, w.onlyBefore[lang]), shown(after, before, w.onlyAfter[lang])];
}
