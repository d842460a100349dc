import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';

export interface Summary {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly fr: string;
  readonly en: string | null;
  /** The French text changed after the English one was written. */
  readonly isOutdated: boolean;
  /** The missions and cohorts that put it first. */
  readonly reasons: readonly Said[];
}

export interface Translation {
  readonly id: string;
  /** Null leaves the English text as it is. */
  readonly en: string | null;
  readonly isConfirmed: boolean;
}

export const summariesPerPage = 20;

/** Names an organisation and the French text that the translator saw. */
export function originalKey({ id, fr }: Pick<Summary, 'id' | 'fr'>): string {
  return `${id}.${sha256(fr).slice(0, 12)}`;
}
