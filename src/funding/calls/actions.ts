import { z } from 'zod';
import { de } from '#kit/base/grammar.ts';
import { addressIn, languages } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { worded } from '#kit/http/objection.ts';
import { Stop } from '#kit/http/stop.ts';
import { addMessage, enterOrganisation, enterPerson, entrustMandate } from '#people/writes.ts';
import { mailWords } from '../core/mail.messages.ts';
import { recordAct } from '../ledger/record.actions.ts';
import type { Call } from '../model/call.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { callPath } from '../model/paths.rules.ts';
import { manages } from '../model/rights.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import { readCall } from './form.rules.ts';

/** Publishes a call on an envelope; its rules no longer change. Answers its address. */
export async function publishCall(hand: ActionContext, envelope: Envelope, sent: Sent) {
  if (!manages(hand, envelope)) throw new Stop('FORBIDDEN');
  const typed = readCall(sent.form);
  if (!typed.ok) return typed;
  const { title, purpose, opensOn, closesOn, rules } = typed.value;
  const at = hand.ctx.now();
  const [id, slug] = [newId(at), slugOf(title.fr)];
  const done = await recordAct<'NAME_TAKEN'>(
    hand,
    'envelope.manage',
    sent,
    async (tx) => {
      await tx
        .withTables<FundingTables>()
        .insertInto('funding.call')
        .values({
          id,
          slug,
          envelope_id: envelope.id,
          title: JSON.stringify(title),
          purpose,
          opens_on: opensOn,
          closes_on: closesOn,
          rules: JSON.stringify(rules),
          at,
        })
        .execute();
      return ok({ event: 'funding_call.published', subject: `funding/call/${id}` });
    },
    { funding_call_slug: { field: 'titleFr', code: 'NAME_TAKEN' } },
  );
  return done.ok ? ok({ slug }) : done;
}

/** Gives somebody an account from which to apply. Always for a new organisation: a name typed here opens nobody else's files. */
export async function inviteApplicant(hand: ActionContext, call: Call, sent: Sent) {
  if (!manages(hand, call.envelope)) throw new Stop('FORBIDDEN');
  const read = new FormReader<'EMAIL_INVALID'>(sent.form);
  const [organisation, name, email] = [
    read.text('organisation', 140),
    read.text('name', 140),
    read.text('email').toLowerCase(),
  ];
  if (!z.email().safeParse(email).success) read.object('email', 'EMAIL_INVALID');
  const typed = read.result(null);
  if (!typed.ok) return typed;
  const at = hand.ctx.now();
  return recordAct(hand, 'envelope.manage', sent, async (tx) => {
    const organisationId = await enterOrganisation(
      tx,
      { slug: `demandeur-${newId(at)}`, name: organisation, kind: 'applicant' },
      at,
    );
    const personId = await enterPerson(tx, { name, email, standing: 'user' }, at);
    const grantedBy = present(hand.viewer.acting, 'a manager acts under a mandate').id;
    const id = await entrustMandate(
      tx,
      { personId, organisationId, role: 'beneficiary', startsOn: hand.today, grantedBy },
      at,
    );
    const body = languages
      .map(
        (lang) =>
          `${worded(mailWords.invited, { text: lang === 'fr' ? de(organisation) : organisation }, lang)}\n${hand.publicUrl}${addressIn(lang, `${callPath(call)}/demande`)}`,
      )
      .join('\n\n');
    await addMessage(tx, { recipient: email, subject: call.title.fr, body }, at);
    return ok({ event: 'mandate.granted', subject: `people/mandate/${id}` });
  });
}
