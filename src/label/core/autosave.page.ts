import type { Lang } from '#kit/base/i18n.ts';
import { formatHour } from '#kit/dates/instant.ts';
import { json } from '#kit/http/answers.ts';

interface Saved {
  readonly version: number;
  readonly savedAt: Date | null;
  /** The new state of the page's `[data-autosave-progress]`. */
  readonly progress?: { readonly value: number; readonly text: string };
}

/** What `autosave.island.ts` reads after a save. The hour is written here, in the site's time zone and the page's language. */
export function savedAnswer(lang: Lang, { version, savedAt, progress }: Saved): Response {
  return json({
    version,
    savedAt: savedAt?.toISOString() ?? null,
    hour: savedAt && formatHour(savedAt, lang),
    ...(progress && { progress }),
  });
}
