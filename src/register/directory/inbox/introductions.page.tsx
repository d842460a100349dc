import type { VNode } from 'preact';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { formContent } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { readValues } from '#kit/fields/submitted.ts';
import type { Visit } from '#kit/http/visit.ts';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { signatureOf } from '#people/parts.tsx';
import { decideIntroductions, reopenIntroductions } from '#register/for-companies/introductions/actions.ts';
import { refusals } from '#register/for-companies/introductions/form.page.ts';
import { countContacts } from '#register/for-companies/introductions/mailed.queries.ts';
import { introductionWords } from '#register/for-companies/introductions/messages.ts';
import {
  addresseesOf,
  type Recipient,
  type Recipients,
  readRequest,
  recipientsOf,
  waitingIntroductions,
  waitingRequestCount,
} from '#register/for-companies/introductions/queries.ts';
import { isReachable, type WithSender } from '#register/for-companies/introductions/rules.ts';
import {
  holdWarnings,
  obstacleNames,
  teamWords,
} from '#register/for-companies/introductions/team.messages.ts';
import { submissionWords } from '#register/for-companies/submissions/messages.ts';
import type { Decided, Done } from './actions.ts';
import { type Choice, type Detail, type Origin, placeName, unlessRepeated } from './origin.page.ts';

/** The companies of one request that wait for the team. */
interface Request {
  readonly first: WithSender;
  readonly rows: readonly WithSender[];
}

async function readWaiting(ctx: Ctx): Promise<Request[]> {
  const byRequest = Map.groupBy(await waitingIntroductions(ctx), (row) => row.requestId);
  return [...byRequest.values()]
    .map((rows) => ({ first: present(rows[0], 'a group has a row'), rows }))
    .reverse();
}

function recipientText({ name, email }: Recipient): string {
  return name ? `${name} (${email})` : email;
}

/** Why this company cannot be asked, whatever its contacts. */
function obstacleOf(row: WithSender): Said | null {
  if (!row.isListed) return introductionWords.notListed;
  if (row.refusesAll) return obstacleNames.refusesAll;
  return row.isConfirmed && !isReachable(row) ? obstacleNames[row.isPublic ? 'closed' : 'teamOnly'] : null;
}

function recipientFact({ lang, href, site }: Visit, row: WithSender, recipients: Recipients): string | VNode {
  const w = inLang(introductionWords, lang);
  const obstacle = obstacleOf(row);
  if (obstacle) return obstacle[lang];
  // A team that writes itself chooses among all the contacts.
  const contacts = site.mail === 'none' ? (recipients.get(row.actorId) ?? []) : addresseesOf(row, recipients);
  if (contacts.length === 0)
    return <a href={href(`/acteurs/${row.slug}/contacts/nouveau`)}>{w.addContact}</a>;
  return contacts.map(recipientText).join(', ');
}

async function show(visit: Visit, { first, rows }: Request): Promise<Detail> {
  const { lang, site } = visit;
  const w = inLang(introductionWords, lang);
  const { name, organisation, email, message } = first.sender;
  const recipients = await recipientsOf(visit.ctx, rows);
  const effect = first.isConfirmed ? teamWords.approveLead[lang] : w.decideLead;
  return {
    slug: rows.length === 1 && first.isListed ? first.slug : undefined,
    effect: site.mail === 'none' ? undefined : effect,
    warnings: rows.map(({ held, company }) => {
      const warning = held && holdWarnings[held];
      return warning ? `${company} — ${warning[lang]}` : null;
    }),
    facts: [
      [submissionWords.author[lang], [name, organisation, email].filter(Boolean).join(', ')],
      [w.message, <TypedText key="message" text={message} />],
      ...rows.map(
        (row) =>
          [rows.length === 1 ? w.recipient : row.company, recipientFact(visit, row, recipients)] as const,
      ),
    ],
  };
}

interface Amendment {
  readonly rows: readonly WithSender[];
  readonly contact: Recipient | null;
}

/** Among several companies the team chooses some; for a single one, its contact. Null where there is no choice. */
async function amendment(
  { ctx, site }: Visit,
  { first, rows }: Request,
): Promise<FormField<Amendment> | null> {
  if (rows.length > 1)
    return ask.group<Amendment>({
      rows: ask
        .several(teamWords.forwardOnly, rows, (row) => ({ value: row.id, label: row.company }), {
          hint: teamWords.othersWait,
        })
        .named('companies'),
      contact: ask.fixed(null),
    });
  const contacts = (await recipientsOf(ctx, rows)).get(first.actorId) ?? [];
  if (contacts.length < 2 || site.mail === 'none') return null;
  return ask.group<Amendment>({
    rows: ask.fixed(rows),
    contact: ask
      .one(introductionWords.recipient, contacts, (one) => ({ value: one.id, label: recipientText(one) }), {
        prompt: false,
      })
      .ifBlank(null),
  });
}

async function decide(
  visit: Visit,
  request: Request,
  state: 'forwarded' | 'declined',
  { amended, reason, isSilent, once }: Choice,
): Done<Decided<string>> {
  const { ctx, lang, site } = visit;
  const fields = amended && (await amendment(visit, request));
  const chosen =
    amended && fields
      ? await readValues(fields, { form: amended, lang, today: civilDay(ctx.now()) })
      : ok<Amendment>({ rows: request.rows, contact: null });
  if (!chosen.ok) return chosen;
  const done = await decideIntroductions(ctx, {
    state,
    ids: chosen.value.rows.map((row) => row.id),
    contactId: chosen.value.contact?.id ?? null,
    note: isSilent ? null : reason,
    site,
    signature: await signatureOf(visit),
    forwardSignature: await signatureOf(visit, { withAddress: false }),
    once,
  });
  if (!done.ok) return done;
  const isDecided = (row: WithSender): boolean => done.value.decidedIds.includes(row.id);
  return ok({
    receipt: done.value.id,
    name: request.rows
      .filter(isDecided)
      .map((row) => row.company)
      .join(', '),
    notShown: chosen.value.rows
      .filter((row) => !isDecided(row))
      .map((row) => {
        const reason = obstacleOf(row) ?? obstacleNames.noContact;
        return {
          fr: `${row.company} (${reason.fr.toLowerCase()})`,
          en: `${row.company} (${reason.en.toLowerCase()})`,
        };
      }),
  });
}

/** An item is a whole request. Accepting forwards it to the companies that can be reached, and the others keep waiting. */
export const introductions: Origin<Request, string> = {
  id: 'mises-en-relation',
  mails: true,
  maySkipMail: true,
  countMailed: async ({ ctx }, requests) =>
    requests.length +
    (await countContacts(
      ctx,
      requests.flatMap((one) => one.rows),
    )),
  refusals,
  count: waitingRequestCount,
  rows: readWaiting,
  item: ({ first, rows }, lang) => ({
    id: first.requestId,
    name: rows.map((row) => row.company).join(', '),
    subject: introductionWords.message[lang],
    from: first.sender.name,
    day: civilDay(first.at),
  }),
  version: ({ rows }) => rows.map((row) => row.id).join(),
  show,
  showHandled: async (visit, id) => {
    const rows = isId(id) ? await readRequest(visit.ctx, id) : [];
    if (!rows[0]) return null;
    const isUnsent = rows.some((row) => row.state === 'forwarded') && visit.site.mail === 'none';
    return {
      ...(await show(visit, { first: rows[0], rows })),
      warnings: [isUnsent && introductionWords.notSent[visit.lang]],
    };
  },
  amend: async (visit, request) => {
    const fields = await amendment(visit, request);
    return fields && formContent(fields, { values: { rows: request.rows } }, visit.lang);
  },
  accept: (visit, [request], choice) => decide(visit, request, 'forwarded', choice),
  refuse: (visit, [request], choice) => decide(visit, request, 'declined', choice),
  undo: async ({ ctx }, id) => {
    const done = await reopenIntroductions(ctx, id);
    return done.ok ? ok({ kept: done.value.map((name) => placeName(name)) }) : unlessRepeated(done);
  },
};
