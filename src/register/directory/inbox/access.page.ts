import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { formContent } from '#kit/fields/field-form.ts';
import { readValues } from '#kit/fields/submitted.ts';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Visit } from '#kit/http/visit.ts';
import { countHolders, hiddenFromDemo, invitedTeam } from '#people/public.ts';
import { countManagers } from '#register/community/companies/people.queries.ts';
import {
  type Proposal,
  proposalCount,
  readProposals,
} from '#register/community/companies/requests.queries.ts';
import {
  type AccessReceipt,
  answerProposal,
  reopenProposal,
} from '#register/for-companies/access/decisions.actions.ts';
import { managedField } from '#register/for-companies/access/managed.component.ts';
import { managedWords, proposalRefusals, proposalWords } from '#register/for-companies/access/messages.ts';
import type { Decided, Done } from './actions.ts';
import { type Choice, type Origin, unlessRepeated } from './origin.page.ts';

const options = ask.group({ invites: ask.tick(proposalWords.invites) });

async function managedAmong({ ctx }: Visit, rows: readonly Proposal[]): Promise<Proposal[]> {
  const managed: Proposal[] = [];
  for (const row of rows) if ((await countManagers(ctx, [row.actorId])) > 0) managed.push(row);
  return managed;
}

async function optionsFor(visit: Visit, rows: readonly Proposal[]): Promise<FormContent | null> {
  const links = rows.filter((one) => one.organisationId !== null);
  const invites = (await managedAmong(visit, links)).length === 0;
  return links.length > 0 ? formContent(options, { values: { invites } }, visit.lang) : null;
}

async function selectionOptions(
  visit: Visit,
  rows: readonly Proposal[],
): Promise<FormContent & { readonly warnings: string[] }> {
  const { lang } = visit;
  const managed = await managedAmong(visit, rows);
  const warnings: string[] = [proposalWords.check[lang]];
  for (const row of rows) {
    const mark = managed.includes(row) ? ` (${managedWords.mark[lang]})` : '';
    warnings.push(`${await peopleOf(visit, row)} → ${row.company}${mark}`);
  }
  const links = await optionsFor(visit, rows);
  const hasRequest = managed.some((one) => one.organisationId === null);
  const { questions, values } = formContent(managedField(hasRequest), { values: 'skip' }, lang);
  return {
    questions: [...(links?.questions ?? []), ...questions],
    values: { ...links?.values, ...values },
    warnings,
  };
}

async function answer(
  visit: Visit,
  proposal: Proposal,
  isAccepted: boolean,
  { form, once }: Choice,
): Done<Decided<AccessReceipt>> {
  const sent = { form, lang: visit.lang, today: civilDay(visit.ctx.now()) };
  // One item is accepted on its own page, which does not ask.
  const single = await readValues({ item: ask.hidden() }, sent);
  const managed = await readValues(managedField(!single.ok || single.value.item === ''), sent);
  if (!managed.ok) return managed;
  const skipsManaged = isAccepted && proposal.organisationId === null && managed.value === 'skip';
  if (skipsManaged && (await managedAmong(visit, [proposal])).length > 0) return refuse('HAS_MANAGER');
  const read = await readValues(options, sent);
  const done = await answerProposal(visit, proposal, {
    isAccepted,
    invites: read.ok && read.value.invites,
    once,
  });
  return done.ok ? ok({ receipt: done.value }) : done;
}

async function peopleOf(visit: Visit, { organisationId, name, email }: Proposal): Promise<string> {
  if (organisationId === null) return `${name} (${email})`;
  const hidden = await hiddenFromDemo(visit);
  return (await invitedTeam(visit.ctx, organisationId))
    .filter((one) => one.email !== null && !hidden.has(one.personId))
    .map((one) => `${one.name} (${one.email})`)
    .join(', ');
}

/** Those who ask to see a company's pages, and the applicants who typed its SIRET. It does not say to which call. */
export const access: Origin<Proposal, AccessReceipt> = {
  id: 'acces',
  refusals: proposalRefusals,
  count: proposalCount,
  rows: readProposals,
  countMailed: async ({ ctx }, rows) => {
    const applicants = rows.flatMap((row) => row.organisationId ?? []);
    const managers = await countManagers(
      ctx,
      rows.map((row) => row.actorId),
    );
    return (
      managers + rows.length - applicants.length + (await countHolders(ctx, applicants, ['beneficiary']))
    );
  },
  item: ({ id, company, organisationId, name, email, at }, lang) => ({
    id,
    name: company,
    subject: proposalWords[organisationId ? 'link' : 'request'][lang],
    from: email ?? name,
    day: civilDay(at),
  }),
  version: (row) => row.id,
  show: async (visit, row) => {
    const w = inLang(proposalWords, visit.lang);
    const facts: (readonly [string, string | null])[] = [
      [w.people, await peopleOf(visit, row)],
      [w.typedName, row.organisationId && row.name],
      [w.website, row.website],
      [w.origin, w[row.origin]],
    ];
    return {
      slug: row.slug,
      effect: row.organisationId ? w.linkEffect : w.requestEffect,
      warnings: [w.check],
      facts: facts.filter(([, value]) => value),
    };
  },
  ask: async (visit, row) => optionsFor(visit, [row]),
  options: selectionOptions,
  accept: (visit, [row], choice) => answer(visit, row, true, choice),
  refuse: (visit, [row], choice) => answer(visit, row, false, choice),
  undo: async ({ ctx }, receipt) => unlessRepeated(await reopenProposal(ctx, receipt)),
};
