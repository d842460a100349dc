import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatDayOfYear, formatShortDate } from '#kit/dates/partial-date.ts';
import { confirmationOf, markSaved } from '#kit/http/just-saved.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Unknown } from '#kit/ui/fact.tsx';
import type { NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { FigureRow } from '#kit/ui/record/figure-row.tsx';
import { personName } from '#people/public.ts';
import { deskFrame } from '../../candidature/candidatures/desk.component.tsx';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { lastLabelDay } from '../../candidature/candidatures/shown-state.rules.ts';
import { StandingNotice } from '../../candidature/candidatures/status.component.tsx';
import { RulesCard, RulesTable } from '../../candidature/dossier/governance/label-request.component.tsx';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { instructionWords } from '../../core/office.messages.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { takesReviews } from '../../model/candidature-states.rules.ts';
import { labelStates } from '../../model/label-on.rules.ts';
import { juryResultOf } from '../scoring/ranks.queries.ts';
import { ScoresCard } from '../scoring/scores.component.tsx';
import { ActLink, AppealList, DecisionNotified, notified } from './decision.component.tsx';
import { outcomesFrom } from './decision.rules.ts';
import { chainStepName, DecisionDraft, DraftSigning, draftAction, isUndisputed } from './draft.page.tsx';
import { appealAnswer, decisionPath, draftAnswer, fileOfVisit } from './forms.page.ts';
import { AdviceCard, DecisionFacts, OpenPoints, requestIn } from './grounds.component.tsx';
import { limitsOf } from './label-limit.page.tsx';
import { letterPreview } from './letter.page.tsx';
import { decisionWords, writeDecisionWords } from './messages.ts';
import { Awaited, ownStepLink } from './next-step.page.tsx';
import { chainFor, type Decision, type DecisionFile, presentText, writtenChains } from './queries.ts';
import { type DecisionRecord, decisionRecord, listDecisionFiles } from './record.queries.ts';
import { LiftSuspension, suspensionEvent } from './suspension/page.tsx';
import { outcomeNames as decidedNames } from './team.messages.ts';

type DecisionsTakenProps = {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly decisions: readonly Decision[];
};

/** The label that was granted, from its first decision to its last day as it stands. */
function LabelDates({ visit: { ctx, lang }, candidature, decisions }: DecisionsTakenProps): VNode | null {
  const w = inLang(decisionWords, lang);
  const { state, grantedLabel, call } = candidature;
  const grant = notified(decisions).find((one) => presentText(one).outcome === 'labelled');
  const end = lastLabelDay(candidature, civilDay(ctx.now()));
  if (!grant || !labelStates.includes(state)) return null;
  // With spaces, so that a narrow screen does not break it within a number.
  const dated = (day: string): string => `${formatDayOfYear(day, lang)} ${day.slice(0, 4)}`;
  const name = {
    label: labelRequestWords.granted[lang],
    value: (grantedLabel ?? call).name[lang],
    note: grantedLabel && call.name[lang],
  };
  const dates = [
    { label: w.grantedOn, value: dated(civilDay(grant.act.at)) },
    {
      label: writeDecisionWords.until[lang],
      value: end && (end.length === 10 ? dated(end) : formatShortDate(end, lang)),
      detail: !end && <Unknown text={instructionWords.unknown[lang]} />,
    },
  ];
  // A call's name is too long for a column.
  const rows = grantedLabel ? [[name, ...dates]] : [[name], dates];
  return (
    <>
      {rows.map((figures, rank) => (
        <FigureRow key={rank} label={name.label} figures={figures} />
      ))}
    </>
  );
}

/** The decisions taken, each with its act and the appeals against it, which the authority answers here. */
export function DecisionsTaken({ visit, candidature, decisions }: DecisionsTakenProps) {
  const w = inLang(decisionWords, visit.lang);
  const authority = mayWithAny(visit.viewer, officePermissions, 'decision.take');
  return (
    <>
      {notified(decisions).map((decision, rank) => (
        <section
          key={decision.id}
          id={rank === 0 ? 'taken' : undefined}
          aria-labelledby={`decision-${decision.number}`}
        >
          <h2 id={`decision-${decision.number}`}>{w.taken(decision.act.number)}</h2>
          <DecisionNotified visit={visit} candidature={candidature} decision={decision}>
            <ActLink visit={visit} slug={candidature.slug} decision={decision} />
          </DecisionNotified>
          <AppealList
            {...{ visit, act: decision.act, appeals: decision.appeals, state: candidature.state }}
            answerForm={(appeal) => authority && <appealAnswer.Form visit={visit} thing={appeal.id} />}
          />
        </section>
      ))}
    </>
  );
}

interface DecisionRulesProps {
  readonly lang: Lang;
  readonly file: DecisionFile;
  readonly record: DecisionRecord;
}

/** The rules of the label asked for, then those of the label that the draft grants, if it is another. */
function DecisionRules({ lang, file: { candidature, draft }, record }: DecisionRulesProps): VNode {
  const request = requestIn(candidature, record);
  const proposed = draft && presentText(draft).label?.key;
  return (
    <RulesCard lang={lang} request={request}>
      {proposed && proposed !== request.label?.key && (
        <RulesTable lang={lang} request={requestIn(candidature, record, proposed)} />
      )}
    </RulesCard>
  );
}

function draftLetter(
  visit: Visit,
  candidature: Candidature,
  draft: Decision | null,
): Promise<VNode | null> | null {
  const last = draft?.steps.at(-1);
  if (!draft || !last) return null;
  const signatory = { fr: chainStepName(last, 'fr'), en: chainStepName(last, 'en') };
  return letterPreview(visit, candidature, presentText(draft), signatory);
}

/** POST /decisions/:slug/reponse */
export const postDraftAnswer: Screen = async (visit) => {
  const response = await draftAnswer.postOn(showDecision)(visit);
  return response.status === 303 ? markSaved(visit, response, 'answered') : response;
};

/** After the last signature, what was decided. */
function signedNotice(visit: Visit, { draft, decisions }: DecisionFile): NoticeProps | null {
  const taken = decisions.at(-1);
  const outcome = taken?.act && presentText(taken).outcome;
  if (draft || !outcome || confirmationOf(visit) !== 'answered') return null;
  const name = (outcome === 'labelled' ? labelRequestWords.granted : decidedNames[outcome])[visit.lang];
  return { kind: 'success', text: `${name.charAt(0).toUpperCase()}${name.slice(1)}.` };
}

/** GET /decisions/:slug: what is proposed and why or, once it is signed, the label with its dates and its act. */
export async function showDecision(visit: Visit): Promise<Response> {
  const file = await fileOfVisit(visit);
  const { ctx, lang } = visit;
  const w = inLang(decisionWords, lang);
  const { candidature, decisions, draft } = file;
  const { slug, state } = candidature;
  const signatories = decisions.flatMap((one) => one.signatures).map((one) => one.personId);
  const names = await personName(ctx, signatories);
  const steps = chainFor(await writtenChains(ctx), candidature.call.slug);
  const deciding = draft !== null || (outcomesFrom(state).length > 0 && !isUndisputed(file));
  const limits = deciding
    ? await limitsOf(visit, [candidature], () => !draft || presentText(draft).outcome === 'labelled')
    : [];
  const [line] = await listDecisionFiles(ctx, slug);
  const record = await decisionRecord(ctx, candidature);
  const letter = await draftLetter(visit, candidature, draft);
  const asked = requestIn(candidature, record).chosen;
  const isLabel = labelStates.includes(state);
  const advice = <AdviceCard visit={visit} record={record} isLabel={isLabel} />;
  const awaited = line?.waits && 'step' in line.waits ? chainStepName(line.waits.step, lang) : null;
  const result = takesReviews(state) ? null : await juryResultOf(ctx, visit.viewer, slug);
  const scores = result && result.mean !== null && <ScoresCard visit={visit} scores={result} />;
  // Until a draft is written, the committee's opinion is the only proposal.
  const opensOnAdvice = state === 'advised' && !draft;
  return page(visit, {
    ...(await deskFrame(visit, candidature, 'decision', { awaited })),
    crumbs: [{ path: '/decisions', label: w.title }],
    actions: [
      line && ownStepLink(visit, line),
      draftAction(visit, file, steps),
      { path: `/candidatures/${slug}`, label: instructionWords.publicPage[lang] },
      suspensionEvent(visit, state) === 'suspended' && {
        path: `${decisionPath(visit)}/suspension`,
        label: w.suspend,
        destroys: true,
      },
    ],
    notice: signedNotice(visit, file),
    body: (
      <>
        {candidature.standing === 'historical' && <StandingNotice visit={visit} candidature={candidature} />}
        {!isLabel && scores}
        {opensOnAdvice && advice}
        {deciding && <DecisionDraft {...{ visit, file, steps, limits, letter, asked }} />}
        <LabelDates visit={visit} candidature={candidature} decisions={decisions} />
        {isLabel && scores}
        <DecisionsTaken visit={visit} candidature={candidature} decisions={decisions} />
        <LiftSuspension visit={visit} state={state} />
        {!opensOnAdvice && advice}
        <DecisionRules lang={lang} file={file} record={record} />
        <OpenPoints lang={lang} points={record.open} />
      </>
    ),
    side: (
      <>
        <DraftSigning {...{ visit, file, limits, names }} />
        <DecisionFacts visit={visit} file={file} record={record}>
          {line?.waits && <Awaited lang={lang} waits={line.waits} />}
        </DecisionFacts>
      </>
    ),
  });
}
