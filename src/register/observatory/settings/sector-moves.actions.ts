// Merges, refiles, deletes and restores own sectors, in the caller's transaction.
import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { ownSectors, type Subdomain, sectorLabel } from '#register/actors/actors/subdomains.queries.ts';
import { nameFault } from '#register/actors/fields/names.rules.ts';
import { storeSectors } from '#register/actors/fields/sectors.actions.ts';
import { ownFieldCode, ownFieldContent, type SectorParent } from '#register/actors/model/subdomain.rules.ts';
import { isDomain } from '#register/actors/model/taxonomy.rules.ts';
import { type AskedMove, type SectorMove, suggestedMoves } from './sector-moves.rules.ts';
import { moveValues, restoreValues, type Writer } from './sector-values.actions.ts';
import { movesBack, restorableSectors } from './terms.queries.ts';

export type MoveFault =
  'NONE_SELECTED' | 'NOTHING_TO_CHANGE' | 'SECTOR_GONE' | 'PARENT_UNKNOWN' | 'NAME_TAKEN';

async function withdrawInto(
  writer: Writer,
  sector: Subdomain,
  into: Pick<Subdomain, 'code' | 'content'> | null,
): Promise<void> {
  const { tx, author } = writer;
  const values = await moveValues(writer, sector.code, into?.content ?? null);
  await sql`insert into register.subdomain_withdrawal (subdomain_id, at, mandate_id, moved_to, value_ids)
    values (${sector.id}, ${author.at}, ${author.acting.id}, ${into?.code ?? ''}, ${values}::uuid[])`.execute(
    tx,
  );
}

/** A sector's row is never changed, so a withdrawn one comes back as a new row with the same names. */
async function addAgain(
  { tx, reader, author }: Writer,
  sector: Subdomain,
  parent: SectorParent,
): Promise<void> {
  const id = newId(author.at);
  const label = { fr: sector.firstName, en: sector.nameEn };
  const definition = { fr: sector.definitionFr ?? '', en: sector.definitionEn ?? '' };
  await storeSectors(tx, reader, [{ id, parent, label, definition }], author);
  await sql`insert into register.subdomain_name (subdomain_id, name_fr, name_en, same_in_english)
    select ${id}::uuid, name_fr, name_en, same_in_english from register.subdomain_name where subdomain_id = ${sector.id}`.execute(
    tx,
  );
}

async function refile(writer: Writer, sector: Subdomain, parent: SectorParent): Promise<void> {
  const { firstName } = sector;
  await withdrawInto(writer, sector, {
    code: ownFieldCode(parent, firstName),
    content: ownFieldContent(parent, firstName),
  });
  await addAgain(writer, sector, parent);
}

function changesNothing(sector: Subdomain, move: SectorMove): boolean {
  return move.kind === 'merge'
    ? move.into === sector.code
    : move.kind === 'refile' && move.parent === sector.domain;
}

/** Answers the codes of those that moved, between spaces. */
export async function applyMoves(
  writer: Writer,
  ids: readonly string[],
  asked: AskedMove,
): Promise<Result<string, MoveFault>> {
  const sectors = await ownSectors(writer.reader);
  const { standing } = sectors;
  const wanted = new Set(ids);
  const selected = standing.filter(({ id }) => wanted.has(id));
  if (wanted.size === 0) return refuse('NONE_SELECTED');
  if (selected.length < wanted.size) return refuse('SECTOR_GONE');
  const byCode = asked === 'back' ? movesBack(sectors) : suggestedMoves(standing);
  const moves = selected.flatMap((sector) => {
    const move = typeof asked === 'string' ? byCode.get(sector.code) : asked;
    return move && !changesNothing(sector, move) ? [{ sector, move }] : [];
  });
  if (moves.length === 0) return refuse('NOTHING_TO_CHANGE');
  // Merges come first, since the sector that receives one may be refiled too.
  for (const { sector, move } of moves) {
    if (move.kind !== 'merge') continue;
    const code = move.into;
    const into = isDomain(code) ? { code, content: code } : standing.find((one) => one.code === code);
    if (!into) return refuse('PARENT_UNKNOWN');
    await withdrawInto(writer, sector, into);
  }
  for (const { sector, move } of moves) {
    if (move.kind === 'refile') await refile(writer, sector, move.parent);
    if (move.kind === 'delete') await withdrawInto(writer, sector, null);
  }
  return ok(moves.map(({ sector }) => sector.code).join(' '));
}

export async function applyRestorations(
  writer: Writer,
  ids: readonly string[],
): Promise<Result<string, MoveFault>> {
  if (ids.length === 0) return refuse('NONE_SELECTED');
  const codes: string[] = [];
  for (const id of new Set(ids)) {
    // Read for each, since one may have been merged into another of the selection.
    const sectors = await ownSectors(writer.reader);
    const sector = restorableSectors(sectors).find((one) => one.id === id);
    if (!sector) return refuse('SECTOR_GONE');
    if (
      nameFault(
        sector.label,
        sectors.standing.map((one) => ({ label: sectorLabel(one) })),
      )
    )
      return refuse('NAME_TAKEN');
    await addAgain(writer, sector, sector.domain);
    await restoreValues(writer, sector);
    codes.push(sector.code);
  }
  return ok(codes.join(' '));
}
