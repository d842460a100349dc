import { isStale, type Member } from '../model/member.rules.ts';

export const statuses = ['asked', 'key', 'stale', 'current'] as const;
export type Status = (typeof statuses)[number];

export const sources = ['signed', 'unsigned', 'hosted', 'spreadsheet', 'example'] as const;
export type Source = (typeof sources)[number];

export function statusOf(member: Member, today: string): Status {
  if (member.state === 'asked') return 'asked';
  if (member.offeredKey !== null) return 'key';
  return isStale(member, today) ? 'stale' : 'current';
}

export function sourceOf({ kind, publicKey }: Member): Source {
  if (kind !== 'instance') return kind;
  return publicKey === null ? 'unsigned' : 'signed';
}
