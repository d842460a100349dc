// The stored files of issued documents, taken from the declarations.
import assert from 'node:assert/strict';
import { languages } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { declaredDocuments } from '#kit/context/declared-tables.ts';
import { issuedBefore09 } from '#kit/context/releases.ts';
import { setTimeZone, timeZone } from '#kit/dates/instant.ts';
import { issuedBytes } from '#people/documents/actions.ts';
import { replacementWords } from '#people/documents/messages.ts';
import { missingFiles } from '#people/documents/queries.ts';
import { sqlOn } from './other-file.ts';
import { runTask } from './scheduler.ts';
import type { World } from './world.ts';

/** Whether a document's text says, in either language, that the site does not have its original. */
export function saysReplacement(text: string): boolean {
  return languages.some((lang) =>
    text.includes(replacementWords.missing[lang]('|').split('|')[0] ?? assert.fail()),
  );
}

/** Runs the work as if the store had lost this file. Stories share the store, so the file stays in it. */
export async function withLostFile<T>({ ctx }: World, hash: string, work: () => Promise<T>): Promise<T> {
  const { get } = ctx.files;
  Object.assign(ctx.files, {
    get: async (asked: string) => (asked === hash ? null : get.call(ctx.files, asked)),
  });
  return work().finally(() => Object.assign(ctx.files, { get }));
}

/** Runs the task until nothing is missing: a run stops after a while. */
export async function storeIssuedDocuments(world: World): Promise<void> {
  const countMissing = async (): Promise<number> => {
    let count = 0;
    for (const kind of declaredDocuments(world.ctx.data))
      count += (await missingFiles(world.ctx, kind, 10_000)).length;
    return count;
  };
  for (let missing = await countMissing(); missing > 0;) {
    await runTask(world, 'documents');
    const left = await countMissing();
    assert.ok(left < missing, `${left} files cannot be stored`);
    missing = left;
  }
}

/** The hash of every file that the task stores, by kind, record, variant, language and format. It fails if one has to be rendered. */
export async function issuedHashes(world: World): Promise<Record<string, string>> {
  const hashes: Record<string, string> = {};
  for (const declared of declaredDocuments(world.ctx.data)) {
    const kind = { ...declared, describe: () => assert.fail(`a ${declared.name} was rendered again`) };
    const issued = await sqlOn<{ record: string; variant: string; at: Date }>(
      world,
      `select record, variant, at from (${kind.issued}) as issued (record, variant, at)`,
    );
    for (const { record, variant, at } of issued) {
      if (kind.isNewIn09 && (await issuedBefore09(world.ctx, new Date(at)))) continue;
      for (const lang of languages)
        for (const format of kind.formats)
          hashes[[kind.name, record, variant, lang, format].join(' ')] = sha256(
            await issuedBytes(world.ctx, kind, { record, variant, lang, format }),
          );
    }
  }
  return hashes;
}

/**
 * Runs the work in another time zone, after every person, organisation and candidature was renamed and every letterhead replaced. That is
 * done behind the journal's back and backdated, so that no history can give the former values. It breaks their seals.
 */
export async function withOtherSurroundings(world: World, work: () => Promise<void>): Promise<void> {
  for (const statement of [
    'set session_replication_role = replica',
    `update people.person set name = 'Successeur ' || left(md5(id::text), 6) where name is not null`,
    `update people.organisation set name = 'Renommée ' || left(md5(id::text), 6)`,
    `update label.candidature set title_fr = 'Renommée', title_en = 'Renamed'`,
    'delete from people.former_name',
    'delete from people.former_title',
    'delete from people.letterhead',
    'set session_replication_role = origin',
  ])
    await sqlOn(world, statement);
  const zone = timeZone();
  setTimeZone('Pacific/Kiritimati');
  await work().finally(() => setTimeZone(zone));
}
