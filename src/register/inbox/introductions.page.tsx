import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { signatureOf } from '#people/parts.tsx';
import { decideIntroductions, reopenIntroductions } from '../introductions/actions.ts';
import { refusals } from '../introductions/form.page.ts';
import { introductionWords } from '../introductions/messages.ts';
import {
  type Introduction,
  type Recipient,
  readIntroductions,
  recipientsOf,
  waitingIntroductionCount,
} from '../introductions/queries.ts';
import { submissionWords } from '../submissions/messages.ts';
import type { Decided, Done } from './actions.ts';
import { type Choice, type Origin, unlessRepeated } from './origin.page.ts';

function recipientText({ name, email }: Recipient): string {
  return name ? `${name} (${email})` : email;
}

async function contactsOf({ ctx }: Visit, row: Introduction): Promise<Recipient[]> {
  return (await recipientsOf(ctx, [row])).get(row.actorId) ?? [];
}

async function decide(
  visit: Visit,
  { id }: Introduction,
  state: 'forwarded' | 'declined',
  { amended, reason, isSilent, once }: Choice,
): Done<Decided<string>> {
  const done = await decideIntroductions(visit.ctx, {
    state,
    ids: new Set([id]),
    contactId: amended?.text('contact') || null,
    note: isSilent ? null : reason,
    canMail: visit.site.mail !== 'none',
    signature: await signatureOf(visit),
    forwardSignature: (await signatureOf(visit, { withAddress: false })).fr,
    once,
  });
  return done.ok ? ok({ receipt: done.value.id }) : done;
}

/** Accepting forwards the request. The receipt is the id of its own decision. */
export const introductions: Origin<Introduction, string> = {
  id: 'mises-en-relation',
  mails: true,
  maySkipMail: true,
  refusals,
  count: waitingIntroductionCount,
  rows: async (ctx) => (await readIntroductions(ctx)).filter((one) => one.state === 'waiting').reverse(),
  item: ({ id, company, name, at }, lang) => ({
    id,
    name: company,
    subject: introductionWords.message[lang],
    from: name,
    day: civilDay(at),
  }),
  version: (row) => row.id,
  show: async (visit, row) => {
    const { lang, href, site } = visit;
    const w = inLang(introductionWords, lang);
    const canMail = site.mail !== 'none';
    // A team that writes itself chooses among all the contacts.
    const contacts = (await contactsOf(visit, row)).slice(0, canMail ? 1 : undefined);
    const none = row.isListed ? (
      <a href={href(`/acteurs/${row.slug}/contacts/nouveau`)}>{w.addContact}</a>
    ) : (
      w.notListed
    );
    return {
      slug: row.isListed ? row.slug : undefined,
      effect: canMail ? w.decideLead : undefined,
      facts: [
        [submissionWords.author[lang], [row.name, row.organisation, row.email].filter(Boolean).join(', ')],
        [w.message, <TypedText key="message" text={row.message} />],
        [w.recipient, contacts.map(recipientText).join(', ') || none],
      ],
    };
  },
  showHandled: async (visit, id) => {
    const row = (await readIntroductions(visit.ctx)).find((one) => one.id === id);
    if (!row) return null;
    const isUnsent = row.state === 'forwarded' && visit.site.mail === 'none';
    return {
      ...(await introductions.show(visit, row)),
      warnings: [isUnsent && introductionWords.notSent[visit.lang]],
    };
  },
  amend: async (visit, row) => {
    const choices = (await contactsOf(visit, row)).map((one) => ({
      value: one.id,
      label: recipientText(one),
    }));
    if (choices.length < 2 || visit.site.mail === 'none') return null;
    const label = introductionWords.recipient[visit.lang];
    return { questions: [{ kind: 'choice', name: 'contact', label, prompt: false, choices }] };
  },
  accept: (visit, [row], choice) => decide(visit, row, 'forwarded', choice),
  refuse: (visit, [row], choice) => decide(visit, row, 'declined', choice),
  undo: async ({ ctx }, id) => unlessRepeated(await reopenIntroductions(ctx, id)),
};
