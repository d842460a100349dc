// Since when each label is measured, and against which targets.

import { sql } from 'kysely';
import {
  type Commitment,
  cachedCommitments,
  commitmentOnlyEvents,
  isWithdrawn,
  type Target,
} from '#evidence/public.ts';
import { cached } from '#journal/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { isExampleLabel } from '../../candidature/candidatures/example-label.queries.ts';
import { isGrantedRenewal } from '../../candidature/candidatures/label-facts.queries.ts';
import { countOf } from '../../candidature/dossier/figures/queries.ts';
import { readTerritories } from '../../candidature/territories/queries.ts';
import type { CallIndicator } from '../../model/call-content.rules.ts';
import { directoryPrefix, followedCount, givenFigure } from '../../model/definitions.rules.ts';
import type { DepositContent } from '../../model/deposit-content.rules.ts';

export interface LabelTarget {
  readonly commitmentId: string;
  readonly name: Said;
  readonly value: number;
  readonly due: PartialDate | null;
  /** A definition that the directory counts, or `call:<key>` for a figure that only its team can give. */
  readonly code: string;
  /** The places to which the dossier limited its count. */
  readonly places: string[];
}

export interface LabelStart {
  readonly slug: string;
  readonly organisationId: string;
  /** The same for all the labels of a territory. Null for a past label that was recorded without one. */
  readonly territoryId: string | null;
  /** Its territory's present name. */
  readonly territoryName?: string | undefined;
  /** The day on which another territory succeeded its own. */
  readonly succeededOn?: string | undefined;
  /** The day of its first decision. */
  readonly since: PartialDate | null;
  /** Those of its published commitments, oldest first. */
  readonly targets: readonly LabelTarget[];
}

interface Row extends Pick<LabelStart, 'slug' | 'organisationId' | 'territoryId'> {
  readonly id: string;
  /** For a granted renewal, the id of its label. */
  readonly renews: string | null;
  readonly at: Date | null;
  readonly knownDate: PartialDate | null;
  readonly indicators: readonly CallIndicator[] | null;
  readonly filed: DepositContent['figures'] | null;
  /** The indicators whose typed figure was declared comparable with the directory's. */
  readonly declared: readonly string[];
}

export function measureOf(
  { indicator: key, isLocal }: Target,
  row: Pick<Row, 'indicators' | 'filed' | 'declared'>,
): Pick<LabelTarget, 'code' | 'places'> {
  if (key.startsWith(directoryPrefix)) return { code: key.slice(directoryPrefix.length), places: [] };
  const count = countOf(row.indicators?.find((one) => one.key === key));
  const filed = givenFigure(row.filed?.find((one) => one.indicator === key)?.figure);
  const followed = count && followedCount(count, filed, [{ isLocal }]);
  if (followed && (!filed || followed.filedAs || row.declared.includes(key)))
    return { code: followed.code, places: followed.places };
  return { code: `call:${key}`, places: [] };
}

/** Of a label and its renewals, in their order of publication. Each is measured as its own dossier counted. */
function targetsOf(bySubject: ReadonlyMap<string, Commitment[]>, dossiers: readonly Row[]): LabelTarget[] {
  return dossiers
    .flatMap((row) => (bySubject.get(`label/candidature/${row.id}`) ?? []).map((one) => ({ ...one, row })))
    .sort((a, b) => Number(a.publishedAt) - Number(b.publishedAt))
    .flatMap(({ id, target, now, row }) =>
      target
        ? {
            commitmentId: id,
            name: target.name,
            value: target.value,
            due: now.due,
            ...measureOf(target, row),
          }
        : [],
    );
}

/** `targeted` are the subjects of the commitments that set a target. */
async function readRows(ctx: Pick<Ctx, 'db'>, targeted: readonly string[]): Promise<Row[]> {
  const hasTarget = sql`'label/candidature/' || c.id = any(${targeted}::text[])`;
  const { rows } = await sql<Row>`
    select distinct on (c.id) c.id, c.slug, c.organisation_id as "organisationId", t.at, t.known_date as "knownDate",
      (select id from people.organisation where id = c.organisation_id and kind = 'territory') as "territoryId",
      (select renews from label.renewal where candidature_id = c.id) as renews,
      (select content -> 'indicators' from label.edition where id = c.edition_id and ${hasTarget}) as indicators,
      (select content -> 'figures' from label.deposit where candidature_id = c.id and ${hasTarget}
        order by number desc limit 1) as filed,
      array(select m.indicator from label.audit as a join label.audit_measure as m on m.audit_id = a.id
        where a.candidature_id = c.id and m.reason is not null and m.figure is null
          and jsonb_path_exists(a.after, '$.figures[*] ? (@.indicator == $key && @.figure.given.id starts with "directory")',
            jsonb_build_object('key', m.indicator))
          and m.seq = (select max(seq) from label.audit_measure where audit_id = a.id and indicator = m.indicator)) as declared
    from label.candidature as c join label.corrected_transition as t on t.candidature_id = c.id
      and (t.event = 'labelled' or t.event = 'closed' and ${isGrantedRenewal('c')})
    where (c.standing <> 'rehearsal' or ${isExampleLabel('c')}) and not ${isWithdrawn('label/candidature', 'c.id')}
    order by c.id, t.number`.execute(ctx.db);
  return rows;
}

const cachedRows = cached({
  dependsOn: ['label', 'evidence'],
  ignoredEvents: commitmentOnlyEvents,
  limit: 1,
  load: readRows,
});

async function readStarts(ctx: Pick<Ctx, 'db'>): Promise<LabelStart[]> {
  const withTarget = (await cachedCommitments(ctx)).filter((one) => one.target);
  const commitments = Map.groupBy(withTarget, (one) => one.subject);
  const byLabel = Map.groupBy(await cachedRows(ctx, [...commitments.keys()]), (row) => row.renews);
  const { byId, byLabel: byLabelSlug } = await readTerritories(ctx);
  return (byLabel.get(null) ?? [])
    .map((row) => ({
      slug: row.slug,
      organisationId: row.organisationId,
      territoryId: byId.get(row.territoryId)?.id ?? row.territoryId,
      territoryName: byLabelSlug.get(row.slug)?.name,
      succeededOn: byId
        .get(row.territoryId)
        ?.successors.map((one) => one.since)
        .sort()[0],
      since: row.at ? civilDay(row.at) : row.knownDate,
      targets: targetsOf(commitments, [row, ...(byLabel.get(row.id) ?? [])]),
    }))
    .sort((a, b) => (a.since ?? '').localeCompare(b.since ?? ''));
}

/** Every label that was given, oldest first. */
export const labelStarts: (ctx: Pick<Ctx, 'db'>) => Promise<LabelStart[]> = cached({
  dependsOn: ['label', 'evidence'],
  load: readStarts,
});
