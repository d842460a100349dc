import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { grantedLabelOf, selectGrantedLabel } from '../candidature/candidatures/label-facts.queries.ts';
import { labelRequests } from '../candidature/candidatures/label-request.queries.ts';
import { isFiled } from '../candidature/candidatures/progress.queries.ts';
import type { CandidatureState } from '../model/candidature-states.rules.ts';
import type { LabelRequest, NamedLabel } from '../model/label-request.rules.ts';

/** Both by candidature id. */
interface FiledLabels {
  readonly requests: ReadonlyMap<string, LabelRequest>;
  readonly granted: ReadonlyMap<string, NamedLabel | null>;
}

/** For the filed candidatures whose call has rules or several labels. */
export const filedLabels = cached({
  dependsOn: ['label/candidature'],
  load: async (ctx: Pick<Ctx, 'db'>): Promise<FiledLabels> => {
    const { rows } = await sql<{ id: string; state: CandidatureState; decided: NamedLabel | null }>`
      with e as materialized (
        select id from label.edition where content #> '{variants,1}' is not null or content #> '{rules,0}' is not null)
      select c.id, c.state, ${selectGrantedLabel('c')} as decided
      from label.candidature as c join e on e.id = c.edition_id where ${isFiled}`.execute(ctx.db);
    const requests = await labelRequests(
      ctx,
      rows.map((row) => row.id),
    );
    const granted = new Map(
      rows.map(({ id, state, decided }) => [
        id,
        grantedLabelOf(state, decided, requests.get(id)?.chosen ?? null),
      ]),
    );
    return { requests, granted };
  },
});
