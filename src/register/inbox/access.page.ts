import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { formContent } from '#kit/fields/field-form.ts';
import { readValues } from '#kit/fields/submitted.ts';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Visit } from '#kit/http/visit.ts';
import { countHolders, hiddenFromDemo, invitedTeam } from '#people/public.ts';
import { type AccessReceipt, answerProposal, reopenProposal } from '../access/decisions.actions.ts';
import { proposalRefusals, proposalWords } from '../access/messages.ts';
import { type Proposal, proposalCount, readProposals } from '../companies/requests.queries.ts';
import type { Decided, Done } from './actions.ts';
import { type Choice, type Origin, unlessRepeated } from './origin.page.ts';

const options = ask.group({ invites: ask.tick(proposalWords.invites) });

function optionsFor({ lang }: Visit, rows: readonly Proposal[]): FormContent | null {
  const hasLink = rows.some((one) => one.organisationId !== null);
  return hasLink ? formContent(options, { values: { invites: true } }, lang) : null;
}

async function answer(
  visit: Visit,
  proposal: Proposal,
  isAccepted: boolean,
  { form, once }: Choice,
): Done<Decided<AccessReceipt>> {
  const read = await readValues(options, { form, lang: visit.lang, today: civilDay(visit.ctx.now()) });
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
    return rows.length - applicants.length + (await countHolders(ctx, applicants, ['beneficiary']));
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
  options: async (visit, rows) => ({
    ...optionsFor(visit, rows),
    warnings: [proposalWords.check[visit.lang]],
  }),
  accept: (visit, [row], choice) => answer(visit, row, true, choice),
  refuse: (visit, [row], choice) => answer(visit, row, false, choice),
  undo: async ({ ctx }, receipt) => unlessRepeated(await reopenProposal(ctx, receipt)),
};
