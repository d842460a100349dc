import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { type JuryCall, reviewsPath } from '../model/call.rules.ts';
import { rankingWords } from './messages.ts';
import type { RankedApplication } from './ranking.rules.ts';

/** « 1 sur 2, 1 abstention » */
export function reviewCountText(
  { scored, abstained, assigned }: Pick<RankedApplication, 'scored' | 'abstained' | 'assigned'>,
  lang: Lang,
): string {
  const count = rankingWords.outOf[lang](scored, assigned);
  return abstained === 0 ? count : `${count}, ${rankingWords.abstentions[lang](abstained)}`;
}

interface Props {
  readonly visit: Visit;
  /** The round in which they are scored. */
  readonly call: JuryCall;
  readonly rows: readonly (Pick<RankedApplication, 'application'> & { readonly lacksReader?: boolean })[];
}

/** Names the applications that lack a reader after an abstention. Each leads to the page that gives it another juror. */
export function AbstentionNotice({ visit, call, rows }: Props): VNode | null {
  const lacking = rows.filter((one) => one.lacksReader);
  if (lacking.length === 0) return null;
  return (
    <Notice kind="warning" text={rankingWords.lacksReader[visit.lang]}>
      <ul>
        {lacking.map(({ application: { id, title } }) => (
          <li key={id}>
            <a href={visit.href(reviewsPath(call, id))}>{title}</a>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
