// Who, among the selected rows, gets a message.
import type { Ctx } from '#kit/context/ctx.ts';
import { postedForm } from '#kit/forms/uploaded-form.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Recipient } from '#kit/lists/list.ts';
import { addressesHiddenFromDemo } from '../core/demo.queries.ts';
import { mailStatusesOf } from '../mail-status/queries.ts';
import { mailStatuses } from '../mail-status/rules.ts';
import { skipsClosed } from './closed.component.ts';
import { closedWords, unsubscribeWords } from './mailing.messages.ts';
import {
  type Mailing,
  type MailingObstacle,
  mailingObstacle,
  mailingTo,
  withoutAddresses,
} from './mailing.rules.ts';

/** By id, the names of those of these organisations that have closed or were archived. */
export type ClosedAmong = (ctx: Ctx, actorIds: readonly string[]) => Promise<ReadonlyMap<string, string>>;

export interface Chosen {
  readonly mailing: Mailing;
  readonly obstacle: MailingObstacle | null;
  /** The names of the closed or archived organisations that could be written to. */
  readonly closedNames: readonly string[];
}

/** The closed ones are left out until the sender includes them. The version covers them either way. */
export async function chooseRecipients(
  visit: Visit,
  recipients: readonly Recipient[],
  closedAmong: ClosedAmong,
): Promise<Chosen> {
  const hidden = await addressesHiddenFromDemo(visit);
  const whole = mailingTo(recipients, hidden);
  const reachable = recipients.filter((one) => !one.excluded && one.addresses.length > 0);
  const closed = await closedAmong(
    visit.ctx,
    reachable.flatMap((one) => one.actorId ?? []),
  );
  const sent = await postedForm(visit);
  const skips = !sent || (await skipsClosed(visit, sent));
  const excluded = closedWords.excluded[visit.lang];
  const chosen = recipients.map((one) =>
    skips && closed.has(one.actorId ?? '') ? { ...one, excluded } : one,
  );
  const mailing = { ...mailingTo(chosen, hidden), version: whole.version };
  // If all are closed, the form still opens, so that they can be included.
  const judged = !sent && mailing.addresses.length === 0 ? whole : mailing;
  const obstacle = mailingObstacle(judged, visit.site.mail !== 'none');
  return { mailing, obstacle, closedNames: [...closed.values()] };
}

export async function withoutUnsubscribed(
  { ctx, lang }: Visit,
  recipients: readonly Recipient[],
): Promise<Recipient[]> {
  const statuses = await mailStatusesOf(
    ctx,
    recipients.flatMap((one) => one.addresses),
  );
  let kept = [...recipients];
  for (const status of mailStatuses) {
    const refusing = [...statuses].flatMap(([address, one]) => (one.status === status ? address : []));
    const reason = unsubscribeWords[status === 'unsubscribed' ? 'excluded' : status][lang];
    kept = withoutAddresses(kept, new Set(refusing), reason);
  }
  return kept;
}
