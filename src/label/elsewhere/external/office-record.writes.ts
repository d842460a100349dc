import { isDeepStrictEqual } from 'node:util';
import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import type { Tx } from '#kit/db/database.ts';
import type {
  OfficeApplication,
  OfficeRecord,
  RecordedDecision,
} from '../../model/office-application.rules.ts';
import { decisionFrom, type HomeDossier } from './office-record.rules.ts';

async function store(
  tx: Tx,
  id: string,
  record: OfficeRecord | null,
  decided: RecordedDecision,
): Promise<void> {
  await sql`update label.external_call set office_slug = ${record?.application.slug ?? ''},
      office_record = ${record && JSON.stringify(record)}::jsonb, decision = ${decided.decision},
      decided_on = ${decided.decided_on}, label_from = ${decided.label_from}, label_until = ${decided.label_until},
      shared_commitments = case when ${record !== null}::boolean then shared_commitments end
    where candidature_id = ${id}`.execute(tx);
}

/** The decision that the dossier shows, unless it came from the office. */
function typedDecision({
  decision,
  decided_on,
  label_from,
  label_until,
  office_record,
}: HomeDossier): RecordedDecision {
  const shown = { decision, decided_on, label_from, label_until };
  return office_record && isDeepStrictEqual(shown, decisionFrom(office_record)) ? office_record.typed : shown;
}

/** Copies the office's decision and dates to a dossier, when they are new. Its note and its document stay. */
export async function storeOfficeRecord(
  tx: Tx,
  dossier: HomeDossier,
  office: OfficeRecord['office'],
  application: OfficeApplication,
): Promise<JournalEvent[]> {
  const { candidature_id: id, office_record: before } = dossier;
  if (isDeepStrictEqual([before?.office, before?.application], [office, application])) return [];
  const record = { office, application, typed: typedDecision(dossier) };
  await store(tx, id, record, decisionFrom(record));
  const { slug, state, until } = application;
  return [{ event: 'external_decision.read', subject: `label/draft/${id}`, data: { slug, state, until } }];
}

/** The dossier gets back what was typed, publishes no progress, and is not matched again. */
export async function removeOfficeRecord(tx: Tx, dossier: HomeDossier): Promise<JournalEvent> {
  await store(tx, dossier.candidature_id, null, typedDecision(dossier));
  return { event: 'external_decision.unlinked', subject: `label/draft/${dossier.candidature_id}` };
}
