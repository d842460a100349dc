import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import type { WordedRefusal } from '#kit/forms/faults.ts';
import type { Objection } from '#kit/http/objection.ts';
import { countsOf } from '#register/actors/fields/change.rules.ts';
import { storeChange } from '#register/actors/fields/history.actions.ts';
import { insertLogo, type LogoRefusal, storeLogo } from '#register/actors/logos/actions.ts';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import { writeBatch } from '../table/cells.actions.ts';
import { editors, openWriter, type Requester } from '../table/change.actions.ts';

export interface Completion {
  readonly id: string;
  readonly slug: string;
  readonly logo: IncomingFile | null;
  /** By column of the table; null leaves it as it is. Its field is posted as `<column>-<slug>`. */
  readonly texts: Readonly<Record<string, string | null>>;
}

type Refusal = WordedRefusal | Objection<LogoRefusal | 'NOTHING_TYPED' | 'ALREADY_DONE'>;

/** Saves all or nothing. The texts are one change of the table, which its history can undo. */
export async function completePages(
  requester: Requester & { readonly lang: Lang },
  { values: completions, key }: Submitted<readonly Completion[]>,
): Promise<Result<JournalEvent[], Refusal | Repeated>> {
  const { ctx, lang } = requester;
  const logos = new Map<string, StoredLogo>();
  for (const { id, slug, logo } of completions) {
    if (!logo) continue;
    const stored = await storeLogo(ctx, logo);
    if (!stored.ok) return refuse(...stored.refusals.map((one) => ({ ...one, field: `logo-${slug}` })));
    logos.set(id, stored.value);
  }
  const rows = completions.map(({ id, slug, texts }) => ({
    id,
    slug,
    cells: Object.entries(texts).flatMap(([column, text]) => (text === null ? [] : { column, text })),
  }));
  return runAction<JournalEvent[], Refusal>(ctx, {
    allowed: editors,
    once: key,
    events: (events) => events,
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const { cells, detail } = await writeBatch(writer, { rows, lang });
      const faults = detail.flatMap((row, at) =>
        [...row.faults].map(
          ([column, sentence]): Refusal => ({
            field: `${column}-${rows[at]?.slug}`,
            code: 'VALUE_REFUSED',
            sentence,
          }),
        ),
      );
      if (faults.length > 0) return refuse(...faults);
      const events: JournalEvent[] = [];
      const changeId = await storeChange(tx, writer, cells, writer);
      if (changeId)
        events.push({
          event: 'actors.changed',
          subject: `register/change/${changeId}`,
          data: countsOf(cells),
        });
      for (const [id, logo] of logos) {
        await insertLogo(tx, id, logo, writer.at);
        events.push({ event: 'logo.set', subject: `register/actor/${id}`, data: { sha256: logo.sha256 } });
      }
      return events.length > 0 ? ok(events) : refuse({ field: null, code: 'NOTHING_TYPED' });
    },
  });
}
