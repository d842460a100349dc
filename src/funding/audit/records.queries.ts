import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { among } from '#kit/db/parameters.ts';
import { ownApplications } from '../applications/queries.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { applicationPath, envelopePath } from '../model/paths.rules.ts';

/** The name and page of each of these applications, envelopes and ledger entries. An entry has those of its award, or else of its envelope. */
export async function fundingRecords(
  context: ActionContext,
  ids: readonly string[],
  lang: Lang,
): Promise<{ id: string; name: string; path: string }[]> {
  const { rows: entries } = await sql<{ id: string; parent: string }>`
    select id, coalesce(award_id, envelope_id) as parent from funding.entry where ${among('id', ids)}`.execute(
    context.ctx.db,
  );
  const pages = new Map<string, { name: string; path: string }>();
  for (const envelope of await readEnvelopes(context.ctx))
    pages.set(envelope.id, { name: envelope.name[lang], path: envelopePath(envelope) });
  for (const { id, title, beneficiary } of await ownApplications(context))
    pages.set(id, { name: `${title}, ${beneficiary}`, path: applicationPath(id) });
  return ids.flatMap((id) => {
    const page = pages.get(entries.find((one) => one.id === id)?.parent ?? id);
    return page ? [{ id, ...page }] : [];
  });
}
