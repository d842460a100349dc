import { keyWithContent, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Result } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { outreachPermissions } from './access.rules.ts';
import type { Refusal } from './messages.ts';
import type { OutreachTables } from './tables.ts';

export type Refused = Objection<Refusal | FieldRefusal>;

export const constraints: Readonly<Record<string, Refused>> = {
  competition_slug: { field: 'nameFr', code: 'NAME_TAKEN' },
  mission_slug: { field: 'nameFr', code: 'NAME_TAKEN' },
  competition_call: { field: 'tie', code: 'CALL_TAKEN' },
  funnel_narrows: { field: 'value', code: 'FUNNEL_WIDENS' },
  count_corrected_once: { field: 'replaces', code: 'CHANGED_MEANWHILE' },
  company_turn_once: { field: 'actor', code: 'CHANGED_MEANWHILE' },
  delegate_turn_once: { field: 'actor', code: 'CHANGED_MEANWHILE' },
};

/** The journal event, with the slug of its competition or mission. */
type OutreachEvent = Omit<JournalEvent, 'subject'> & { readonly slug: string };

/** Saves a form about a competition or a mission, if it has no fault. */
export function writeAct(
  { ctx }: ActionContext,
  sent: Sent,
  read: FormReader<Refusal>,
  { slug, ...event }: OutreachEvent,
  write: (tx: Tx<OutreachTables>) => Promise<unknown>,
): Promise<Result<{ slug: string }, Refused>> {
  const [kind] = event.event.split('.');
  return runAction<{ slug: string }, Refused>(ctx, {
    allowed: those(outreachPermissions, kind === 'mission' ? 'mission.write' : 'outreach.write'),
    once: keyWithContent(sent),
    work: async (tx) => {
      const result = read.result({ slug });
      if (result.ok) await write(tx.withTables<OutreachTables>());
      return result;
    },
    events: { ...event, subject: `outreach/${kind}/${slug}` },
    constraints,
  });
}
