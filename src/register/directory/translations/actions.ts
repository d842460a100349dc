import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { among } from '#kit/db/parameters.ts';
import type { Fault } from '#kit/http/form.ts';
import { storeChange } from '#register/actors/fields/history.actions.ts';
import { writeBatch } from '#register/team-table/table/cells.actions.ts';
import { editors, openWriter, type Requester } from '#register/team-table/table/change.actions.ts';
import { readSummaries } from './queries.ts';
import { originalKey, type Translation } from './rules.ts';

type Refusal = Fault<'ORIGINAL_CHANGED' | 'TEXT_REFUSED' | 'NOTHING_TYPED'> & { readonly sentence?: string };

interface Sent {
  readonly translations: readonly Translation[];
  /** The `originalKey` of each text that was shown. */
  readonly originals: readonly string[];
  readonly lang: Lang;
  readonly key: string;
}

/** The texts are one change of the table, which its history can undo. */
export function saveSummaries(
  requester: Requester,
  { translations, originals, lang, key }: Sent,
): Promise<Result<number, Refusal | Repeated>> {
  return runAction<number, Refusal>(requester.ctx, {
    allowed: editors,
    once: key,
    events: (count) => ({
      event: 'summaries.translated',
      subject: `register/translations/${requester.ctx.territory?.id}`,
      data: { count },
    }),
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const given = translations.filter(({ en, isConfirmed }) => en !== null || isConfirmed);
      const stored = await readSummaries(
        writer,
        given.map(({ id }) => ({ id, reasons: [] })),
      );
      if (stored.length === 0) return refuse({ field: null, code: 'NOTHING_TYPED' });
      const changed = stored.filter((one) => !originals.includes(originalKey(one)));
      if (changed.length > 0)
        return refuse(...changed.map(({ id }): Refusal => ({ field: `en-${id}`, code: 'ORIGINAL_CHANGED' })));
      const rows = given.flatMap(({ id, en }) =>
        en === null ? [] : { id, cells: [{ column: 'summary_en', text: en }] },
      );
      const { cells, detail } = await writeBatch(writer, { rows, lang });
      const faults = detail.flatMap((row, at) =>
        [...row.faults.values()].map(
          (sentence): Refusal => ({ field: `en-${rows[at]?.id}`, code: 'TEXT_REFUSED', sentence }),
        ),
      );
      if (faults.length > 0) return refuse(...faults);
      await storeChange(tx, writer, cells, writer);
      const confirmed = stored
        .map((one) => one.id)
        .filter((id) => given.some((one) => one.id === id && one.isConfirmed));
      await sql`update register.actor set translated_hash = null where ${among('id', confirmed)}`.execute(tx);
      await sql`select register.note_actors(${confirmed}::uuid[])`.execute(tx);
      return ok(stored.length);
    },
  });
}
