import { addressIn, type Said } from '#kit/base/i18n.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import type { MailAbout } from '#kit/context/mail-topic.ts';
import type { Role } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { type Particulars, worded } from '#kit/http/objection.ts';
import { aboutRole, addressesOfHolders } from '#people/public.ts';
import { addMessages } from '#people/writes.ts';

/** Who gets a mail about a call, and where its link leads. */
export interface Audience {
  readonly organisationIds: readonly string[];
  readonly roles: readonly Role[];
  readonly subject: Said;
  readonly path: string;
  /** Null while the example is loaded, which writes to nobody. */
  readonly publicUrl: string | null;
  readonly about?: MailAbout;
}

/** One mail to each person who holds one of these roles in one of these organisations. */
export async function mailTeams(
  tx: Tx,
  at: Date,
  { organisationIds, roles, subject, path, publicUrl, about }: Audience,
  text: Said,
  particulars?: Particulars,
): Promise<void> {
  if (publicUrl === null || organisationIds.length === 0) return;
  const holders = await addressesOfHolders({ db: readOnly(tx), now: () => at }, organisationIds, roles);
  const mail = translatedMail((lang) => ({
    subject: subject[lang],
    body: `${particulars ? worded(text, particulars, lang) : text[lang]}\n${publicUrl}${addressIn(lang, path)}`,
  }));
  const recipients = [...Map.groupBy(holders, (one) => one.email)];
  await addMessages(
    tx,
    recipients.map(([recipient, held]) => ({
      recipient,
      ...mail,
      about: held.map(aboutRole).concat(about ?? []),
      at,
    })),
  );
}
