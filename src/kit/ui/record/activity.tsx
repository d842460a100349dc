import type { ComponentChildren, VNode } from 'preact';
import type { Lang } from '../../base/i18n.ts';
import { formatPartialDate } from '../../dates/partial-date.ts';

export interface ActivityEntry {
  readonly id?: string;
  /** Colours its dot: `note`, `mail`, `event`, `survey` or `application`. */
  readonly kind?: string;
  /** A logo or an icon, in place of the dot. */
  readonly picture?: ComponentChildren;
  readonly text: ComponentChildren;
  /** YYYY-MM-DD, or a month or a year. */
  readonly day: string;
  /** Said in place of the date, such as « hier ». */
  readonly when?: string | undefined;
  /** Paragraphs under its first line. */
  readonly details?: ComponentChildren;
  /** A folded form that corrects it. */
  readonly form?: ComponentChildren;
}

interface Props {
  readonly lang: Lang;
  readonly entries: readonly ActivityEntry[];
}

/** What happened to a record, in the order given. */
export function Activity({ lang, entries }: Props): VNode | null {
  if (entries.length === 0) return null;
  return (
    <ol class="record-rows" data-kind="history">
      {entries.map(({ id, kind, picture, text, day, when, details, form }, rank) => (
        <li key={rank} id={id} data-kind={kind} data-picture={picture ? '' : undefined}>
          <div>
            {picture && <span class="activity-picture">{picture}</span>}
            <p>
              {text}{' '}
              <time class="muted" datetime={day}>
                {when ?? formatPartialDate(day, lang)}
              </time>
            </p>
            {details}
          </div>
          {form}
        </li>
      ))}
    </ol>
  );
}
