import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { type Application, presentName } from '../model/application.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { selectionWords } from './messages.ts';

export interface LeftOutRow {
  readonly award: Application;
  readonly reason: string;
}

/** Selecting a whole list leaves out every row that was ever settled. */
const shownMax = 50;
const unfoldedMax = 5;

/** The selected rows to which an action does not apply, each with its reason. The rarest reasons come first. */
export function LeftOut({
  visit,
  rows,
}: {
  readonly visit: Visit;
  readonly rows: readonly LeftOutRow[];
}): VNode | null {
  if (rows.length === 0) return null;
  const { lang } = visit;
  const sorted = [...Map.groupBy(rows, (one) => one.reason).values()]
    .sort((a, b) => a.length - b.length)
    .flat();
  const list = (
    <ul>
      {sorted.slice(0, shownMax).map(({ award, reason }, rank) => (
        <li key={rank}>
          <a href={visit.href(applicationPath(award.id))}>
            {award.title} ({presentName(award)})
          </a>
          . {reason}
        </li>
      ))}
      {rows.length > shownMax && <li>{selectionWords.others[lang](rows.length - shownMax)}</li>}
    </ul>
  );
  return (
    <Notice kind="info" text={selectionWords.leftOut[lang](rows.length)}>
      {rows.length <= unfoldedMax ? (
        list
      ) : (
        <details>
          <summary>{selectionWords.seeLeftOut[lang]}</summary>
          {list}
        </details>
      )}
    </Notice>
  );
}
