import type { Said } from '#kit/base/i18n.ts';
import type { FieldChoice } from '#kit/fields/field.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { teamOnlyIds } from '#register/actors/core/visibility.queries.ts';
import { type FieldType, fieldTypes } from '#register/actors/model/shipped-fields.rules.ts';
import { type Participation, participation, readAnswers, readCampaigns, readInvitations } from './queries.ts';
import { isAmount, surveyFields, tableKeys } from './questions.rules.ts';

interface SurveyValue {
  readonly actorId: string;
  /** An amount in cents, a number such as "-1234.5", "yes" or "no", a date, a text, or the codes of choices. */
  readonly value: string | readonly string[];
  readonly confidential: boolean;
  /** The company also answered without asking for confidentiality, in an answer that this one replaced. */
  readonly wasPublic: boolean;
}

interface SurveyQuestion {
  /** `headcount`, `turnover`, `raised`, then the team's own questions, from `question_1`. */
  readonly key: string;
  readonly label: Said;
  readonly type: FieldType | 'amount';
  readonly choices: readonly FieldChoice[];
  /** One for each organisation whose accepted answer gives a value. */
  readonly answers: readonly SurveyValue[];
}

export interface SurveyResults extends Participation {
  readonly campaignId: string;
  readonly title: string;
  readonly closesOn: string;
  /** The organisations that have an accepted answer. */
  readonly accepted: number;
  readonly questions: readonly SurveyQuestion[];
}

/**
 * The territory's survey about this year, without the team-only actors; null without one. It holds confidential values: the caller
 * applies the secrecy rules.
 */
export async function surveyResults(ctx: Reader, year: number): Promise<SurveyResults | null> {
  const campaign = (await readCampaigns(ctx)).find((one) => one.year === year);
  if (!campaign) return null;
  const hidden = await teamOnlyIds(ctx);
  const isPublic = ({ actorId }: { readonly actorId: string }): boolean => !hidden.has(actorId);
  const all = await readAnswers(ctx, campaign.id);
  const accepted = all.filter((one) => one.state === 'accepted' && isPublic(one));
  const replaced = Map.groupBy(
    all.filter((one) => one.state === 'replaced'),
    (one) => one.actorId,
  );
  return {
    campaignId: campaign.id,
    title: campaign.title,
    closesOn: campaign.closesOn,
    ...participation((await readInvitations(ctx, campaign.id)).filter(isPublic)),
    accepted: accepted.length,
    questions: surveyFields(campaign)
      .filter(({ key }) => !tableKeys(campaign).includes(key))
      .map(({ key, label, type, choices }) => ({
        key,
        label,
        type: isAmount(key) ? 'amount' : resultType(type),
        choices,
        answers: accepted.flatMap(({ actorId, answers, confidential }) => {
          const value = confidential[key] ?? answers[key] ?? null;
          const wasPublic = (replaced.get(actorId) ?? []).some((one) => (one.answers[key] ?? null) !== null);
          return value === null ? [] : [{ actorId, value, confidential: key in confidential, wasPublic }];
        }),
      })),
  };
}

function resultType(type: string): SurveyQuestion['type'] {
  if (type === 'amount') return type;
  if (type === 'integer') return 'number';
  return type === 'day' ? 'date' : (fieldTypes.find((one) => one === type) ?? 'text');
}
