// The stages of an application as its team sees them, on its own page and on the home page.
import { hasClosed } from '#intake/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Stage } from '#kit/ui/record/stages.tsx';
import { dossierNavWords } from '../../core/dossier.messages.ts';
import { isFiledAtOffice } from '../../model/office-application.rules.ts';
import { draftDeadline } from '../candidatures/deadline.queries.ts';
import { deskStages, recordedSteps } from '../candidatures/desk.component.tsx';
import { externalCall } from '../candidatures/external.queries.ts';
import type { FileNow } from '../candidatures/progress.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { stageWords } from './messages.ts';
import { type DraftProgress, draftProgress } from './progress.queries.ts';

/** The parts of a draft advance together, so several can be current. */
export async function draftStages(visit: Visit, draft: Candidature): Promise<Stage[]> {
  const { ctx, lang, href } = visit;
  const w = inLang(stageWords, lang);
  const progress = await draftProgress(ctx, draft);
  const { writing, champions } = progress;
  const { asked, signed, awaited } = progress.letters;
  const filled = writing.done + writing.blank;
  const isWritten = filled === writing.all;
  const named = champions?.block?.fr.items.length ?? 0;
  const pageOf = (name: string): string => href(`/candidatures/${draft.slug}/dossier${name}`);
  const vote = voteStage(progress, lang);
  // An outside call that is not a programme office's asks for none of these: letters and a vote are stages once they are begun.
  const record = draft.isExternal ? await externalCall(ctx, draft.id) : null;
  const isOfLabel = !record || (record.call_slug ?? record.office_url) !== null;
  const stages: (Stage | null | false)[] = [
    isOfLabel &&
      champions && {
        label: w.champions,
        detail: w.named(named),
        state: named > 0 ? 'done' : 'to-come',
        href: href(champions.path),
      },
    {
      label: w.dossier,
      detail: w.filled(filled, writing.all),
      state: isWritten ? 'done' : 'current',
      href: pageOf(''),
    },
    (isOfLabel || asked > 0) && {
      label: dossierNavWords.support[lang],
      detail: asked === 0 ? w.noLetter : w.letters(signed, asked),
      state: awaited > 0 ? 'current' : signed > 0 ? 'done' : 'to-come',
      href: pageOf('/lettres'),
    },
    (isOfLabel || vote.state !== 'to-come') && { label: w.vote, ...vote, href: pageOf('/deliberations') },
    {
      label: dossierNavWords.file[lang],
      ...(await filingStage(visit, draft, isWritten)),
      href: pageOf('/verification'),
    },
  ];
  return stages.filter((one) => !!one);
}

/** From the filing to the decision, as the office sees them. None before the filing. */
export async function filedStages(visit: Visit, file: FileNow): Promise<Stage[]> {
  return deskStages(visit.lang, file, await recordedSteps(visit, file.id));
}

type Standing = Pick<Stage, 'state' | 'detail'>;

function voteStage({ votes, awaitsVote }: DraftProgress, lang: Lang): Standing {
  if (awaitsVote) return { state: 'current', detail: stageWords.awaited[lang] };
  const adopted = votes.find(({ outcome }) => outcome === 'adopted');
  if (adopted) return { state: 'done', detail: adopted.date && formatPartialDate(adopted.date, lang) };
  const hasFailed = votes.some(({ outcome }) => outcome === 'rejected' || outcome === 'not_adopted');
  return hasFailed
    ? { state: 'stopped', detail: stageWords.notAdopted[lang] }
    : { state: 'to-come', detail: stageWords.noVote[lang] };
}

/** An application to an outside call stays a draft here once it is sent. */
async function filingStage({ ctx, lang }: Visit, draft: Candidature, isWritten: boolean): Promise<Standing> {
  const record = draft.isExternal ? await externalCall(ctx, draft.id) : null;
  if (record && (record.filed_on !== null || record.decision !== null || isFiledAtOffice(record)))
    return { state: 'done', detail: record.filed_on && formatPartialDate(record.filed_on, lang) };
  const deadline = await draftDeadline(ctx, draft);
  const words = deadline && hasClosed(deadline, ctx.now()) ? stageWords.closed : stageWords.by;
  return {
    state: isWritten ? 'current' : 'to-come',
    detail: deadline ? words[lang](formatPartialDate(deadline.closesOn, lang)) : stageWords.noDeadline[lang],
  };
}
