import type { VNode } from 'preact';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { closureWords, isClosedOn } from './closure.rules.ts';

export interface Closure {
  readonly activeUntil?: unknown;
  readonly isArchived?: boolean | undefined;
}

/** Null for an organisation that is active. */
export function closureText(
  { ctx, lang }: Pick<Visit, 'ctx' | 'lang'>,
  { activeUntil, isArchived }: Closure,
): string | null {
  if (isClosedOn(activeUntil, civilDay(ctx.now()))) return closureWords.closed[lang];
  return isArchived ? closureWords.archived[lang] : null;
}

/** Follows the name of an organisation that has closed or was archived. */
export function ClosedTag({ visit, of }: { visit: Visit; of: Closure | null | undefined }): VNode | null {
  const text = of && closureText(visit, of);
  if (!text) return null;
  return (
    <>
      {' '}
      <span class="tag" data-state="closed">
        {text}
      </span>
    </>
  );
}
