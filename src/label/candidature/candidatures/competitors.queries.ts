import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { findTerritory, type NamedTerritory } from '#register/public.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import type { TermParameters } from '../../model/label-on.rules.ts';
import { isSameCity, type PlaceAbroad, sharedCommunes } from '../../model/territory.rules.ts';
import { labelFactsOf, type StoredLabelFacts, selectLabelFacts } from './label-facts.queries.ts';
import { callSummaries } from './progress.queries.ts';
import { type Candidature, type Eyes, isKnownTo } from './queries.ts';
import { type ShownState, shownState } from './shown-state.rules.ts';

/** Another candidature to the same call that applies in some of the same communes, or in the same city abroad. */
export interface Competing {
  readonly slug: string;
  readonly title: Said;
  readonly carrier: string;
  readonly state: ShownState;
  readonly shared: readonly string[];
}

export interface OnTheMap {
  /** Where the candidature applies; empty when nobody said it by codes. */
  readonly territories: readonly NamedTerritory[];
  readonly abroad: PlaceAbroad | null;
  /** What it asks to become; null when nobody said it. */
  readonly variant: Said | null;
  readonly granted: Said | null;
  readonly competing: readonly Competing[];
}

interface Row {
  readonly id: string;
  /** The label that it asks to renew, or else its own id. */
  readonly label_id: string;
  readonly slug: string;
  readonly title_fr: string;
  readonly title_en: string;
  readonly carrier: string;
  readonly state: CandidatureState;
  readonly facts: StoredLabelFacts;
  readonly parameters: Partial<TermParameters> | null;
  readonly variant: string | null;
  readonly abroad: PlaceAbroad | null;
  readonly codes: readonly string[];
}

/**
 * Where a candidature applies, and who else asks for the same call there (LBL-13): shown on both sides, neither is blocked (F1.18).
 * Every version of a call is the same call; a rehearsal only meets rehearsals. A label does not compete with its renewal requests.
 */
export async function onTheMap(
  ctx: Pick<Ctx, 'db' | 'now'>,
  { id, call, standing, grantedLabel }: Candidature,
  eyes: Eyes,
): Promise<OnTheMap> {
  const { rows } = await sql<Row>`
    with e as materialized (${callSummaries}), t as materialized (select candidature_id, kind, code from label.standing_territory)
    select candidature.id, candidature.slug, title_fr, title_en, carrier, state, variant,
      ${selectLabelFacts('candidature')} as facts, e.parameters,
      coalesce((select renews from label.renewal where candidature_id = candidature.id), candidature.id) as label_id,
      array_remove(array_agg(t.code order by t.kind, t.code), null) as codes,
      case when city is not null then jsonb_build_object('city', city, 'country', country) end as abroad
    from label.candidature as candidature
    join e on e.id = candidature.edition_id
    left join t on t.candidature_id = candidature.id
    where candidature.id = ${id} or (e.slug = ${call.slug} and standing = ${standing} and state not in ('abandoned', 'closed') and ${isKnownTo(eyes)})
    group by candidature.id, e.parameters order by title_fr, candidature.slug`.execute(ctx.db);
  const {
    codes: own = [],
    abroad = null,
    variant,
    label_id: labelId,
  } = rows.find((row) => row.id === id) ?? {};
  return {
    territories: own.flatMap((code) => findTerritory(code) ?? []),
    abroad,
    variant: call.content.variants.find((one) => one.key === variant)?.name ?? null,
    granted: grantedLabel?.name ?? null,
    competing: rows
      .filter((row) => row.label_id !== labelId && (abroad === null || isSameCity(abroad, row.abroad)))
      .map(({ title_fr: fr, title_en: en, codes, slug, carrier, state, facts, parameters }) => ({
        ...{ slug, carrier, title: { fr, en } },
        state: shownState({ state, standing, label: labelFactsOf(facts, parameters) }, civilDay(ctx.now())),
        shared: sharedCommunes(own, codes),
      }))
      .filter((one) => abroad !== null || one.shared.length > 0),
  };
}
