import type { Lang } from '#kit/base/i18n.ts';
import { formatHour } from '#kit/dates/instant.ts';
import { json } from '#kit/http/answers.ts';

interface Saved {
  readonly version: number;
  readonly savedAt: Date | null;
  readonly progress?: { readonly value: number; readonly text: string };
}

/** The released answer to a program that saves a text and accepts JSON. */
export function savedAnswer(lang: Lang, { version, savedAt, progress }: Saved): Response {
  return json({
    version,
    savedAt: savedAt?.toISOString() ?? null,
    hour: savedAt && formatHour(savedAt, lang),
    ...(progress && { progress }),
  });
}
