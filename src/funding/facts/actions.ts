import { sql } from 'kysely';
import { ok, type Result } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import { recordAct } from '../ledger/record.actions.ts';
import type { factRefusals } from './messages.ts';
import { type CurrentFactSheet, type FactReader, type FactSheet, readFact, sheetKinds } from './rules.ts';
import type { FactTables } from './tables.ts';

// The routes check the right to write facts.

type Refusal = keyof typeof factRefusals | FundingRefusal;
type Written = Promise<Result<unknown, Objection<Refusal>>>;

/** Creates a sheet with its first fact. */
export async function createFactSheet(hand: ActionContext, sent: Sent): Written {
  const read: FactReader = new FormReader(sent.form);
  const name = read.said('name');
  const sheet = read.result({
    slug: slugOf(name.fr),
    name,
    kind: read.choice('kind', sheetKinds),
    facts: [readFact(read)],
  });
  return sheet.ok ? addFactSheets(hand, sent, [sheet.value]) : sheet;
}

/** Adds sheets after those that exist, all or none. */
export function addFactSheets(hand: ActionContext, sent: Sent, sheets: readonly FactSheet[]): Written {
  const rows = sheets.map(({ slug, kind, name, facts }, index) => ({
    slug,
    kind,
    name: JSON.stringify(name),
    facts: JSON.stringify(facts),
    rank: sql<number>`(select coalesce(max(rank) + 1, 0) from funding.fact_sheet) + ${index}`,
  }));
  return recordAct<Refusal>(
    hand,
    'facts.write',
    sent,
    async (tx) => {
      await tx.withTables<FactTables>().insertInto('funding.fact_sheet').values(rows).execute();
      return ok({
        event: 'fact_sheet.created',
        subject: 'funding/facts',
        data: { slugs: sheets.map((one) => one.slug) },
      });
    },
    {
      fact_sheet_once: { field: 'nameFr', code: 'NAME_TAKEN' },
      fact_sheet_rank_key: { field: null, code: 'BUSY' },
    },
  );
}

export function addFact(hand: ActionContext, sheet: CurrentFactSheet, sent: Sent): Written {
  const read: FactReader = new FormReader(sent.form);
  return revise(hand, sent, read.result({ ...sheet, facts: [...sheet.facts, readFact(read)] }));
}

/** Renames a sheet and withdraws the ticked facts. */
export function editFactSheet(hand: ActionContext, sheet: CurrentFactSheet, sent: Sent): Written {
  const read: FactReader = new FormReader(sent.form);
  if (sent.form.text('seen') !== `${sheet.version}`) read.object(null, 'SHEET_CHANGED');
  const facts = sheet.facts.filter((_, index) => !read.has(withdrawalField(sheet, index)));
  return revise(hand, sent, read.result({ ...sheet, name: read.said('name'), facts }));
}

/** With the version, so that a box ticked on an older page never names another fact. */
export function withdrawalField({ version }: CurrentFactSheet, index: number): string {
  return `withdraw-${version}-${index}`;
}

function revise(
  hand: ActionContext,
  sent: Sent,
  sheet: Result<CurrentFactSheet, Objection<Refusal>>,
): Written {
  return recordAct<Refusal>(
    hand,
    'facts.write',
    sent,
    async (tx) => {
      if (!sheet.ok) return sheet;
      const { slug, name, facts } = sheet.value;
      const version = sheet.value.version + 1;
      await tx
        .withTables<FactTables>()
        .insertInto('funding.fact_sheet_revision')
        .values({ slug, version, name: JSON.stringify(name), facts: JSON.stringify(facts) })
        .execute();
      return ok({ event: 'fact_sheet.revised', subject: 'funding/facts', data: { slug, version } });
    },
    { fact_sheet_revised_once: { field: null, code: 'SHEET_CHANGED' } },
  );
}
