import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { findMandate } from '#people/public.ts';
import type { Mark, SourceRef } from '../../model/call-content.rules.ts';
import type {
  Actor,
  CandidatureEvent,
  CandidatureState,
  TransitionDetails,
} from '../../model/candidature-states.rules.ts';
import { type HistoryItem, historyWithGaps } from '../../model/known-history.rules.ts';
import type { LabelTables } from '../../model/tables.ts';

/** One step of a candidature's life. `at` is a moment of an act made here; a past fact has `knownDate`, or words, or neither. */
export interface RecordedStep {
  readonly number: number;
  readonly from: CandidatureState | null;
  readonly event: CandidatureEvent;
  readonly to: CandidatureState;
  readonly actor: Actor;
  /** The organisation that acted for the programme, where it is known. */
  readonly by?: Said | undefined;
  readonly at: Date | null;
  readonly knownDate: PartialDate | null;
  readonly dateWords: Said | null;
  readonly basis: Said;
  readonly mark: Mark | null;
  readonly sources: readonly SourceRef[];
  readonly details: TransitionDetails;
}

/** The recorded steps in order, with the deduced ones that lie between them. Public: it names nobody. */
export async function candidatureHistory(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<HistoryItem<RecordedStep>[]> {
  const rows = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.corrected_transition')
    .selectAll()
    .where('candidature_id', '=', candidatureId)
    .orderBy('number')
    .execute();
  const names = new Map<string | null, Said>();
  for (const { actor, at, mandate_id: id } of rows) {
    const mandate =
      at &&
      id &&
      !names.has(id) &&
      (actor === 'mission' || actor === 'state') &&
      (await findMandate({ db: ctx.db, now: () => at }, id));
    if (mandate) names.set(id, { fr: mandate.organisationName, en: mandate.organisationName });
  }
  return historyWithGaps(
    rows.map((row) => ({
      number: row.number,
      from: row.from_state,
      event: row.event,
      to: row.to_state,
      actor: row.actor,
      by: row.details.by ?? (row.actor === 'committee' ? undefined : names.get(row.mandate_id)),
      at: row.at,
      knownDate: row.known_date,
      dateWords: row.date_fr !== null && row.date_en !== null ? { fr: row.date_fr, en: row.date_en } : null,
      basis: { fr: row.basis_fr, en: row.basis_en },
      mark: row.mark,
      sources: row.sources,
      details: row.details,
    })),
  );
}
