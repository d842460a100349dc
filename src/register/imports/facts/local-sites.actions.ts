import { profilesNow } from '#register/actors/actors/lookup.queries.ts';
import { countingKey } from '#register/actors/core/counting.rules.ts';
import { writeFields } from '#register/actors/fields/values.actions.ts';
import type { Writer } from '#register/team-table/table/change.actions.ts';
import type { FactsLayout } from '../facts-table.rules.ts';
import { localSitesOf } from './row-company.rules.ts';
import { townContext } from './towns.queries.ts';

/** Marks these actors as local sites, or takes the mark back. Another choice made since then stays. */
export async function setLocalSites(
  writer: Writer,
  ids: readonly string[],
  value: 'local_site' | null,
): Promise<void> {
  const { countings } = await townContext(writer);
  const edits = ids
    .filter((id) => countings.get(id) === (value ? undefined : 'local_site'))
    .map((id) => ({ actorId: id, key: countingKey, value }));
  if (edits.length > 0) await writeFields(writer.db, writer, edits, writer);
}

/** The same for the profiles that the team said are local sites. */
export async function markLocalSites(
  writer: Writer,
  layout: FactsLayout,
  value: 'local_site' | null,
): Promise<void> {
  const slugs = localSitesOf(layout.companies);
  if (slugs.length === 0) return;
  const listed = [...(await profilesNow(writer, slugs)).values()].filter(({ state }) => state === 'listed');
  await setLocalSites(
    writer,
    listed.map(({ id }) => id),
    value,
  );
}
