// Pass marks and the shortlist, for a form that chooses applications outside the decision page.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { readValues } from '#kit/fields/submitted.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { applicationName, type JuryApplication, type JuryCall } from '../model/call.rules.ts';
import { ownApplicant } from '../panels/interest.queries.ts';
import { rankingWords } from '../ranking/messages.ts';
import { missedText } from '../ranking/pass-mark.component.tsx';
import { rankingOf } from '../ranking/queries.ts';
import type { FinalPlacing } from '../ranking/ranking.rules.ts';
import { decidingWords, exclusionRefusals, exclusionWords } from './messages.ts';
import { exclusionOf } from './rules.ts';

export { exclusionRefusals };

/** The posted name of the tick. */
export const despiteJury = 'despiteJury';

/** What the form adds. Its `refusals` need `exclusionRefusals`. */
export interface ExclusionCheck {
  readonly notice: VNode | null;
  readonly questions: readonly Question[];
  faults(form: Form): Promise<readonly Objection<keyof typeof exclusionRefusals>[]>;
}

interface Warning {
  readonly application: JuryApplication;
  readonly reason: string;
}

function reasonOf({ leftOut, missed }: FinalPlacing, lang: Lang): string {
  const marks = missedText((leftOut ?? { missed }).missed, lang);
  return `${(leftOut ? decidingWords.notShortlisted : rankingWords.belowMark)[lang]}. ${marks}`.trim();
}

async function warningsOf(visit: Visit, call: JuryCall, ids: ReadonlySet<string>): Promise<Warning[]> {
  const { ctx, lang, viewer } = visit;
  const rows = (await rankingOf(ctx, call))?.applications ?? [];
  if (!rows.some(exclusionOf)) return [];
  const chosen = rows.filter(({ application }) => application.isOpen && ids.has(application.id));
  const applications = rows.map((row) => row.application);
  // One who may not read the jury gets the same warning for every application, and so learns no result.
  if ((await ownApplicant(ctx, applications, viewer.personId ?? '')) !== null)
    return chosen.map(({ application }) => ({ application, reason: exclusionWords.unreadable[lang] }));
  return chosen
    .filter(exclusionOf)
    .map((row) => ({ application: row.application, reason: reasonOf(row, lang) }));
}

/** For these applications of these calls, which the reader manages. */
export async function exclusionCheck(
  visit: Visit,
  calls: readonly JuryCall[],
  ids: ReadonlySet<string>,
): Promise<ExclusionCheck> {
  const { ctx, lang } = visit;
  const w = inLang(exclusionWords, lang);
  const warnings: Warning[] = [];
  for (const call of calls) warnings.push(...(await warningsOf(visit, call, ids)));
  const isAsked = warnings.length > 0;
  const tick = ask.tick(exclusionWords.accept).named(despiteJury).askedIf(isAsked);
  return {
    notice: isAsked ? (
      <Notice kind="warning" title={w.title} text={w.text}>
        <ul>
          {warnings.map(({ application, reason }) => (
            <li key={application.id}>{`${applicationName(application)}. ${reason}`}</li>
          ))}
        </ul>
      </Notice>
    ) : null,
    questions: tick.parts.questions('', lang),
    faults: async (form) => {
      const read = await readValues(tick, { form, lang, today: civilDay(ctx.now()) });
      const isUnticked = read.ok && read.value === false;
      return isAsked && isUnticked ? [{ field: despiteJury, code: 'EXCLUDED_BY_JURY' }] : [];
    },
  };
}
