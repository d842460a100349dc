// What is about to end: the last holder of a role, an API token, a webhook.

import type { Role } from '#kit/context/viewer.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { holdsOn, tokensPath } from '../tokens/rules.ts';
import { endpointPath } from '../webhooks/rules.ts';

/** How many days ahead the end of a mandate is announced. */
export const mandateNoticeDays = 30;
const tokenNoticeDays = 14;

interface Term {
  readonly id: string;
  readonly personId: string;
  readonly role: Role;
  readonly organisationId: string;
  readonly organisationName: string;
  readonly startsOn: string;
  readonly endsOn: string | null;
}

interface Dated {
  /** The same for as long as the same thing ends. */
  readonly id: string;
  readonly day: string;
  /** The holder of the role, or the owner of the token or the webhook. */
  readonly personId: string;
  /** That person's page for it. */
  readonly path: string;
}

export type Ending =
  | (Dated & { readonly kind: 'role'; readonly mandate: Term })
  | (Dated & { readonly kind: 'tokenExpiry'; readonly name: string })
  | (Dated & { readonly kind: 'tokenRole' | 'webhook'; readonly name: string; readonly mandate: Term });

/** For each group, the mandate whose end leaves the first day that none covers, if that day is near. */
function lastMandates(
  mandates: readonly Term[],
  groupOf: (mandate: Term) => string,
  today: string,
): (Term & { readonly endsOn: string })[] {
  const horizon = addDays(today, mandateNoticeDays);
  return [...Map.groupBy(mandates, groupOf).values()].flatMap((group) => {
    const last = group.flatMap(({ endsOn, ...mandate }) => {
      if (endsOn === null || endsOn <= today || endsOn > horizon || endsOn === mandate.startsOn) return [];
      return group.some((other) => holdsOn(other, endsOn)) ? [] : [{ ...mandate, endsOn }];
    });
    const [day] = last.map((one) => one.endsOn).sort();
    return last.filter((one) => one.endsOn === day);
  });
}

/** The roles that nobody will hold in their organisation. Holders who leave on the same day give one ending each, with one id. */
export function roleEndings(mandates: readonly Term[], today: string): Ending[] {
  const position = ({ organisationId, role }: Term): string => `${organisationId} ${role}`;
  return lastMandates(mandates, position, today).map((mandate) => ({
    kind: 'role',
    id: position(mandate),
    day: mandate.endsOn,
    personId: mandate.personId,
    path: '/mon-compte',
    mandate,
  }));
}

interface Token {
  readonly id: string;
  readonly personId: string;
  readonly name: string;
  readonly createdAt: Date;
  readonly expiresAt: Date;
}

/** A token is announced for the last third of its life, two weeks at most. One made for a single day is not. */
export function tokenEndings(tokens: readonly Token[], mandates: readonly Term[], today: string): Ending[] {
  const lost = lastMandates(mandates, (one) => `${one.personId} ${one.organisationId} ${one.role}`, today);
  return tokens.flatMap(({ id, personId, name, createdAt, expiresAt }): Ending[] => {
    const lifeDays = (expiresAt.getTime() - createdAt.getTime()) / 86_400_000;
    if (lifeDays <= 1) return [];
    const [token, day] = [{ id, personId, name, path: tokensPath }, civilDay(expiresAt)];
    const isNear = day <= addDays(today, Math.min(tokenNoticeDays, Math.ceil(lifeDays / 3)));
    const roles = lost
      .filter((one) => one.personId === personId && one.endsOn <= day)
      .map((mandate): Ending => ({ ...token, kind: 'tokenRole', day: mandate.endsOn, mandate }));
    return isNear ? [...roles, { ...token, kind: 'tokenExpiry', day }] : roles;
  });
}

interface Webhook {
  readonly id: string;
  readonly url: string;
  readonly mandate: { readonly id: string };
}

/** A webhook belongs to one mandate, and stops with it even if the role is given again. */
export function webhookEndings(
  webhooks: readonly Webhook[],
  mandates: readonly Term[],
  today: string,
): Ending[] {
  const ending = lastMandates(mandates, (one) => one.id, today);
  return webhooks.flatMap(({ id, url, mandate: owner }): Ending[] => {
    const mandate = ending.find((one) => one.id === owner.id);
    if (!mandate) return [];
    const { personId, endsOn: day } = mandate;
    return [{ kind: 'webhook', id, day, personId, path: endpointPath(id), name: new URL(url).host, mandate }];
  });
}
