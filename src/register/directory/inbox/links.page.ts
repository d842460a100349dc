import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { formContent } from '#kit/fields/field-form.ts';
import { readValues } from '#kit/fields/submitted.ts';
import type { Visit } from '#kit/http/visit.ts';
import { teamOnlyActors } from '#register/actors/core/visibility.queries.ts';
import { kinds } from '#register/actors/core/vocabulary.rules.ts';
import { outwardNames } from '#register/actors/links/links.rules.ts';
import { linkWords } from '#register/actors/links/messages.ts';
import {
  type AcceptedLink,
  decideLink,
  type LinkReceipt,
  reopenLink,
} from '#register/for-companies/link-proposals/decisions.actions.ts';
import { proposalRefusals, proposalWords } from '#register/for-companies/link-proposals/messages.ts';
import {
  proposedTargets,
  waitingLinkCount,
  waitingLinks,
} from '#register/for-companies/link-proposals/queries.ts';
import { type LinkProposal, linkQuestions } from '#register/for-companies/link-proposals/rules.ts';
import type { Decided, Done } from './actions.ts';
import { inboxWords, originNames } from './messages.ts';
import type { Detail, Origin } from './origin.page.ts';

const fields = ask.group<AcceptedLink>({
  type: ask.choice(linkWords.type, outwardNames),
  name: ask.text(linkWords.to, { hint: linkWords.toHint, max: 200 }),
  kind: ask.choice(proposalWords.kind, kinds),
});

function asProposed({ question, name }: LinkProposal): AcceptedLink {
  return { ...linkQuestions[question], name };
}

async function decide(
  visit: Visit,
  row: LinkProposal,
  accepted: AcceptedLink | null,
): Done<Decided<LinkReceipt>> {
  const done = await decideLink(visit, row, accepted);
  return done.ok ? ok({ receipt: done.value }) : done;
}

async function show({ ctx, lang }: Visit, row: LinkProposal): Promise<Detail> {
  const w = inLang(proposalWords, lang);
  const { type, name, kind } = asProposed(row);
  const label = outwardNames[type][lang];
  if (row.unlinks) return { slug: row.slug, lines: [{ label, held: name, proposed: w.remove }] };
  const targets = await proposedTargets(ctx, name);
  const hidden = await teamOnlyActors(
    ctx,
    targets.map(({ id }) => id),
  );
  return {
    slug: row.slug,
    effect: targets[0] ? w.linksTo(targets[0].name) : w.creates(kinds[kind][lang]),
    warnings: [
      targets.length > 1 && proposalRefusals.TARGET_AMBIGUOUS[lang],
      hidden.length > 0 && w.teamOnly,
    ],
    lines: [{ label, proposed: name }],
  };
}

export const links: Origin<LinkProposal, LinkReceipt> = {
  id: 'liens',
  refusals: proposalRefusals,
  count: waitingLinkCount,
  rows: waitingLinks,
  item: ({ id, company, question, name, unlinks, sentFrom, at }, lang) => ({
    id,
    name: company,
    subject: `${outwardNames[linkQuestions[question].type][lang]} ${unlinks ? proposalWords.removal[lang](name) : name}`,
    from: (sentFrom === 'page' ? inboxWords.companyAccount : originNames.enquetes)[lang],
    day: civilDay(at),
  }),
  version: ({ id }) => id,
  show,
  amend: async ({ lang }, row) =>
    row.unlinks ? null : formContent(fields, { values: asProposed(row) }, lang),
  accept: async (visit, [row], { amended }) => {
    if (!amended || row.unlinks) return decide(visit, row, asProposed(row));
    const read = await readValues(fields, {
      form: amended,
      lang: visit.lang,
      today: civilDay(visit.ctx.now()),
    });
    return read.ok ? decide(visit, row, read.value) : read;
  },
  refuse: (visit, [row]) => decide(visit, row, null),
  undo: async (visit, receipt) => {
    const done = await reopenLink(visit, receipt);
    return done.ok ? ok({}) : done;
  },
};
