// What the parts of the example's year share: who acts, on which day, and for which companies.

import { exampleId } from '#kit/base/ids.ts';
import { assert, present, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { addDays, momentOf } from '#kit/dates/calendar.ts';
import { mandatesInForce, personName } from '#people/public.ts';
import type { Requester } from '#register/team-table/table/change.actions.ts';
import type { Contact, When, YearContent } from './content.ts';

export interface Year {
  /** In the example's territory, and in the transaction of one part. */
  readonly ctx: Ctx;
  readonly content: YearContent;
  readonly lead: Viewer;
  readonly editor: Viewer;
  readonly today: string;
  readonly lastYear: number;
}

/** With it, actions queue no mail. */
export const siteWithoutMail = { publicUrl: '', mail: 'none' } as const;

export function companyId(slug: string): string {
  return exampleId(`actor/${slug}`);
}

export function contactOf({ content }: Year, slug: string): Contact {
  return present(
    content.contacts.find((one) => one.company === slug),
    `example/year.json has a contact for ${slug}`,
  );
}

export function dayOf({ today, lastYear }: Year, when: When): string {
  return typeof when === 'number' ? addDays(today, when) : `${lastYear}-${when}`;
}

export function momentOn(day: string, hour: string): Date {
  return present(momentOf(day, hour), `${day} has the hour ${hour}`);
}

export function signedBy(ctx: Ctx, { personId, acting }: Viewer): Ctx {
  const id = present(personId, 'the example’s team is signed in');
  return { ...ctx, author: { kind: 'person', id, mandateId: acting?.id ?? null } };
}

/** Somebody of the team on the morning of that day, or now if that is still to come. */
export function actingOn(year: Year, when: When, viewer: Viewer = year.lead): Requester {
  const at = new Date(Math.min(momentOn(dayOf(year, when), '10:00').getTime(), year.ctx.now().getTime()));
  return { ctx: { ...signedBy(year.ctx, viewer), now: () => at }, viewer };
}

export async function saved<Value>(action: Promise<Result<Value, unknown>>): Promise<Value> {
  const result = await action;
  assert(result.ok, `example/year.json was refused: ${JSON.stringify(result.ok || result.refusals)}`);
  return result.value;
}

/** Null once this mandate of the example has ended. */
export async function viewerOf(ctx: Ctx, key: string, person: string = key): Promise<Viewer | null> {
  const personId = exampleId(`person/${person}`);
  const mandates = await mandatesInForce(ctx, personId);
  const acting = mandates.find((one) => one.id === exampleId(`mandate/${key}`));
  if (!acting) return null;
  return { personId, name: (await personName(ctx, [personId])).get(personId) ?? null, acting, mandates };
}

/** Writes a part of the example in this transaction, and answers how many records it added. */
export type AddPart = (joined: Ctx) => Promise<number>;
