import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { listOrganisations, organisationSlug } from '#people/public.ts';
import { enterSecondaryTerritory, setOwnSite } from '#people/writes.ts';
import type { ProposedTerritory } from '../../candidature/territories/names.rules.ts';
import { addTerritoryName } from '../../candidature/territories/writes.ts';
import { freeSlug } from './paths.rules.ts';

interface EnteredTerritories {
  readonly events: JournalEvent[];
  idOf(territory: ProposedTerritory | undefined): string | null;
}

/** Creates the new ones, each once, without a team and with their directory's pages closed. Records the confirmed names. */
export async function enterTerritories(
  tx: Tx,
  items: readonly { readonly territory?: ProposedTerritory | undefined; readonly slug?: string }[],
  at: Date,
): Promise<EnteredTerritories> {
  const ids = new Map<string, string>();
  const events: JournalEvent[] = [];
  const taken = new Set((await listOrganisations({ db: readOnly(tx) })).map((one) => one.slug));
  for (const name of new Set(
    items.flatMap(({ territory }) => (territory?.id === null ? territory.name : [])),
  )) {
    const id = newId(at);
    const slug = freeSlug(organisationSlug(name) || 'territoire', taken);
    taken.add(slug);
    await enterSecondaryTerritory(tx, { slug, name }, at, id);
    ids.set(name, id);
    events.push(
      {
        event: 'organisation.added',
        subject: `people/organisation/${id}`,
        data: { name, kind: 'territory' },
      },
      await setOwnSite(tx, id, null),
    );
  }
  const idOf: EnteredTerritories['idOf'] = (territory) =>
    territory?.id ?? ids.get(territory?.name ?? '') ?? null;
  for (const [name, { territory, slug }] of new Map(items.map((one) => [one.territory?.alias, one]))) {
    const id = idOf(territory);
    if (name && id) events.push(await addTerritoryName(tx, id, { name, labelSlug: slug }));
  }
  return { events, idOf };
}
