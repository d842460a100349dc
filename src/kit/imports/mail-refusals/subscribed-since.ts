// A file's refusal may be older than the subscription that its person confirmed. It then does not count.
import type { Ask } from '../questions.ts';
import { refusalWords as w } from './messages.ts';
import type { MailRefusal } from './rows.ts';

export interface Subscribed {
  readonly name: string;
  /** The day on which they confirmed it themselves. Null if the team or a file gave their consent. */
  readonly confirmedOn: string | null;
}

/** By address, those of these people who get the territory's news. */
export type SubscribedAmong = (emails: readonly string[]) => Promise<ReadonlyMap<string, Subscribed>>;

export const laterRefusalsField = 'laterRefusals';

/** `isLater` is called for each refusal whose day does not say whether it followed the subscription. */
export async function standingRefusals(
  refusals: readonly MailRefusal[],
  subscribedAmong: SubscribedAmong,
  isLater: (email: string, person: Subscribed) => boolean,
): Promise<MailRefusal[]> {
  if (refusals.length === 0) return [];
  const subscribed = await subscribedAmong(refusals.map(({ email }) => email));
  return refusals.filter(({ email, since }) => {
    const person = subscribed.get(email);
    if (!person?.confirmedOn) return true;
    return since === null || since === person.confirmedOn
      ? isLater(email, person)
      : since > person.confirmedOn;
  });
}

export function askIfLater(ask: Ask, { name, confirmedOn }: Subscribed): boolean {
  const options = [
    { value: 'no', label: w.laterNo },
    { value: 'yes', label: w.laterYes },
  ];
  return ask({ name: laterRefusalsField, label: w.later, options }, `${name} (${confirmedOn})`) === 'yes';
}
