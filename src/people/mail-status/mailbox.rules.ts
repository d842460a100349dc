/** What one anonymous form may send to one mailbox in a day. */
export interface MailboxLimit {
  readonly form: string;
  readonly max: number;
}

/** From all forms together: each event has a form of its own. */
const requestsPerMailboxMax = 30;

export const mailboxWindowMs = 86_400_000;

export interface MailboxRequest {
  readonly form: string | null;
  readonly at: Date;
}

/** When the mailbox accepts another request, given those of the last day, latest first. Null if it does now. */
export function mailboxRetryAt(requests: readonly MailboxRequest[], limit: MailboxLimit): Date | null {
  const own = requests.filter(({ form }) => form === limit.form);
  const times = [own[limit.max - 1], requests[requestsPerMailboxMax - 1]].flatMap((one) =>
    one ? [one.at.getTime()] : [],
  );
  return times.length === 0 ? null : new Date(Math.max(...times) + mailboxWindowMs);
}

/**
 * One spelling for the addresses that reach the same mailbox: case, a `+tag` (RFC 5233), the way the domain is written, and Gmail's
 * dots make no difference. For counting only: mail goes to the address as typed.
 */
export function mailboxOf(address: string): string {
  const text = address.normalize('NFKC').toLowerCase();
  const at = text.lastIndexOf('@');
  const typed = `http://${text.slice(at + 1)}`;
  const domain = (URL.canParse(typed) ? new URL(typed).hostname : text.slice(at + 1)).replace(/\.+$/, '');
  const name = text.slice(0, at).replace(/\+.*/, '');
  return /^(gmail|googlemail)\.com$/.test(domain)
    ? `${name.replaceAll('.', '')}@gmail.com`
    : `${name}@${domain}`;
}
