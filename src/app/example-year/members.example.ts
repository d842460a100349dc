// Two years of memberships, and the reminder that the unpaid ones got.

import { messageTemplates } from '#intake/letters/message-templates.actions.ts';
import { record } from '#journal/record.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { exampleId, newId } from '#kit/base/ids.ts';
import type { MailText } from '#kit/base/mail-text.ts';
import { ok } from '#kit/base/result.ts';
import { submitted } from '#kit/fields/submitted.ts';
import { sections } from '#kit/http/workspace-sections.ts';
import type { Recipient } from '#kit/lists/list.ts';
import { mailPath } from '#kit/lists/list.ts';
import { markSent } from '#people/outbox/delivery.actions.ts';
import { type MailingRequest, sendMailing } from '#people/outbox/mailing.actions.ts';
import { mailingTo } from '#people/outbox/mailing.rules.ts';
import { compose, firstNameField, typedMessage } from '#people/outbox/merge.rules.ts';
import type { MessageTemplate } from '#people/public.ts';
import { recordSentMail } from '#register/community/contacts/sent-mail.actions.ts';
import { lockMemberships, storeMemberships } from '#register/community/memberships/actions.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import { additions, type MembershipValues, membersPath } from '#register/community/memberships/rules.ts';
import { companiesById } from '#register/public.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import type { Member } from './content.ts';
import { actingOn, companyId, contactOf, saved, type Year } from './year.ts';

function membershipsOf(member: Member, lastYear: number, organisation: string | null): MembershipValues[] {
  const { company, person = null, category, euros } = member;
  const actorId = company ? companyId(company) : null;
  const terms = {
    actorId,
    organisation,
    name: person,
    email: null,
    category,
    duesCents: BigInt(euros * 100),
  };
  return [member.lastYear, member.thisYear].flatMap((payment, rank) =>
    payment === null ? [] : { ...terms, year: lastYear + rank, paid: payment === 'paid' },
  );
}

/** They are stored as already announced, so that no job mails them. A receipt is issued when somebody asks for it. */
export async function addMembers({ ctx, content, lastYear }: Year): Promise<number> {
  const ids = content.contacts.map((one) => companyId(one.company));
  const names = new Map((await companiesById(ctx, ids)).map((one) => [one.id, one.name]));
  const wanted = content.members.flatMap((one) =>
    membershipsOf(one, lastYear, (one.company && names.get(companyId(one.company))) ?? null),
  );
  const event = { event: 'memberships.changed', subject: 'register/memberships' };
  return saved(
    record<number, never>(ctx, event, async (tx) => {
      await lockMemberships(tx, ctx);
      const rows = additions(await readMemberships(ctx), wanted, () => newId(ctx.now()));
      await storeMemberships(tx, ctx, rows, newId(ctx.now()), { isAnnounced: true });
      return ok(rows.length);
    }),
  );
}

export async function addReminder(year: Year): Promise<number> {
  const { title, subject, body } = year.content.reminder;
  const text = (lang: Lang): MailText => ({ subject: subject[lang], body: body[lang] });
  const id = exampleId('template/dues-reminder');
  const template = { id, title, lang: 'fr', main: text('fr'), other: text('en') } as const;
  await saved(messageTemplates.save(actingOn(year, -6), template, { allowed: editors, once: id }));
  return 1 + (await sendReminder(year, template));
}

/** The messages are marked as sent in the transaction that queues them, so no mail server ever gets them. */
async function sendReminder(year: Year, template: MessageTemplate): Promise<number> {
  const { ctx, viewer } = actingOn(year, -6);
  const contacts = year.content.members.flatMap(({ company, thisYear }) =>
    company && thisYear === 'unpaid' ? contactOf(year, company) : [],
  );
  const recipients = contacts.map(
    ({ company, name, email }): Recipient => ({
      name,
      addresses: [email],
      actorId: companyId(company),
      owesDues: true,
    }),
  );
  const mailing = mailingTo(recipients, new Set());
  const firstName = firstNameField((rank) => contacts[rank]?.firstName ?? null, 'fr');
  const signature = viewer.name ?? '';
  const messageIds: string[] = [];
  const { subject, ...texts } = typedMessage(template, 'fr');
  const answers = { missing: '', closed: 'skip', reminder: true, paymentLink: false, repeats: false };
  const request: MailingRequest = {
    audience: { back: `${membersPath}?annee=${year.lastYear + 1}`, recipients },
    recordMailing: (tx, sender, sent) => {
      messageIds.push(...sent.messages.map((one) => one.messageId));
      return recordSentMail(tx, sender, sent);
    },
    listPath: membersPath,
    written: {
      path: mailPath(membersPath),
      query: '',
      listTitle: sections.memberships.label.fr,
      lang: 'fr',
      subject,
      content: { ...texts, ...answers, skippedGroups: [], recentSeen: '', linksSeen: '' },
    },
    draft: null,
    writers: editors,
    mailing,
    obstacle: null,
    merged: compose({ ...template, missing: null }, mailing.addressees, [firstName], {
      fr: signature,
      en: signature,
    }),
    bulk: { publicUrl: '', lang: 'fr' },
    event: null,
    reminderChoice: true,
  };
  await saved(sendMailing(ctx, request, submitted({ seen: mailing.version }, 'example/year/reminder')));
  for (const id of messageIds) await markSent(ctx, { id, attempts: 1 });
  return messageIds.length;
}
