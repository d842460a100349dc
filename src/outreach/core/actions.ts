import { claimOnce, onceConstraint } from '#journal/once.ts';
import { type JournalEvent, record } from '#journal/record.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Refusal } from './messages.ts';
import type { OutreachTables } from './tables.ts';

const constraints: Readonly<Record<string, Objection<Refusal | FieldRefusal>>> = {
  [onceConstraint]: { field: null, code: 'ALREADY_DONE' },
  competition_slug: { field: 'nameFr', code: 'NAME_TAKEN' },
  mission_slug: { field: 'nameFr', code: 'NAME_TAKEN' },
  hub_count_pkey: { field: 'whatFr', code: 'COUNT_KNOWN' },
  competition_call: { field: 'tie', code: 'CALL_TAKEN' },
  funnel_narrows: { field: 'value', code: 'FUNNEL_WIDENS' },
  count_corrected_once: { field: 'replaces', code: 'CHANGED_MEANWHILE' },
  delegate_turn_once: { field: 'actor', code: 'CHANGED_MEANWHILE' },
};

/** An act on a hub, a competition or a mission, as its event says. */
type Deed = Omit<JournalEvent, 'subject'> & { readonly slug: string };

/** Writes what was read without fault. The key is claimed first: a form sent again is not refused for what it did itself. */
export function writeAct(
  { ctx }: ActionContext,
  { form, once }: Sent,
  read: FormReader<Refusal>,
  { slug, ...deed }: Deed,
  write: (tx: Tx<OutreachTables>) => Promise<unknown>,
) {
  const work = async (tx: Tx) => {
    await claimOnce(tx, `${once}/${sha256(JSON.stringify(form.values))}`, ctx.now());
    const result = read.result({ slug });
    if (result.ok) await write(tx.withTables<OutreachTables>());
    return result;
  };
  return record(ctx, { ...deed, subject: `outreach/${deed.event.split('.')[0]}/${slug}` }, work, constraints);
}
