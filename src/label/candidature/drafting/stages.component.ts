// The stages of an application as its team sees them.
import { hasClosed } from '#intake/public.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Stage } from '#kit/ui/record/stages.tsx';
import { stepNames } from '../../core/dossier.messages.ts';
import { isFiledAtOffice } from '../../model/office-application.rules.ts';
import { draftDeadline } from '../candidatures/deadline.queries.ts';
import { deskStages, recordedSteps } from '../candidatures/desk.component.tsx';
import { type ExternalRecord, externalCall } from '../candidatures/external.queries.ts';
import type { FileNow } from '../candidatures/progress.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { stageWords } from './messages.ts';
import { draftProgress } from './progress.queries.ts';
import { firstLeft, readSteps } from './steps.component.ts';
import { inCandidature } from './tabs.component.tsx';

const stageStates = { todo: 'to-come', warning: 'current', error: 'current', success: 'done' } as const;

/** The steps of a draft advance together, so several can be current. */
export async function draftStages(asked: Visit, draft: Candidature): Promise<Stage[]> {
  const visit = inCandidature(asked, draft);
  const { ctx, lang, href } = visit;
  const steps = await readSteps(visit, draft, await draftProgress(ctx, draft));
  return [
    ...steps.map(({ key, tone, status, action }) => ({
      label: stepNames[key][lang],
      detail: status,
      state: stageStates[tone],
      href: href(action.path),
    })),
    {
      label: stepNames.documents[lang],
      ...(await filingStage(visit, draft, firstLeft(steps) === null)),
      href: href(`/candidatures/${draft.slug}/dossier/verification`),
    },
  ];
}

/** From the filing to the decision, as the office sees them. None before the filing. */
export async function filedStages(visit: Visit, file: FileNow): Promise<Stage[]> {
  return deskStages(visit.lang, file, await recordedSteps(visit, file.id));
}

type Standing = Pick<Stage, 'state' | 'detail'>;

export function isSentElsewhere(record: ExternalRecord): boolean {
  return record.filed_on !== null || record.decision !== null || isFiledAtOffice(record);
}

/** An application to an outside call stays a draft here once it is sent. */
async function filingStage({ ctx, lang }: Visit, draft: Candidature, isWritten: boolean): Promise<Standing> {
  const record = draft.isExternal ? await externalCall(ctx, draft.id) : null;
  if (record && isSentElsewhere(record))
    return { state: 'done', detail: record.filed_on && formatPartialDate(record.filed_on, lang) };
  const deadline = await draftDeadline(ctx, draft);
  const words = deadline && hasClosed(deadline, ctx.now()) ? stageWords.closed : stageWords.by;
  return {
    state: isWritten ? 'current' : 'to-come',
    detail: deadline ? words[lang](formatPartialDate(deadline.closesOn, lang)) : stageWords.noDeadline[lang],
  };
}
