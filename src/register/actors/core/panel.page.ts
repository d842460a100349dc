import type { List, Panel } from '#kit/lists/list.ts';

/** Gives a list the side panel of one of the territory's actors; null for one that it does not list. `panel/routes.ts` passes it in. */
export type OpenPanel = (
  which: { readonly slug: string } | { readonly rank: number },
) => Promise<Panel | null>;

/** For a list whose rows each belong to an actor: a row opens that actor's panel. */
export function withPanel<Row extends { readonly slug: string }>(
  list: List<Row> & { readonly rows: readonly Row[] },
  open: OpenPanel | undefined,
): List<Row> {
  if (!open) return list;
  const panel = async (key: string): Promise<Panel | null> => {
    const row = list.rows.find((one) => list.key(one) === key);
    return row ? open({ slug: row.slug }) : null;
  };
  return { ...list, panel };
}
