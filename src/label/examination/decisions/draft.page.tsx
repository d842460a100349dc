import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { mayWithAny, roleNames } from '#kit/context/viewer.ts';
import { civilDay, formatDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { sentenceOf } from '#kit/forms/fields.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { FigureRow } from '#kit/ui/record/figure-row.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { type ChainStep, mandateFor, stepWaited } from '../../model/approval-chain.rules.ts';
import { periodEnd } from '../../model/label-deadlines.rules.ts';
import type { NamedLabel } from '../../model/label-request.rules.ts';
import { replyPeriod, usualReplyDays } from '../../model/reply-period.rules.ts';
import { DecisionSaid, OtherLabelWarning } from './decision.component.tsx';
import { type DecisionText, isAdverse, outcomesFrom, periodOf } from './decision.rules.ts';
import { type DraftStanding, isLast, isProposed, signFaults } from './decision-signing.rules.ts';
import { decisionPath, draftAnswer, intention, withdrawalDrop } from './forms.page.ts';
import { isExceeded, LabelLimits, type ShownLimit } from './label-limit.page.tsx';
import { decisionRefusals, decisionWords, withdrawalWords } from './messages.ts';
import { decisionName } from './names.messages.ts';
import { nextTermWords } from './next-term.messages.ts';
import { nextTerm } from './next-term.rules.ts';
import {
  type Decision,
  type DecisionFile,
  presentText,
  type ReplyNotice,
  type Signature,
  signaturesBy,
  standingOf,
} from './queries.ts';
import { noticeWords } from './team.messages.ts';

/** Who answers at a step: « Directrice de la Mission, Mission French Tech ». */
export function chainStepName({ role, capacity, organisation }: ChainStep, lang: Lang): string {
  const name = capacity ?? roleNames[role][lang];
  const first = name.charAt(0).toUpperCase() + name.slice(1);
  return organisation === null ? first : `${first}, ${organisation.name}`;
}

interface DecisionApprovalsProps {
  readonly visit: Visit;
  readonly decision: Decision;
  /** By person id; null once erased. */
  readonly names: ReadonlyMap<string, string | null>;
}

/** The chain of a decision: who answered its present text, who is waited for; and what was answered to earlier ones. */
export function DecisionApprovals({ visit, decision, names }: DecisionApprovalsProps) {
  const { lang } = visit;
  const w = inLang(decisionWords, lang);
  const { version } = presentText(decision);
  const present = decision.signatures.filter((one) => one.version === version);
  const earlier = decision.signatures.filter((one) => one.version !== version);
  return (
    <Card id="approvals" title={w.approvals}>
      <ol class="timeline">
        {decision.steps.map((step, rank) => {
          const signed = present.find((one) => one.rank === rank + 1);
          const waiting = decision.state === 'in_approval' || present.length === 0;
          const now = waiting && rank === present.length;
          return (
            <li
              key={String(rank)}
              class="moment"
              data-certainty={signed ? 'exact' : 'unknown'}
              data-state={now ? 'current' : undefined}
            >
              <p class="moment-date">
                {signed ? formatInstant(signed.at, lang) : now ? w.awaited : w.toCome}
              </p>
              <p>
                <strong>{chainStepName(step, lang)}</strong>
              </p>
              {signed && <Answer visit={visit} signed={signed} name={names.get(signed.personId) ?? null} />}
            </li>
          );
        })}
      </ol>
      {earlier.length > 0 && (
        <details>
          <summary>{w.earlier}</summary>
          <ul>
            {earlier.map((one) => (
              <li key={`${one.version} ${one.rank}`}>
                {w.versionSaid(one.version)}, {formatInstant(one.at, lang)}
                <Answer visit={visit} signed={one} name={names.get(one.personId) ?? null} />
              </li>
            ))}
          </ul>
        </details>
      )}
    </Card>
  );
}

type AnswerProps = { readonly visit: Visit; readonly signed: Signature; readonly name: string | null };

function Answer({ visit, signed, name }: AnswerProps) {
  const w = inLang(decisionWords, visit.lang);
  return (
    <p>
      {w[signed.answer]}
      {name !== null && `, ${name}`}
      {signed.comment !== '' && <span class="moment-note"> {signed.comment}</span>}
    </p>
  );
}

interface DecisionReplyProps {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly draft: Decision;
}

/** The right of reply on an intended unfavourable decision: told or not, until when, what was answered. */
export function DecisionReply({ visit, candidature, draft }: DecisionReplyProps) {
  const { lang } = visit;
  const w = inLang(decisionWords, lang);
  const { outcome, version } = presentText(draft);
  const mayTell =
    isProposed(draft) &&
    outcome !== null &&
    isAdverse(outcome) &&
    !draft.notices.some((one) => one.version === version) &&
    mayWithAny(visit.viewer, officePermissions, 'decision.take');
  if (!mayTell && draft.notices.length === 0) return null;
  const days = candidature.call.content.parameters.replyDays ?? null;
  return (
    <section class="stack" aria-labelledby="reply">
      <h3 id="reply">{w.reply}</h3>
      {draft.notices.map((notice) => (
        <Told key={notice.id} visit={visit} notice={notice} />
      ))}
      {mayTell && (
        <intention.Form
          visit={visit}
          thing={version}
          intro={`${w.tellHint(days ?? usualReplyDays)} ${days === null ? w.daysInferred : ''}`}
        />
      )}
    </section>
  );
}

function Told({ visit, notice }: { readonly visit: Visit; readonly notice: ReplyNotice }) {
  const { lang } = visit;
  const w = inLang(decisionWords, lang);
  const { reply, lastDay } = notice;
  const period = replyPeriod({ lastDay, repliedAt: reply?.at ?? null }, visit.ctx.now());
  return (
    <Notice kind="info" text={w.toldOn(formatDay(notice.at, lang), formatPartialDate(lastDay, lang))}>
      {reply ? (
        <>
          <p>
            <strong>{w.replied(formatInstant(reply.at, lang))}</strong>
          </p>
          <TypedText text={reply.text} />
        </>
      ) : (
        <p>{period.kind === 'over' ? w.repliedNever : w.repliedNot}</p>
      )}
    </Notice>
  );
}

interface DecisionSignFormProps {
  readonly visit: Visit;
  readonly standing: DraftStanding;
  readonly version: number;
  /** The earlier signatures of this text by the reader. */
  readonly own: readonly { readonly mandateId: string }[];
  readonly exceedsLimit: boolean;
}

/**
 * The answer of whoever is waited for. What keeps them from approving is said beside the button by the same rule that refuses
 * the act (JRY-01). Nothing for anybody else, nor for the writer, who approves by handing the draft on.
 */
export function DecisionSignForm({ visit, standing, version, own, exceedsLimit }: DecisionSignFormProps) {
  const { lang, viewer, ctx } = visit;
  const w = inLang(decisionWords, lang);
  const sentences = inLang(decisionRefusals, lang);
  const step = stepWaited(standing.steps, standing.signed);
  const mandate = mandateFor(step, viewer);
  if (!isProposed(standing) || step === null || mandate === null) return null;
  if (own.some((one) => one.mandateId === mandate.id))
    return <Notice kind="info" text={sentences.SIGNED_ALREADY} />;
  const approval = { answer: 'approved', comment: '' } as const;
  const blocked: string[] =
    own.length > 0 ? ['SIGNED_ALREADY'] : signFaults(standing, mandate, approval, ctx.now());
  const last = isLast(standing);
  if (last && exceedsLimit) blocked.push('LABEL_LIMIT');
  const choosesLabel = standing.text.outcome === 'labelled' && Boolean(standing.text.label);
  const label = last ? w.decide : w.approve;
  const buttons: Button[] = blocked.length === 0 ? [{ label, name: 'answer', value: 'approved' }] : [];
  if (step.answers.includes('requires_modification'))
    buttons.push({ label: w.sendBack, name: 'answer', value: 'requires_modification', kind: 'secondary' });
  return (
    <section class="stack" aria-labelledby="sign">
      <h2 id="sign" tabindex={-1}>
        {w.sign}
      </h2>
      {choosesLabel && step.answers.includes('requires_modification') && (
        <p>{labelRequestWords.howToChange[lang]}</p>
      )}
      <draftAnswer.Form
        visit={visit}
        thing={version}
        button={buttons}
        intro={last && blocked.length === 0 && w.decideHint}
      />
      {blocked.length > 0 && (
        <div class="blocked">
          <button type="button" class="button" aria-disabled="true" aria-describedby="why-blocked">
            {label}
          </button>
          <div id="why-blocked">
            {blocked.map((code) => (
              <p key={code} class="blocked-reason">
                {sentenceOf({ field: null, code }, sentences)}
              </p>
            ))}
          </div>
        </div>
      )}
    </section>
  );
}

type DraftTermProps = {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly text: DecisionText;
};

/** What is proposed, in large type, and in answer to which call. */
function Proposal({ visit: { lang }, candidature, text }: DraftTermProps): VNode {
  const w = inLang(decisionWords, lang);
  const value = text.outcome === null ? w.outcomeNone : decisionName(text.outcome, text.label, lang);
  const figure = { label: w.outcome, value, note: candidature.call.name[lang] };
  return <FigureRow label={w.draft} figures={[figure]} />;
}

/** The end date that signing today would give, beside the present one. */
function DraftTerm({ visit: { ctx, lang }, candidature, text }: DraftTermProps): VNode | null {
  const period = text.outcome && periodOf(text.outcome);
  if (!period) return null;
  const w = inLang(nextTermWords, lang);
  const { current, fromToday } = nextTerm(candidature.label, civilDay(ctx.now()), (day) =>
    periodEnd(candidature.call.content.parameters, period, day),
  );
  const end = text.until ?? fromToday;
  return (
    <p>
      {current !== null && `${w.current(formatPartialDate(current, lang))} `}
      {end === null ? noticeWords.untilUnknown[lang] : w.ifSigned(formatPartialDate(end, lang))}
    </p>
  );
}

export interface DraftProps {
  readonly visit: Visit;
  readonly file: DecisionFile;
  /** The chain that a draft would follow, where there is none. */
  readonly steps: readonly ChainStep[];
  readonly limits: readonly ShownLimit[];
  /** The preview of the draft's letter. */
  readonly letter: VNode | null;
  readonly asked: NamedLabel | null;
}

/** A label is held, and nobody has drafted its withdrawal. */
export function isUndisputed({ draft, candidature }: DecisionFile): boolean {
  return !draft && outcomesFrom(candidature.state).includes('revoked');
}

/** The link to the draft's form, for its writer. On a label that is held, it starts a withdrawal. */
export function draftAction(visit: Visit, file: DecisionFile, steps: readonly ChainStep[]): PageAction {
  const { lang, viewer } = visit;
  const { draft, candidature } = file;
  const isPossible = draft ? draft.state !== 'in_approval' : outcomesFrom(candidature.state).length > 0;
  if (!isPossible || !mandateFor((draft?.steps ?? steps)[0], viewer)) return null;
  const path = `${decisionPath(visit)}/projet`;
  return isUndisputed(file)
    ? { path, label: withdrawalWords.title[lang], destroys: true }
    : { path, label: decisionWords[draft ? 'rewrite' : 'write'][lang], main: true };
}

/** The draft decision: what it proposes and why, and what the candidate was told. */
export function DecisionDraft({ visit, file, steps, limits, letter, asked }: DraftProps): VNode {
  const { lang, viewer } = visit;
  const w = inLang(decisionWords, lang);
  const { draft, candidature } = file;
  const first = (draft?.steps ?? steps)[0];
  const text = draft && presentText(draft);
  return (
    <Card id="draft" title={w.draft}>
      {text && <Proposal visit={visit} candidature={candidature} text={text} />}
      {text && <OtherLabelWarning lang={lang} text={text} asked={asked} />}
      {text && <DraftTerm visit={visit} candidature={candidature} text={text} />}
      <LabelLimits visit={visit} limits={limits} />
      {candidature.renews !== null && (
        <Notice kind="info">
          <p>
            <a href={visit.href(`/instruction/${candidature.renews}/label`)}>
              {decisionWords.noSecondLabel[lang]}
            </a>
          </p>
        </Notice>
      )}
      {text && <DecisionSaid visit={visit} call={candidature.call.content} text={text} />}
      {letter}
      {mandateFor(first, viewer) && steps.slice(1).some((step) => mandateFor(step, viewer)) && (
        <Notice kind="info">
          <p>
            {w.onePersonPerStep} <a href={visit.href('/decisions/circuit')}>{w.chainLink}</a>
          </p>
        </Notice>
      )}
      {draft && <DecisionReply visit={visit} candidature={candidature} draft={draft} />}
      <p class="field-hint">{text ? w.draftSecret : w.draftNone}</p>
    </Card>
  );
}

type SigningProps = Pick<DraftProps, 'visit' | 'file' | 'limits'> & Pick<DecisionApprovalsProps, 'names'>;

/** For the side column: the form of whoever is awaited, then the approvals. */
export function DraftSigning({ visit, file, limits, names }: SigningProps): VNode | null {
  const { draft, candidature, reports } = file;
  if (!draft) return null;
  const { version, outcome } = presentText(draft);
  return (
    <>
      <DecisionSignForm
        visit={visit}
        version={version}
        exceedsLimit={limits.some(isExceeded)}
        own={signaturesBy(draft, visit.viewer.personId)}
        standing={standingOf(draft, candidature, reports)}
      />
      {outcome === 'revoked' && mayWithAny(visit.viewer, officePermissions, 'decision.take') && (
        <withdrawalDrop.Form visit={visit} thing={null} />
      )}
      <DecisionApprovals visit={visit} decision={draft} names={names} />
    </>
  );
}
