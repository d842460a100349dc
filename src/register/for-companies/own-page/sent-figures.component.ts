import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { factText } from '#register/actors/company-facts/display.rules.ts';
import { requestWords } from '#register/actors/company-facts/requests.messages.ts';
import { type FactRequest, ownRequests } from '#register/actors/company-facts/requests.queries.ts';
import { type FactContent, factTypes } from '#register/actors/figures/data/fact.rules.ts';
import { readChoices } from '#register/actors/publishing/queries.ts';
import { aboutFact, keeps } from '#register/actors/publishing/rules.ts';
import type { CompanyVisit } from '#register/community/companies/company.rules.ts';
import { mayCancel, readableFacts } from './figures.queries.ts';

export interface SentFigure extends Pick<FactRequest, 'id' | 'at' | 'answeredAt'> {
  /** Without its value, unless the reader may read it. */
  readonly title: string;
  readonly state: 'waiting' | 'published' | 'unpublished' | 'accepted' | 'refused' | 'withdrawn';
  readonly refusal: string | null;
  readonly mayCancel: boolean;
}

function valueKey(fact: FactContent): string {
  return [aboutFact(fact).subject, fact.cents, fact.number].join(' ');
}

function stateOf({ answer, proposed }: FactRequest, isPublic: boolean): SentFigure['state'] {
  if (answer !== 'accepted' || proposed === null) return answer ?? 'waiting';
  return isPublic ? 'published' : 'unpublished';
}

/** The latest first. */
export async function sentFigures(visit: CompanyVisit): Promise<SentFigure[]> {
  const { ctx, company, lang } = visit;
  const requests = await ownRequests(ctx.db, company.ids);
  if (requests.length === 0) return [];
  const facts = new Map((await readableFacts(visit)).map((one) => [valueKey(one), one]));
  const choices = (await readChoices(ctx.db, [company.id])).get(company.id);
  const titleOf = (request: FactRequest): string => {
    const { proposed, answer } = request;
    if (proposed === null) return requestWords.removal[lang];
    const { type, date, confidential } = proposed;
    const isHidden = confidential || keeps('company', aboutFact(proposed), choices);
    const isReadable =
      answer === null ? !isHidden || mayCancel(visit, request) : facts.has(valueKey(proposed));
    return isReadable
      ? factText(proposed, lang)
      : `${factTypes[type][lang]}, ${formatPartialDate(date, lang)}`;
  };
  return requests.toReversed().map((request) => {
    const { id, at, answeredAt, proposed, answer, answerReason } = request;
    const fact = proposed && facts.get(valueKey(proposed));
    return {
      id,
      at,
      answeredAt,
      title: titleOf(request),
      state: stateOf(request, fact?.confidential === false && !company.isTeamOnly),
      // The reason may quote a confidential value. The sender gets it by mail.
      refusal: answer === 'refused' && company.reader.isManager ? answerReason : null,
      mayCancel: mayCancel(visit, request),
    };
  });
}
