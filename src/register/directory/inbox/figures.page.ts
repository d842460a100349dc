import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { factText } from '#register/actors/company-facts/display.rules.ts';
import { teamFacts } from '#register/actors/company-facts/facts.queries.ts';
import { factFields } from '#register/actors/company-facts/fields.rules.ts';
import { answerFactRequest, type GivenAnswer } from '#register/actors/company-facts/requests.actions.ts';
import { requestFaultWords, requestWords } from '#register/actors/company-facts/requests.messages.ts';
import {
  countFactRequests,
  type FactRequest,
  waitingRequests,
} from '#register/actors/company-facts/requests.queries.ts';
import { hiderOfRequest } from '#register/actors/company-facts/visibility.queries.ts';
import { territoryUrl } from '#register/actors/core/territory.page.ts';
import { allReports, factTypes } from '#register/actors/figures/data/fact.rules.ts';
import { publishingWords } from '#register/actors/publishing/messages.ts';
import type { Decided, Done } from './actions.ts';
import { type AnsweredRequest, reopenFactRequest } from './figures.actions.ts';
import { inboxWords, originNames } from './messages.ts';
import { type Detail, type Origin, placeName } from './origin.page.ts';

type Receipt = AnsweredRequest & { readonly name: string };

async function decide(
  visit: Visit,
  { id, slug, name }: FactRequest,
  given: Pick<GivenAnswer, 'answer' | 'reason'>,
): Done<Decided<Receipt>> {
  const done = await answerFactRequest(visit.ctx, visit.viewer, {
    id,
    ...given,
    profileUrl: `${territoryUrl(visit)}/acteurs/${slug}`,
  });
  return done.ok ? ok({ receipt: { id, name, ...done.value } }) : done;
}

async function show({ ctx, lang }: Visit, request: FactRequest): Promise<Detail> {
  const w = inLang(requestWords, lang);
  const { slug, proposed, disputes } = request;
  const held = allReports(await teamFacts(ctx, slug)).filter(({ id, type, date }) =>
    disputes ? id === disputes : type === proposed?.type && date.slice(0, 4) === proposed.date.slice(0, 4),
  );
  const isHidden = (await hiderOfRequest(ctx.db, request)) !== null;
  const visibility = proposed && (isHidden ? w.staysConfidential : w.becomesPublic);
  return {
    slug,
    effect: [disputes && w.disputedIsRemoved, visibility].filter(Boolean).join(' '),
    warnings: [
      request.proof === 'none' && w.unproven,
      isHidden && !proposed?.confidential && publishingWords.requestStaysHidden[lang],
      !disputes && held.some((one) => one.readOn > civilDay(request.at)) && w.newerEntry,
    ],
    lines: [
      {
        label: disputes ? w.disputedFact : w.proposedFact,
        held: held.map((one) => factText(one, lang)).join(' / ') || (disputes && w.gone),
        proposed: proposed ? factText(proposed, lang) : w.removal,
      },
    ],
    facts: [
      [w.sender, request.email],
      [factFields.note.label[lang], proposed?.note],
      [w.request, proposed?.separate && factFields.separate.label[lang]],
      [w.reason, request.reason],
    ],
  };
}

export const figures: Origin<FactRequest, Receipt> = {
  id: 'chiffres',
  mails: true,
  refusals: requestFaultWords,
  count: countFactRequests,
  rows: waitingRequests,
  item: ({ id, name, at, proof, proposed }, lang) => ({
    id,
    name,
    subject: proposed
      ? `${factTypes[proposed.type][lang]}, ${proposed.date.slice(0, 4)}`
      : requestWords.removal[lang],
    from: inboxWords[proof === 'account' ? 'companyAccount' : 'personalLink'][lang],
    day: civilDay(at),
  }),
  version: (row) => row.id,
  show,
  accept: (visit, [row]) => decide(visit, row, { answer: 'accepted', reason: '' }),
  refuse: (visit, [row], { reason }) =>
    decide(visit, row, { answer: 'refused', reason: reason || inboxWords.noReason[row.lang] }),
  undo: async (visit, receipt) => {
    const done = await reopenFactRequest(visit, receipt);
    if (!done.ok) return done;
    return ok({
      id: done.value.id,
      kept: done.value.isKept ? [placeName(receipt.name, originNames.chiffres)] : [],
    });
  },
};
