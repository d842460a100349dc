import { callMailSubject, versionMail } from '#intake/public.ts';
import { mailTeams } from '#intake/writes.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import type { Tx } from '#kit/db/database.ts';
import type { ReadEdition } from '../calls/call-file.rules.ts';
import type { LabelTables } from '../model/tables.ts';

/** Tells the teams whose candidature to this call is not before the jury yet that it has a new version. */
export async function announceEdition(
  tx: Tx,
  at: Date,
  edition: ReadEdition,
  publicUrl: string,
): Promise<void> {
  const { slug, version, closes } = edition;
  const db = tx.withTables<LabelTables>();
  const previous = await db
    .selectFrom('label.edition')
    .select(['closes', 'content'])
    .where('slug', '=', slug)
    .where('version', '=', version - 1)
    .executeTakeFirst();
  if (!previous) return;
  const teams = await db
    .selectFrom('label.candidature as candidature')
    .innerJoin('label.edition as edition', 'edition.id', 'candidature.edition_id')
    .select('candidature.organisation_id as id')
    .where('edition.slug', '=', slug)
    .where('candidature.standing', '<>', 'historical')
    .where('candidature.state', 'in', [
      'summary_received',
      'invited',
      'draft',
      'filed',
      'to_complete',
      'co_construction',
    ])
    .execute();
  await mailTeams(
    tx,
    at,
    {
      organisationIds: teams.map((one) => one.id),
      roles: ['territory_lead', 'territory_editor'],
      subject: callMailSubject('callChanged', edition.name),
      path: `/appels/${slug}`,
      publicUrl,
    },
    versionMail({
      version,
      closedOn: previous.closes && lastDay(previous.closes),
      closesOn: closes && lastDay(closes),
      closedAt: previous.content.closesAt,
      closesAt: edition.content.closesAt,
      reason: edition.content.effect ?? null,
    }),
  );
}
