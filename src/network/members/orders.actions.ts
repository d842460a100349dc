// What `totem network` asks, run by the command itself or by the server that holds the database.
import { keyIdOf } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type Failure, fullAddress, isStale, type Member } from '../model/member.rules.ts';
import type { Refusal } from '../model/messages.ts';
import { readAddress } from '../reading/address.rules.ts';
import type { Reach } from '../reading/site-client.queries.ts';
import { addHostedTerritories, addMember, removeMembers } from './actions.ts';
import { activeMembers, givenLabels } from './queries.ts';
import { type Outcome, refreshMembers } from './refresh.actions.ts';

export interface NetworkOrder {
  readonly action: 'add' | 'list' | 'remove' | 'refresh';
  /** An address; to remove or refresh, also a member's id. */
  readonly subject: string | null;
  readonly label: string | null;
  /** TOTEM_NETWORK_ALLOW where the command was typed. It adds to the server's. */
  readonly allow: readonly string[];
}

export interface ListedMember {
  readonly id: string;
  readonly name: string;
  readonly url: string | null;
  readonly label: string | null;
  readonly organisations: number | null;
  readonly readAt: string | null;
  readonly stale: boolean;
  readonly keyId: string | null;
  readonly failure: Failure | null;
  /** Of this command's reading. */
  readonly result?: Outcome['result'];
}

export type NetworkAnswer = { readonly territories: readonly ListedMember[] } | { readonly error: Refusal };

function listed(ctx: Ctx, reach: Reach, member: Member): ListedMember {
  const { id, name, failure } = member;
  return {
    id,
    name,
    url: fullAddress(member.url, reach.publicUrl),
    label: member.labelSlug,
    organisations: member.content?.totals.findLast((one) => one.measure === 'organisations')?.value ?? null,
    readAt: member.readAt?.toISOString() ?? null,
    stale: isStale(member, civilDay(ctx.now())),
    keyId: member.publicKey && keyIdOf(member.publicKey),
    failure,
  };
}

async function add(ctx: Ctx, reach: Reach, { subject, label }: NetworkOrder): Promise<NetworkAnswer> {
  if (label !== null && !(await givenLabels(ctx)).some((one) => one.slug === label))
    return { error: 'UNKNOWN_LABEL' };
  const done = await addMember(ctx, reach, { url: subject ?? '', labelSlug: label, once: null });
  if (!done.ok) return { error: done.refusals.find((one) => typeof one === 'string') ?? 'ALREADY_MEMBER' };
  const added = (await activeMembers(ctx)).filter((one) => one.id === done.value);
  return { territories: added.map((one) => ({ ...listed(ctx, reach, one), result: 'read' })) };
}

export async function runNetworkOrder(ctx: Ctx, site: Reach, order: NetworkOrder): Promise<NetworkAnswer> {
  const { action, subject } = order;
  const reach = { ...site, networkAllow: [...(site.networkAllow ?? []), ...order.allow] };
  if (action === 'add') return add(ctx, reach, order);
  if (action === 'refresh' && subject === null) await addHostedTerritories(ctx, reach);
  const address = readAddress(subject ?? '');
  const isNamed = ({ id, url }: Member): boolean =>
    subject === null || id === subject || (address.ok && fullAddress(url, reach.publicUrl) === address.value);
  const members = (await activeMembers(ctx)).filter(isNamed);
  if (subject !== null && members.length === 0) return { error: 'UNKNOWN_MEMBER' };
  if (action === 'remove')
    await removeMembers(
      ctx,
      members.map((one) => one.id),
    );
  if (action !== 'refresh') return { territories: members.map((one) => listed(ctx, reach, one)) };
  const results = new Map((await refreshMembers(ctx, reach, members)).map((one) => [one.id, one.result]));
  const territories = (await activeMembers(ctx)).flatMap((one) => {
    const result = results.get(one.id);
    return result ? { ...listed(ctx, reach, one), result } : [];
  });
  return { territories };
}
