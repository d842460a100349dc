import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { externalApplications, matchApplications, type OfficeApplication } from '#label/public.ts';
import { removeOfficeRecord, storeOfficeRecord } from '#label/writes.ts';
import { territoryLead } from '../model/permissions.ts';
import { type Office, ownApplications } from './rules.ts';

/** Copies the office's decisions to the territory's own dossiers. */
export async function storeDecisions(
  tx: Tx,
  office: Pick<Office, 'territoryId' | 'url' | 'content'>,
): Promise<JournalEvent[]> {
  const { territoryId, url, content } = office;
  const dossiers = await externalApplications({ db: readOnly(tx) }, [territoryId]);
  const events: JournalEvent[] = [];
  for (const [dossier, application] of matchApplications(dossiers, ownApplications(office), url))
    events.push(...(await storeOfficeRecord(tx, dossier, { name: content.name, url }, application)));
  return events;
}

/** The lead says which of the territory's dossiers, if any, is this application. */
export function chooseDossier(
  ctx: Ctx,
  { territoryId, url, content }: Office,
  { application, dossierId }: { readonly application: OfficeApplication; readonly dossierId: string | null },
  once: string,
): Promise<Result<unknown, Repeated>> {
  return runAction<JournalEvent[], Repeated>(ctx, {
    allowed: territoryLead,
    once,
    events: (events) => events,
    work: async (tx) => {
      const events: JournalEvent[] = [];
      for (const dossier of await externalApplications({ db: readOnly(tx) }, [territoryId])) {
        if (dossier.candidature_id === dossierId)
          events.push(...(await storeOfficeRecord(tx, dossier, { name: content.name, url }, application)));
        else if (dossier.office_slug === application.slug) events.push(await removeOfficeRecord(tx, dossier));
      }
      return ok(events);
    },
  });
}
