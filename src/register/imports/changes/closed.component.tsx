// The listed organisations that a file says have closed, without a date.
import type { VNode } from 'preact';
import { counted } from '#kit/base/grammar.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { FoldedRows, rowsInSight } from '#kit/imports/folded-rows.tsx';
import { tablePath } from '#register/team-table/table/change.rules.ts';
import type { Departures } from './same-list.queries.ts';
import { summaryWords } from './summary.messages.ts';

export function Closed({ visit, actors }: { visit: Visit; actors: Departures['actors'] }): VNode | null {
  if (actors.length === 0) return null;
  const w = inLang(summaryWords, visit.lang);
  const address = (some: Departures['actors']): string =>
    visit.href(
      `${tablePath}/selection/valeur?champ=active_until&ligne=${some.map(({ rank }) => rank).join('_')}`,
    );
  return (
    <section class="stack" aria-labelledby="closed">
      <h3 id="closed">{w.closed}</h3>
      <p>{w.closedLead}</p>
      <FoldedRows
        title={counted(actors.length, visit.lang, 'organisation')}
        isOpen={actors.length <= rowsInSight}
      >
        <ul>
          {actors.map((actor) => (
            <li key={actor.slug}>
              <a href={address([actor])}>{w.closeOne(actor.name)}</a>
            </li>
          ))}
        </ul>
      </FoldedRows>
      {actors.length > 1 && (
        <p>
          <a href={address(actors)}>{w.closeAll}</a>
        </p>
      )}
    </section>
  );
}
