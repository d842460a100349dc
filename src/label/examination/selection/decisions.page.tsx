// Decisions for a selection. Each goes through its own approval chain and right of reply, as from its own page.

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { readValues } from '#kit/fields/submitted.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { Button } from '#kit/forms/form-spec.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { findLabelRequest, labelRequests } from '../../candidature/candidatures/label-request.queries.ts';
import { afterSignature, toTeams } from '../../candidature/candidatures/mailed.component.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { forStep } from '../../candidature/candidatures/route-guards.page.ts';
import { AskedLabel, FoldedRules } from '../../candidature/dossier/governance/label-request.component.tsx';
import type { AdviceOutcome } from '../../model/advice.rules.ts';
import {
  answersFor,
  type ChainAnswer,
  type ChainStep,
  mandateFor,
  stepWaited,
} from '../../model/approval-chain.rules.ts';
import type { LabelRequest, NamedLabel } from '../../model/label-request.rules.ts';
import { outcomeNames as adviceNames } from '../committee/advice.messages.ts';
import { OtherLabelWarning } from '../decisions/decision.component.tsx';
import {
  type DecisionText,
  isAdverse,
  outcomesFor,
  overallKey,
  ownOutcome,
  readDecisionForm,
  textFaults,
} from '../decisions/decision.rules.ts';
import { isLast, isProposed, signFaults } from '../decisions/decision-signing.rules.ts';
import { keepAct } from '../decisions/document.page.ts';
import { writeDecision } from '../decisions/draft.actions.ts';
import { decisionQuestions } from '../decisions/edit.page.tsx';
import { tellIntention } from '../decisions/intention.actions.ts';
import { LabelLimits, limitsOf } from '../decisions/label-limit.page.tsx';
import { decisionLetterWords } from '../decisions/letter.messages.ts';
import { letterQuestions, readLetter } from '../decisions/letter.page.tsx';
import { decisionPlace, signerNotice } from '../decisions/mail-link.page.ts';
import { decisionWords, writeDecisionWords } from '../decisions/messages.ts';
import { decisionName, reasonWords } from '../decisions/names.messages.ts';
import type { SignerNotice } from '../decisions/next-signer.actions.ts';
import {
  chainFor,
  type Decision,
  type DecisionFile,
  findDecisionFile,
  presentText,
  signaturesBy,
  standingOf,
  stepsToWrite,
  writtenChains,
} from '../decisions/queries.ts';
import { decisionRecord, startingText } from '../decisions/record.queries.ts';
import { signDecision } from '../decisions/signing.actions.ts';
import { noticeWords } from '../decisions/team.messages.ts';
import { selectionWords } from './messages.ts';
import { type OwnDecision, ownFault, ownFields, ownText, proposedAnswers } from './own-decision.page.ts';
import type { Done, Ready, Step } from './step.page.ts';

async function filesOf({ ctx }: Visit, selected: readonly Candidature[]): Promise<DecisionFile[]> {
  const files: (DecisionFile | null)[] = [];
  for (const { slug } of selected) files.push(await findDecisionFile(ctx, slug));
  return files.filter((one) => one !== null);
}

/** One transaction has one mandate: that of the first row that waits for the reader. Rows that wait for another are left out. */
function underOneMandate<Row extends { readonly step: ChainStep | null | undefined }>(
  asked: Visit,
  all: readonly Row[],
): { readonly visit: Visit; readonly rows: Row[] } {
  const visit = forStep(asked, all.find(({ step }) => mandateFor(step, asked.viewer))?.step);
  return { visit, rows: all.filter(({ step }) => step && answersFor(step, visit.viewer.acting)) };
}

function answer(
  visit: Visit,
  candidature: Candidature,
  version: number,
  given: { answer: ChainAnswer; comment: string; next: SignerNotice },
): Done {
  const input = { ...given, slug: candidature.slug, version, place: decisionPlace(visit, candidature) };
  return signDecision(visit.ctx, visit.viewer, input, keepAct(visit));
}

function tell(visit: Visit, candidature: Candidature, version: number): Done {
  return tellIntention(visit.ctx, visit.viewer, {
    slug: candidature.slug,
    version,
    place: decisionPlace(visit, candidature),
  });
}

const approval = { answer: 'approved', comment: '' } as const;

/** Gives every row the same notice, so that the next step is mailed once for the selection. */
function sharedNotice(visit: Visit, count: number): (candidature: Candidature) => SignerNotice {
  let notice: SignerNotice | undefined;
  return (candidature) => {
    notice ??= signerNotice(visit, candidature, count);
    return notice;
  };
}

interface ApplicationProps {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly request: LabelRequest | undefined;
}

function Application({ visit, candidature, request }: ApplicationProps): VNode {
  const { lang } = visit;
  return (
    <>
      <a href={visit.href(`/decisions/${candidature.slug}`)}>{candidature.title[lang]}</a>
      {request && <AskedLabel lang={lang} request={request} />}
      {request && <FoldedRules lang={lang} rules={request.rules} />}
    </>
  );
}

interface ToWrite extends DecisionFile, OwnDecision {
  readonly opinion: AdviceOutcome | undefined;
  readonly isAlone: boolean;
  readonly seen: number;
}

/** This application's decision: its own, or the one that the whole selection gets. */
async function readText(
  { ctx, lang }: Visit,
  row: ToWrite,
  { form }: Sent,
): Promise<Result<DecisionText, FormRefusal<string>>> {
  const own = await readValues(ownFields(row, lang), { form, lang, today: civilDay(ctx.now()) });
  if (!own.ok) return own;
  const isOwn = form.text('outcome') === ownOutcome;
  const common = readDecisionForm(form, row.candidature.call.content.criteria);
  const faults = common.faults.filter((one) => !isOwn || one.field === 'until');
  if (faults.length > 0) return refuse(...faults);
  const text = isOwn ? ownText(row, own.value, form.text('until'), lang) : common.text;
  const lacks = textFaults(text, outcomesFor(row.candidature));
  if (lacks.length > 0) return refuse(...lacks.map((code) => (isOwn ? ownFault(row, code) : code)));
  return ok({ ...text, label: own.value.label });
}

async function write(visit: Visit, row: ToWrite, sent: Sent, next: SignerNotice): Done {
  const { candidature, isAlone, seen } = row;
  const read = await readText(visit, row, sent);
  if (!read.ok) return read;
  const text = read.value;
  const letter = await readLetter(visit, sent.form, text.outcome);
  if (!letter.ok) return letter;
  const input = { slug: candidature.slug, text: { ...text, letter: letter.value ?? text.letter }, seen };
  const saved = await writeDecision(visit.ctx, visit.viewer, input);
  if (!saved.ok) return saved;
  const mustTell = isAlone && text.outcome !== null && isAdverse(text.outcome);
  const { version } = saved.value;
  return mustTell
    ? tell(visit, candidature, version)
    : answer(visit, candidature, version, { ...approval, next });
}

const criteriaOf = ({ candidature }: DecisionFile): string =>
  candidature.call.content.criteria.map(({ key, name }) => `${key} ${name.fr}`).join();

function ToWriteTable({ visit, rows }: { visit: Visit; rows: readonly ToWrite[] }): VNode {
  const { lang } = visit;
  const [w, names] = [inLang(selectionWords, lang), inLang(decisionWords, lang)];
  return (
    <DataTable
      caption={names.toDecide}
      hideCaption
      rows={rows}
      columns={[
        {
          head: names.candidature,
          cell: (row) => <Application visit={visit} candidature={row.candidature} request={row.request} />,
        },
        {
          head: names.advice,
          cell: ({ opinion }) => (opinion ? adviceNames[opinion][lang] : names.adviceNone),
        },
        rows.some((one) => one.draft) && {
          head: names.draft,
          text: true,
          cell: (row) => row.draft && w.replacesDraft,
        },
      ]}
    />
  );
}

/** Each application's own decision is proposed. The fields of a common decision show once its outcome is chosen. */
async function decisionForm(
  visit: Visit,
  rows: readonly ToWrite[],
): Promise<Pick<Step['page'], 'questions' | 'values' | 'saved'>> {
  const { lang } = visit;
  const w = inLang(selectionWords, lang);
  const shown = rows.find((one) => one.candidature.renews === null) ?? rows[0];
  if (!shown) return { questions: [] };
  const { outcome, until, grounds } = decisionQuestions(lang, shown.candidature);
  const choices = [{ value: ownOutcome, label: w.ownOutcome }, ...outcome.choices];
  const when = { name: 'outcome', is: outcomesFor(shown.candidature) };
  const each = ask.each(rows, (row) => ownFields(row, lang)).parts;
  return {
    questions: [
      { ...outcome, kind: 'radio', hint: w.outcomeHint, choices },
      until,
      ...each.questions('', lang),
      ...grounds.map((one) => ({ ...one, when })),
      ...(await letterQuestions(visit)),
    ],
    values: { outcome: ownOutcome },
    saved: each.texts('', rows.map(proposedAnswers), lang),
  };
}

export async function decisionStep(asked: Visit, selected: readonly Candidature[]): Promise<Step> {
  const { ctx, lang } = asked;
  const w = inLang(selectionWords, lang);
  const chains = await writtenChains(ctx);
  const files = await filesOf(
    asked,
    selected.filter((one) => one.state === 'advised'),
  );
  // A draft whose grounds the applicant was given is rewritten on its own page.
  const open = files.filter(
    ({ draft }) => !draft || (draft.state === 'writing' && draft.notices.length === 0),
  );
  const { visit, rows: own } = underOneMandate(
    asked,
    open.map((file) => {
      const steps = stepsToWrite(
        file.draft?.steps,
        chainFor(chains, file.candidature.call.slug),
        asked.viewer,
      );
      const seen = file.draft ? presentText(file.draft).version : 0;
      return { ...file, step: steps[0], isAlone: steps.length === 1, seen };
    }),
  );
  const [first] = own;
  const rows: ToWrite[] = [];
  for (const file of own.filter((one) => first && criteriaOf(one) === criteriaOf(first))) {
    const record = await decisionRecord(ctx, file.candidature);
    const request = await findLabelRequest(ctx, file.candidature.id);
    const opinion = (record.written ?? record.outside)?.outcome;
    rows.push({ ...file, request, opinion, start: startingText(file, record) });
  }
  const isAlone = rows.some((one) => one.isAlone);
  const limits = await limitsOf(
    visit,
    rows.map((row) => row.candidature),
  );
  const notice = sharedNotice(visit, rows.length);
  const intro = (
    <>
      <LabelLimits visit={visit} limits={limits} />
      {rows.length < own.length && <Notice kind="info" text={w.otherCriteria} />}
      <ToWriteTable visit={visit} rows={rows} />
      {isAlone && <Notice kind="warning" text={w.decidesAlone} />}
    </>
  );
  return {
    visit,
    ready: new Map(
      rows.map((row): [string, Ready] => [
        row.candidature.slug,
        {
          version: `${row.seen} ${row.isAlone}`,
          take: (joined, sent) => write(joined, row, sent, notice(row.candidature)),
        },
      ]),
    ),
    page: {
      lead: w.decisionLead,
      mails: async () => ({ ...afterSignature(await toTeams(asked.ctx, selected)), atMost: true }),
      intro,
      ...(await decisionForm(visit, rows)),
      button: writeDecisionWords[isAlone ? 'handOnAlone' : 'handOn'][lang],
    },
  };
}

interface ToSign {
  readonly candidature: Candidature;
  readonly draft: Decision;
  readonly step: ChainStep | null;
  /** What confirming does. */
  readonly effect: 'approve' | 'sign' | 'tell';
}

/** The draft, if the reader can approve it, sign it or notify its applicant now. */
function toSign({ ctx, viewer }: Visit, { candidature, draft, reports }: DecisionFile): ToSign[] {
  if (!draft || !isProposed(draft) || signaturesBy(draft, viewer.personId).length > 0) return [];
  const standing = standingOf(draft, candidature, reports);
  const step = stepWaited(standing.steps, standing.signed);
  const faults = signFaults(standing, mandateFor(step, viewer), approval, ctx.now());
  if (faults.length === 0)
    return [{ candidature, draft, step, effect: isLast(standing) ? 'sign' : 'approve' }];
  const mustTell = faults.every((one) => one === 'NOT_TOLD' || one === 'GROUND_NOT_TOLD');
  return mustTell ? [{ candidature, draft, step, effect: 'tell' }] : [];
}

interface DraftTextProps {
  readonly visit: Visit;
  readonly draft: Decision;
  readonly asked: NamedLabel | null | undefined;
}

function DraftText({ visit: { lang }, draft, asked }: DraftTextProps): VNode {
  const [w, sides] = [inLang(decisionWords, lang), inLang(writeDecisionWords, lang)];
  const { outcome, until, reasons, recommendations, considerations, letter, label } = presentText(draft);
  const notice = draft.notices.at(-1);
  const about = (key: string): string => (key === overallKey ? reasonWords.overall[lang] : key);
  const texts = [
    until && noticeWords.until[lang](formatPartialDate(until, lang)),
    ...reasons.map(
      (one) =>
        `${about(one.criterion)} (${one.weighs === 'for' ? sides.sideFor : sides.sideAgainst}) ${one.text}`,
    ),
    ...recommendations.map((one) => `- ${one}`),
    considerations,
  ];
  return (
    <>
      <strong>{outcome && decisionName(outcome, label, lang)}</strong>
      <OtherLabelWarning lang={lang} text={presentText(draft)} asked={asked} />
      <TypedText text={texts.filter(Boolean).join('\n')} />
      {letter && (
        <details>
          <summary>{decisionLetterWords.preview[lang](letter.title)}</summary>
          <TypedText text={letter.body} />
        </details>
      )}
      {notice && (
        <>
          <strong>{w.reply}</strong>
          <TypedText text={notice.reply?.text ?? w.repliedNever} />
        </>
      )}
    </>
  );
}

export async function signatureStep(asked: Visit, selected: readonly Candidature[]): Promise<Step> {
  const { lang } = asked;
  const [w, names] = [inLang(selectionWords, lang), inLang(decisionWords, lang)];
  const files = await filesOf(asked, selected);
  const { visit, rows } = underOneMandate(
    asked,
    files.flatMap((file) => toSign(asked, file)),
  );
  const grants = rows.filter(({ draft }) => presentText(draft).outcome === 'labelled');
  const limits = await limitsOf(
    visit,
    rows.map((row) => row.candidature),
    (one) => grants.some((row) => row.candidature === one),
  );
  const notice = sharedNotice(visit, rows.length);
  const ready = rows.map(({ candidature, draft, effect }): [string, Ready] => {
    const { version } = presentText(draft);
    const take: Ready['take'] = (joined, { form }) => {
      const comment = form.text('comment');
      const next = notice(candidature);
      if (form.text('answer') !== 'approved')
        return answer(joined, candidature, version, { answer: 'requires_modification', comment, next });
      return effect === 'tell'
        ? tell(joined, candidature, version)
        : answer(joined, candidature, version, { ...approval, comment, next });
    };
    const replies = draft.notices.filter((one) => one.reply).length;
    return [candidature.slug, { version: `${draft.id} ${version} ${effect} ${replies}`, take }];
  });
  const button: Button[] = [{ label: w.confirm, name: 'answer', value: 'approved' }];
  if (rows.every(({ step }) => step?.answers.includes('requires_modification')))
    button.push({ label: names.sendBack, name: 'answer', value: 'requires_modification', kind: 'secondary' });
  const requests = await labelRequests(
    asked.ctx,
    rows.map((row) => row.candidature.id),
  );
  const table = (
    <DataTable
      caption={names.draft}
      hideCaption
      rows={rows}
      columns={[
        {
          head: names.candidature,
          cell: (row) => (
            <Application
              visit={visit}
              candidature={row.candidature}
              request={requests.get(row.candidature.id)}
            />
          ),
        },
        {
          head: names.outcome,
          text: true,
          cell: (row) => (
            <DraftText visit={visit} draft={row.draft} asked={requests.get(row.candidature.id)?.chosen} />
          ),
        },
        { head: w.effect, text: true, cell: (row) => w[row.effect] },
      ]}
    />
  );
  return {
    visit,
    ready: new Map(ready),
    page: {
      lead: w.signatureLead,
      mails: async () => ({ ...afterSignature(await toTeams(asked.ctx, selected)), atMost: true }),
      intro: (
        <>
          <LabelLimits visit={visit} limits={limits} />
          {table}
        </>
      ),
      questions: [
        { kind: 'long', name: 'comment', label: names.comment, hint: names.commentHint, maxlength: 5000 },
      ],
      button,
    },
  };
}
