// Who, among the selected rows, gets a message.

import type { Ctx } from '#kit/context/ctx.ts';
import { postedForm } from '#kit/forms/uploaded-form.ts';
import type { Form } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type AudienceGroup, audienceGroups, type Recipient } from '#kit/lists/list.ts';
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
import type { OfferedGroup } from './mailings/fields.component.ts';
import { writingWords } from './mailings/messages.ts';
import type { MailingContent } from './mailings/rules.ts';

export interface OrganisationSources {
  /** By id, the names of those of these organisations that have closed or were archived. */
  closedAmong(ctx: Ctx, actorIds: readonly string[]): Promise<ReadonlyMap<string, string>>;
  /** The ids of those that only the team sees. */
  privateAmong(ctx: Ctx, actorIds: readonly string[]): Promise<ReadonlySet<string>>;
  membersAmong(ctx: Ctx, actorIds: readonly string[]): Promise<ReadonlySet<string>>;
}

export interface Chosen {
  readonly mailing: Mailing;
  readonly obstacle: MailingObstacle | null;
  /** The names of the closed or archived organisations that could be written to. */
  readonly closedNames: readonly string[];
  /** Empty when there is nothing to choose. */
  readonly groups: readonly OfferedGroup[];
  readonly skippedGroups: readonly AudienceGroup[];
}

/** A contact is among the members, the prospects or the other contacts, as their organisation is. */
async function withContactGroups(
  ctx: Ctx,
  recipients: readonly Recipient[],
  sources: OrganisationSources,
): Promise<Recipient[]> {
  const ids = recipients.flatMap((one) => (one.groups && one.actorId) || []);
  if (ids.length === 0) return [...recipients];
  const [members, prospects] = [await sources.membersAmong(ctx, ids), await sources.privateAmong(ctx, ids)];
  return recipients.map((one) => {
    const id = one.actorId ?? '';
    const own = members.has(id) ? 'members' : prospects.has(id) && 'prospects';
    return one.groups && own
      ? { ...one, groups: one.groups.map((group) => (group === 'contacts' ? own : group)) }
      : one;
  });
}

/** A single group needs no box, unless it is left out by default or by the draft. */
function offeredGroups(reachable: readonly Recipient[], saved: MailingContent | null): OfferedGroup[] {
  const offered = audienceGroups
    .map((group) => ({ group, count: reachable.filter((one) => one.groups?.includes(group)).length }))
    .filter(({ count }) => count > 0);
  const skipped = ['prospects', ...(saved?.skippedGroups ?? [])];
  return offered.length > 1 || offered.some(({ group }) => skipped.includes(group)) ? offered : [];
}

/**
 * A group without a box may have people when a scheduled mailing leaves. They get it if the sender unticked no other group than
 * prospects, who always need a tick.
 */
function untickedGroups(sent: Form, offered: readonly OfferedGroup[]): AudienceGroup[] {
  const unticked = audienceGroups.filter((group) => sent.text(`to-${group}`) === '');
  const isNarrowed = offered.some(({ group }) => group !== 'prospects' && unticked.includes(group));
  return unticked.filter((group) => isNarrowed || group === 'prospects');
}

/** Prospects and closed organisations are left out until the sender includes them. The version covers them either way. */
export async function chooseRecipients(
  visit: Visit,
  selected: readonly Recipient[],
  sources: OrganisationSources,
  saved: MailingContent | null,
): Promise<Chosen> {
  const { ctx, lang } = visit;
  const hidden = await addressesHiddenFromDemo(visit);
  const recipients = await withContactGroups(ctx, selected, sources);
  const whole = mailingTo(recipients, hidden);
  const reachable = recipients.filter((one) => !one.excluded && one.addresses.length > 0);
  const closed = await sources.closedAmong(
    ctx,
    reachable.flatMap((one) => one.actorId ?? []),
  );
  const sent = await postedForm(visit);
  const skips = sent ? await skipsClosed(visit, sent) : saved?.closed !== 'include';
  const groups = offeredGroups(reachable, saved);
  const skippedGroups: readonly AudienceGroup[] = sent
    ? untickedGroups(sent, groups)
    : (saved?.skippedGroups ?? ['prospects']);
  const chosen = recipients.map((one) => {
    if (skips && closed.has(one.actorId ?? '')) return { ...one, excluded: closedWords.excluded[lang] };
    const isSkipped =
      !one.excluded && one.groups?.length && one.groups.every((group) => skippedGroups.includes(group));
    return isSkipped ? { ...one, excluded: writingWords.groupSkipped[lang] } : one;
  });
  const mailing = { ...mailingTo(chosen, hidden), version: whole.version };
  // If all are left out, the form still opens, so that they can be included.
  const judged = !sent && mailing.addresses.length === 0 ? whole : mailing;
  const obstacle = mailingObstacle(judged, visit.site.mail !== 'none');
  const hasNoGroup = groups.length > 0 && groups.every(({ group }) => skippedGroups.includes(group));
  return {
    mailing,
    obstacle: obstacle === 'NO_ADDRESS' && hasNoGroup ? 'NO_GROUP' : obstacle,
    closedNames: [...closed.values()],
    groups,
    // Only some lists have groups.
    skippedGroups: recipients.every((one) => one.groups) ? skippedGroups : [],
  };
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
