import { readFile } from 'node:fs/promises';
import type { Lang } from '#kit/base/i18n.ts';
import type { AreaState } from '#kit/context/areas.ts';
import { guideText } from './text.rules.ts';

export async function readGuide(name: string, lang: Lang, state: AreaState): Promise<string> {
  const file = new URL(`../../../docs/guides/${name}.${lang}.md`, import.meta.url);
  return guideText(await readFile(file, 'utf8'), state);
}
