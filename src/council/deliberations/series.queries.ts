import type { NumberSeries } from '#kit/context/declaration-shape.ts';
import { lostNumbers } from '#kit/context/obligations.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { actsNumber } from './identifiers.rules.ts';

export const deliberationSeries: NumberSeries = {
  name: 'deliberation',
  label: { fr: 'Dernière délibération', en: 'Last resolution' },
  isText: true,
  owners: `select id, name, array(select number from council.register_number where assembly_id = a.id and series = 'real'
      order by at desc, number desc limit 50)
    from council.assembly as a where open_to = 'everybody'`,
};

/** Those given after the backup that this site was restored from. */
export async function lostActsNumbers(db: ReadDb, assemblyId: string): Promise<string[]> {
  const { rows } = await lostNumbers(deliberationSeries, assemblyId).execute(db);
  return rows.map(({ number }) => actsNumber(number)).flatMap((one) => (one.ok ? one.value : []));
}
