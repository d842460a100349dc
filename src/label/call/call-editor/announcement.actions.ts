import { callMailSubject, versionMail } from '#intake/public.ts';
import { mailTeams } from '#intake/writes.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { LabelTables } from '../../model/tables.ts';
import type { ReadEdition } from '../calls/call-file.rules.ts';
import { teamsStillApplying } from './announcement.queries.ts';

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
  await mailTeams(
    tx,
    at,
    {
      organisationIds: await teamsStillApplying(readOnly(tx), slug),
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
