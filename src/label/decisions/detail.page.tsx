import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { confirmationOf, markSaved } from '#kit/http/just-saved.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import type { NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { personName } from '#people/public.ts';
import { findLabelRequest } from '../candidatures/label-request.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { StandingBadge, StandingNotice, StateBadge } from '../candidatures/status.component.tsx';
import { OutsideAdviceText } from '../committee/advice.component.tsx';
import { adviceWords, outcomeNames } from '../committee/advice.messages.ts';
import { labelRequestWords } from '../core/label-request.messages.ts';
import { officePermissions } from '../core/office.permissions.ts';
import { LabelAndRules, RulesTable } from '../dossier/governance/label-request.component.tsx';
import { DeskRooms } from '../examination/desk.component.tsx';
import type { AdviceContent } from '../model/advice.rules.ts';
import type { CandidatureState } from '../model/candidature-states.rules.ts';
import { programmeEvents } from '../model/candidature-steps.rules.ts';
import { labelStates } from '../model/label-on.rules.ts';
import { labelRequestOf } from '../model/label-request.rules.ts';
import { type DossierScore, dossierScore } from '../scoring/results.queries.ts';
import type { Notice } from './audit.queries.ts';
import { ActLink, AppealList, DecisionNotified, notified } from './decision.component.tsx';
import { outcomesFrom } from './decision.rules.ts';
import { chainStepName, DecisionDraft } from './draft.page.tsx';
import { appealAnswer, decisionPath, draftAnswer, fileOfVisit, suspension } from './forms.page.ts';
import { limitsOf } from './label-limit.page.tsx';
import { letterPreview } from './letter.page.tsx';
import { decisionWords } from './messages.ts';
import { DecisionNextStep } from './next-step.page.tsx';
import { chainFor, type Decision, type DecisionFile, presentText, writtenChains } from './queries.ts';
import { type DecisionRecord, decisionRecord, listDecisionFiles } from './record.queries.ts';
import { ScoreFact } from './scores.component.tsx';
import { outcomeNames as decidedNames } from './team.messages.ts';

/** The committee's final advice, for those who decide on it: what it advises, its synthesis, its reasons criterion by criterion. */
export function DecisionAdvice({ visit, advice }: { readonly visit: Visit; readonly advice: AdviceContent }) {
  const { lang } = visit;
  const w = inLang(decisionWords, lang);
  return (
    <>
      <p>
        <strong>{outcomeNames[advice.outcome][lang]}</strong>
      </p>
      <TypedText text={advice.synthesis} />
      <details>
        <summary>{w.adviceReasons}</summary>
        <dl class="facts">
          {advice.points.map((point) => (
            <div key={point.criterion}>
              <dt>
                {point.criterion}, {point.name[lang]}
              </dt>
              <dd>
                <TypedText text={point.reason} />
                {point.score !== null && (
                  <p class="muted">{inLang(adviceWords, lang).scoreOf(point.score)}</p>
                )}
              </dd>
            </div>
          ))}
        </dl>
      </details>
      <p>
        <a href={visit.href(`/jury/${advice.session.slug}/avis/${advice.candidature.slug}`)}>
          {w.adviceWhole}
        </a>
      </p>
    </>
  );
}

type DecisionFactsProps = {
  readonly visit: Visit;
  readonly slug: string;
  readonly record: DecisionRecord;
  readonly score: DossierScore | null;
  /** The last report of the open audit. */
  readonly report: Notice | null;
  /** The label was granted, so the advice is not on what is decided now. */
  readonly isLabel: boolean;
};

/** Links to an audit's report and to the team's reply. */
function ReportFacts({ visit, slug, report }: { visit: Visit; slug: string; report: Notice }): VNode {
  const { lang } = visit;
  const w = inLang(decisionWords, lang);
  const href = `${visit.href(`/instruction/${slug}/audit`)}#rapport`;
  return (
    <>
      <Fact term={w.report}>
        <a href={href}>{w.reportLink(report.version, formatDay(report.at, lang))}</a>
      </Fact>
      <Fact term={w.reportReply}>
        {report.reply ? (
          <a href={href}>{w.reportReplyLink(formatDay(report.reply.at, lang))}</a>
        ) : (
          w.reportReplyNone
        )}
      </Fact>
    </>
  );
}

/** What the decision rests on: the filed version, the advice, what is still open. */
export function DecisionFacts({ visit, slug, record, score, report, isLabel }: DecisionFactsProps) {
  const { lang } = visit;
  const w = inLang(decisionWords, lang);
  const { deposit, advice, written, open } = record;
  return (
    <section aria-labelledby="file">
      <h2 id="file">{w.file}</h2>
      <dl class="facts">
        <Fact term={w.deposit}>
          {deposit ? (
            <a href={visit.href(`/candidatures/${slug}/depots/${deposit.number}`)}>
              {w.depositLink(deposit.number, formatDay(deposit.at, lang))}
            </a>
          ) : (
            <span class="unknown">{w.depositNone}</span>
          )}
        </Fact>
        {report && <ReportFacts visit={visit} slug={slug} report={report} />}
        {score && <ScoreFact visit={visit} score={score} />}
        <Fact term={isLabel ? w.firstAdvice : w.advice}>
          {advice ? (
            <>
              {!written && `${advice.basis[lang]} `}
              <span class="muted">
                {advice.at ? formatDay(advice.at, lang) : formatPartialDate(advice.knownDate, lang)}
              </span>
            </>
          ) : (
            <span class="unknown">{w.adviceNone}</span>
          )}
          {record.outside && <OutsideAdviceText lang={lang} advice={record.outside} />}
          {written && <DecisionAdvice visit={visit} advice={written} />}
        </Fact>
        <Fact term={w.openPoints}>
          {open.length === 0 ? (
            w.openPointsNone
          ) : (
            <details>
              <summary>{w.openPointsCount(open.length)}</summary>
              <ul>
                {open.map((one) => (
                  <li key={one.key}>
                    {one.blank === null
                      ? w.waivedPoint(one.name[lang])
                      : w.blankPoint(one.name[lang], one.blank)}
                  </li>
                ))}
              </ul>
            </details>
          )}
        </Fact>
      </dl>
    </section>
  );
}

type DecisionsTakenProps = {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly decisions: readonly Decision[];
};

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
          <DecisionNotified visit={visit} candidature={candidature} decision={decision} />
          <ActLink visit={visit} slug={candidature.slug} decision={decision} />
          <AppealList
            {...{ visit, act: decision.act, appeals: decision.appeals, state: candidature.state }}
            answerForm={(appeal) => authority && <appealAnswer.Form visit={visit} thing={appeal.id} />}
          />
        </section>
      ))}
    </>
  );
}

/** Suspending a label, or lifting its suspension (T24): the button of what the table allows this reader, or nothing. */
export function LabelSuspension({ visit, state }: { visit: Visit; state: CandidatureState }) {
  const w = inLang(decisionWords, visit.lang);
  const events = programmeEvents(visit.viewer, state);
  const event = (['suspended', 'suspension_lifted'] as const).find((one) => events.includes(one));
  if (event === undefined) return null;
  return (
    <section aria-labelledby="suspension">
      <h2 id="suspension">{event === 'suspended' ? w.suspend : w.lift}</h2>
      <suspension.Form visit={visit} thing={event} />
    </section>
  );
}

interface DecisionRulesProps {
  readonly lang: Lang;
  readonly file: DecisionFile;
  readonly record: DecisionRecord;
}

/** The rules of the label asked for, then those of the label that the draft grants, if it is another. */
function DecisionRules({ lang, file: { candidature, draft }, record }: DecisionRulesProps): VNode {
  const { label, governance } = record.deposit?.content ?? {};
  const call = candidature.call.content;
  const asked = label?.key ?? candidature.variant;
  const proposed = draft && presentText(draft).label?.key;
  return (
    <>
      <LabelAndRules lang={lang} request={labelRequestOf(call, asked, governance)} />
      {proposed && proposed !== asked && (
        <RulesTable lang={lang} request={labelRequestOf(call, proposed, governance)} />
      )}
    </>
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

/** GET /decisions/:slug: on one page, what a decision rests on, its draft with the approvals, the decisions taken and the appeals. */
export async function showDecision(visit: Visit): Promise<Response> {
  const file = await fileOfVisit(visit);
  const { ctx, lang } = visit;
  const w = inLang(decisionWords, lang);
  const { candidature, decisions, draft } = file;
  const { slug, title, state } = candidature;
  const path = decisionPath(visit);
  const signatories = decisions.flatMap((one) => one.signatures).map((one) => one.personId);
  const names = await personName(ctx, signatories);
  const steps = chainFor(await writtenChains(ctx), candidature.call.slug);
  const limits = await limitsOf(
    visit,
    [candidature],
    () => !draft || presentText(draft).outcome === 'labelled',
  );
  const [line] = await listDecisionFiles(ctx, slug);
  const record = await decisionRecord(ctx, candidature);
  const deciding = draft !== null || outcomesFrom(state).length > 0;
  return page(visit, {
    title: title[lang],
    crumbs: [{ path: '/decisions', label: w.title }],
    heading: {
      kicker: <a href={visit.href(`/candidatures/${slug}`)}>{w.candidature}</a>,
      details: (
        <p class="row">
          <StateBadge visit={visit} candidature={candidature} />{' '}
          <StandingBadge visit={visit} candidature={candidature} />
        </p>
      ),
    },
    notice: signedNotice(visit, file),
    body: (
      <>
        <DeskRooms visit={visit} file={candidature} />
        <StandingNotice visit={visit} candidature={candidature} />
        {line && <DecisionNextStep visit={visit} line={line} />}
        <DecisionFacts
          visit={visit}
          slug={slug}
          record={record}
          score={await dossierScore(ctx, candidature.id)}
          report={file.reports.at(-1) ?? null}
          isLabel={labelStates.includes(state)}
        />
        <DecisionRules lang={lang} file={file} record={record} />
        {deciding && (
          <DecisionDraft
            visit={visit}
            path={path}
            file={file}
            steps={steps}
            names={names}
            limits={limits}
            asked={(await findLabelRequest(visit.ctx, candidature.id)).chosen}
            letter={await draftLetter(visit, candidature, draft)}
          />
        )}
        <DecisionsTaken visit={visit} candidature={candidature} decisions={decisions} />
        <LabelSuspension visit={visit} state={state} />
      </>
    ),
  });
}
