import type { Lang } from '#kit/base/i18n.ts';
import { aboutWords } from '#register/actors/core/messages.ts';
import { registerTexts } from '#register/actors/core/territory.page.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { releasedAbout } from './messages.ts';

/** The territory's own notes, or else the default ones as they were released: an unchanged register gives unchanged files. */
export async function aboutInFiles(ctx: Reader, lang: Lang): Promise<readonly string[]> {
  const { about } = await registerTexts(ctx, lang);
  return about === aboutWords.about[lang] ? releasedAbout[lang] : about;
}
