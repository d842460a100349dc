import { addressIn, type Lang } from '#kit/base/i18n.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { addMessages } from '#people/writes.ts';
import { addressesOfApplicants } from './addresses.queries.ts';
import type { Application } from './application.rules.ts';
import { applicationPath, callPath, officeOf, type PlaceCall } from './call.rules.ts';

/** One mail to each person of each application, with the link to what they may open. */
export async function mailApplicants<Row extends Application>(
  tx: Tx,
  { ctx, publicUrl }: ActionContext,
  call: PlaceCall,
  applications: readonly Row[],
  text: (application: Row, lang: Lang) => string,
): Promise<void> {
  if (publicUrl === null || applications.length === 0) return;
  const addressesOf = await addressesOfApplicants({ db: readOnly(tx), now: ctx.now }, applications);
  const messages = applications.flatMap((one) => {
    const path = one.organisationId && one.state !== 'draft' ? applicationPath(call, one.id) : callPath(call);
    const mail = translatedMail((lang) => ({
      subject: call.title[lang],
      body: `${text(one, lang)}\n${publicUrl}${addressIn(lang, path)}`,
    }));
    return addressesOf(one).map((recipient) => ({ recipient, ...mail, from: officeOf(call), at: ctx.now() }));
  });
  await addMessages(tx, messages);
}
