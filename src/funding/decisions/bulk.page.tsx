import type { VNode } from 'preact';
import type { LetterKind, LetterTemplate } from '#intake/public.ts';
import { offeredTemplates, templatesPath } from '#intake/public.ts';
import { despiteJury, type ExclusionCheck, exclusionRefusals } from '#jury/parts.tsx';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import { type ActPage, type ActScreens, actScreens, type Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Button } from '#kit/forms/form-spec.ts';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { mailConditions } from '#kit/forms/mailed.ts';
import { choicesOf, fieldsOf, type Question } from '#kit/forms/questions.tsx';
import { type Objection, worded } from '#kit/http/objection.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { queryParameters, readQuery, withParameters } from '#kit/lists/query.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { readDocumentOptions } from '../agreements/documents.actions.ts';
import { documentQuestions } from '../agreements/documents.component.tsx';
import { agreementWords } from '../agreements/messages.ts';
import { withKnownDetails } from '../agreements/parties.queries.ts';
import { sharedRepaymentQuestions } from '../agreements/repayment.component.tsx';
import { applicationsList } from '../applications/lists.page.tsx';
import { applicationWords, bulkTitles, stepWords } from '../applications/messages.ts';
import { ownApplications } from '../applications/queries.ts';
import { whyClosed } from '../applications/step.actions.ts';
import { UnansweredNotice } from '../applications/unanswered.component.tsx';
import { checkExclusions } from '../awards/exclusions.component.ts';
import { scheduleSentence } from '../calls/schedule.messages.ts';
import { scheduleOf } from '../calls/schedule.rules.ts';
import { toSides } from '../core/mailed.component.ts';
import { selectionNotice } from '../de-minimis/notice.component.tsx';
import { type Application, presentName } from '../model/application.rules.ts';
import { isOpenTo } from '../model/application-state.rules.ts';
import { isInterested, manages, mayTake, withAnyMandate } from '../model/rights.rules.ts';
import { decideBulk, faultText, type Preview, previewBulk } from './bulk.actions.ts';
import { LetterPreview } from './letter.component.tsx';
import { bulkRefusals, bulkWords, templateWords } from './messages.ts';
import { Rows, type ShownRow } from './rows.component.tsx';
import {
  areScheduled,
  type BulkFormRefusal,
  decodeLines,
  encodeLines,
  type Line,
  readLines,
  resultsPath,
  rowField,
  selectionMax,
  takesSimpleTerms,
} from './rules.ts';

interface Selection {
  readonly kind: LetterKind;
  /** The list's query, and its address with the same filters. */
  readonly query: string;
  readonly back: string;
  /** The selected applications that this person may decide, including those that somebody has just decided. */
  readonly lines: readonly Line[];
  readonly open: readonly Application[];
  /** The first ones, with their causes. */
  readonly leftOut: readonly ShownRow[];
  readonly leftOutCount: number;
  readonly templates: readonly LetterTemplate[];
  readonly deMinimisWarning: VNode | null;
  readonly exclusions: ExclusionCheck | null;
}

interface Previewed extends Preview {
  readonly values: Readonly<Record<string, string>>;
  /** Of the answers and the template that the preview shows. */
  readonly hash: string;
  /** The person pressed the confirm button after changing an answer. */
  readonly isOutdated: boolean;
}

/** Selecting a whole list leaves out every application that was ever decided. */
const leftOutShown = 50;

function mayDecide(hand: ActionContext, application: Application): boolean {
  return (
    isOpenTo(application, 'refuse') &&
    !isInterested(hand, application) &&
    manages(hand, application.call.envelope)
  );
}

function whyLeftOut(hand: ActionContext, application: Application): Said {
  if (isInterested(hand, application)) return conflictOfInterest(application.organisationName);
  if (!manages(hand, application.call.envelope)) return bulkWords.notManaged;
  return faultText([whyClosed(application, 'refuse')]);
}

/** The list's filters choose the rows once. The form then carries them, so one that is submitted meanwhile is not decided unseen. */
async function loadSelection(visit: Visit, kind: LetterKind): Promise<Selection> {
  const hand = actionContextOf(visit);
  const asked = await withSelection(visit);
  const list = await applicationsList(asked);
  const lines =
    visit.request.method === 'POST'
      ? decodeLines((await visit.form()).text('lines'), await ownApplications(hand))
      : (await selectedRows(asked, list)).map((application) => ({ application, proposalId: '', cents: 0n }));
  const selected = lines.map((one) => one.application);
  const managesAny = (who: ActionContext): boolean => selected.some((one) => manages(who, one.call.envelope));
  // The request then runs under the person's other mandate.
  if (!managesAny(hand) && withAnyMandate(hand, managesAny)) throw new Stop('FORBIDDEN');
  const byRight = Map.groupBy(selected, (one) => mayDecide(hand, one));
  const [open = [], others = []] = [byRight.get(true), byRight.get(false)];
  return {
    kind,
    query: asked.url.search,
    back: withParameters(list.path, queryParameters(readQuery(list, asked.url.searchParams, asked.lang))),
    lines: lines.filter((one) => mayTake(hand, one.application, 'award')),
    open: kind === 'award' ? await withKnownDetails(visit.ctx, open) : open,
    deMinimisWarning: kind === 'award' ? await selectionNotice(visit, open) : null,
    exclusions: kind === 'award' ? await checkExclusions(visit, open) : null,
    leftOut: others
      .slice(0, leftOutShown)
      .map((application) => ({ application, fault: whyLeftOut(hand, application) })),
    leftOutCount: others.length,
    templates: await offeredTemplates(visit.ctx, hand),
  };
}

function obstacleOf(count: number): Objection<'NONE_SELECTED' | 'TOO_MANY'> | null {
  if (count === 0) return { field: null, code: 'NONE_SELECTED' };
  return count > selectionMax ? { field: null, code: 'TOO_MANY', text: `${selectionMax}` } : null;
}

function rowQuestion(kind: LetterKind, application: Application, lang: Lang): Question {
  const w = inLang(bulkWords, lang);
  const { title, askedCents, proposal } = application;
  const field = {
    name: rowField(kind, application),
    label: `${title} (${presentName(application)})`,
    optional: true,
  };
  if (kind === 'refusal') return { ...field, kind: 'long', lines: 2 };
  const proposed = proposal ? ` ${w.proposed(formatAmount(proposal.cents, lang))}` : '';
  return { ...field, kind: 'amount', hint: `${w.asked(formatAmount(askedCents, lang))}${proposed}` };
}

export function termsQuestion(open: readonly Application[], lang: Lang): Question {
  const w = inLang(bulkWords, lang);
  const schedules = open.filter(takesSimpleTerms).map(scheduleOf);
  const sentences = new Set(
    schedules.filter((one) => one.length > 0).map((one) => scheduleSentence(one, lang)),
  );
  const optional = areScheduled(open);
  const onSignature: Question = { kind: 'tick', name: 'onSignature', label: w.onSignature };
  const yearly: Question = {
    kind: 'choice',
    name: 'yearlyReport',
    label: stepWords.yearlyForInvestments[lang],
    choices: choicesOf(inLang(applicationWords, lang), ['yes', 'no']),
    prompt: false,
  };
  return {
    kind: 'group',
    name: 'terms',
    label: w.terms,
    hint: sentences.size > 0 ? [...sentences, w.scheduleHint].join(' ') : w.termsHint,
    questions: [
      { kind: 'number', name: 'advance', label: w.advance, hint: w.advanceHint, optional: true },
      ...(schedules.some((one) => one.length === 0) ? [onSignature] : []),
      { kind: 'day', name: 'dueOn', label: w.dueOn, optional },
      { kind: 'text', name: 'condition', label: w.condition, optional },
      ...(open.some((one) => takesSimpleTerms(one) && one.instrument !== 'grant') ? [yearly] : []),
      { kind: 'day', name: 'finalReportOn', label: applicationWords.finalReportOn[lang], optional },
      { kind: 'tick', name: 'eligible', label: w.eligible },
    ],
  };
}

export function loanQuestions(open: readonly Application[], lang: Lang): Question[] {
  return sharedRepaymentQuestions(
    open.filter(takesSimpleTerms).map((one) => one.instrument),
    lang,
  );
}

function questionsOf({ kind, open, templates, exclusions }: Selection, lang: Lang): Question[] {
  const w = inLang(bulkWords, lang);
  const isAward = kind === 'award';
  const rate: Question = { kind: 'number', name: 'rate', label: w.rate, hint: w.rateHint, optional: true };
  const hint = isAward ? { hint: agreementWords.referenceHint[lang] } : {};
  return [
    { kind: 'text', name: 'act', label: stepWords.reference[lang], ...hint },
    { kind: 'long', name: 'reasons', label: applicationWords.reasons[lang] },
    ...(isAward ? [rate] : []),
    {
      kind: 'group',
      name: 'own',
      label: isAward ? w.ownAmounts : w.ownReasons,
      folded: 'always',
      questions: open.map((one) => rowQuestion(kind, one, lang)),
    },
    ...(isAward && open.some(takesSimpleTerms) ? [termsQuestion(open, lang)] : []),
    ...(isAward ? loanQuestions(open, lang) : []),
    ...documentQuestions(kind, templates, lang, open),
    ...(exclusions?.questions ?? []),
  ];
}

function PreviewSection({ visit, preview }: { readonly visit: Visit; readonly preview: Previewed }): VNode {
  const w = inLang(bulkWords, visit.lang);
  const { lines, letter, isOutdated } = preview;
  const [ready, blocked] = [lines.filter((one) => !one.fault), lines.filter((one) => one.fault)];
  return (
    <>
      <Notice kind={isOutdated ? 'warning' : 'info'} role="status" text={isOutdated ? w.changed : w.notYet} />
      {preview.shortfalls.map((one) => (
        <Notice key={one.text} kind="error" text={worded(bulkRefusals.SHORTFALL, one, visit.lang)} />
      ))}
      <h2>{w.preview}</h2>
      <Rows visit={visit} caption={w.blocked(blocked.length)} note={w.blockedNote} rows={blocked} />
      <Rows visit={visit} caption={w.ready(ready.length)} rows={ready} />
      <LetterPreview title={w.firstLetter} letter={letter} />
      <h2>{w.settings}</h2>
    </>
  );
}

function buttonsOf(kind: LetterKind, preview: Previewed | null, lang: Lang): Button[] {
  const w = inLang(bulkWords, lang);
  if (!preview) return [{ label: w.preview }];
  const label = kind === 'award' ? w.confirmAward : w.confirmRefusal;
  const [short] = preview.shortfalls;
  const blocked = preview.letter ? short && worded(bulkRefusals.SHORTFALL, short, lang) : w.noneReady;
  // Enter presses the first button, which decides nothing.
  return [
    { label: w.previewAgain, kind: 'secondary' },
    { label, name: 'confirm', value: preview.hash, blocked },
  ];
}

function bulkPage(visit: Visit, selection: Selection, preview: Previewed | null): ActPage {
  const { lang } = visit;
  const w = inLang(bulkWords, lang);
  const { kind, open, leftOut, leftOutCount } = selection;
  const obstacle = obstacleOf(open.length);
  const lines = preview?.lines ?? open.map((application) => ({ application, proposalId: '', cents: 0n }));
  return {
    title: bulkTitles[kind][lang],
    lead: w[`${kind}Lead`],
    crumbs: [{ path: selection.back, label: applicationWords.list[lang] }],
    before: (
      <>
        {selection.exclusions?.notice}
        {selection.deMinimisWarning}
        <UnansweredNotice visit={visit} applications={open} />
        <MissingMail visit={visit} />
        <Rows
          visit={visit}
          caption={w.leftOut(leftOutCount)}
          {...(leftOutCount > leftOutShown && { note: w.firstShown(leftOutShown) })}
          rows={leftOut}
        />
        {preview && <PreviewSection visit={visit} preview={preview} />}
        {!preview && !obstacle && <Rows visit={visit} caption={w.selected(open.length)} rows={lines} />}
      </>
    ),
    closed: obstacle && worded(bulkRefusals[obstacle.code], obstacle, lang),
    hidden: { list: selection.query, lines: encodeLines(lines) },
    values: preview?.values ?? { onSignature: 'yes' },
    questions: questionsOf(selection, lang),
    button: buttonsOf(kind, preview, lang),
    // The preview answers the POST itself, without a redirection.
    data: { turbo: 'false' },
    after: (
      <p>
        <a href={visit.href(templatesPath)}>{templateWords.templates[lang]}</a>
      </p>
    ),
  };
}

/** Decides the lines if the form is the one that was previewed, and answers the results' id. Otherwise answers a preview. */
async function previewOrDecide(
  visit: Visit,
  selection: Selection,
  sent: Sent,
): Promise<Result<string | Previewed, Objection>> {
  const hand = actionContextOf(visit);
  const { kind, lines, open } = selection;
  const { form } = sent;
  const read = new FormReader<BulkFormRefusal>(form);
  const typed = read.result(readLines(read, sent.form, kind, open, hand.today));
  const options = await readDocumentOptions({ db: visit.ctx.db, hand, form }, kind);
  const obstacle = obstacleOf(lines.length);
  if (obstacle) return refuse(obstacle);
  const excluded = (await selection.exclusions?.faults(form)) ?? [];
  if (!typed.ok || !options.ok || excluded.length > 0)
    return refuse<Objection>(
      ...(typed.ok ? [] : typed.refusals),
      ...(options.ok ? [] : options.refusals),
      ...excluded,
    );
  // The fields of every line, so that a row that somebody else has just decided does not outdate the preview.
  const shown = lines.map((one) => one.application);
  const names = [
    'advance',
    'onSignature',
    'dueOn',
    'condition',
    'yearlyReport',
    'finalReportOn',
    'eligible',
    despiteJury,
  ].concat(
    fieldsOf(questionsOf({ ...selection, open: shown }, visit.lang), visit.lang).map((one) => one.name),
  );
  const answers = [...new Set(names)].sort().filter((name) => form.text(name) !== '');
  const values = Object.fromEntries(answers.map((name) => [name, form.text(name)]));
  const hash = sha256(JSON.stringify([values, options.value.template]));
  const bulk = { lines, form, options: options.value };
  if (form.text('confirm') === hash) return decideBulk(hand, bulk, sent);
  const preview = await previewBulk(hand, { ...bulk, lines: typed.value });
  return ok({ ...preview, values, hash, isOutdated: read.has('confirm') });
}

function screensOf(
  kind: LetterKind,
  load: (visit: Visit) => Promise<Selection>,
  preview: Previewed | null,
): ActScreens {
  return actScreens<Selection, string, string | Previewed>({
    refusals: { ...bulkRefusals, ...exclusionRefusals },
    load,
    page: (visit, selection) => bulkPage(visit, selection, preview),
    mails: (visit, { open }) =>
      toSides(visit, kind === 'award' ? 'applicant' : 'both', open, mailConditions.confirmed),
    act: previewOrDecide,
    next: (done, visit, selection) =>
      typeof done === 'string'
        ? `${resultsPath}/${done}`
        : screensOf(kind, async () => selection, done).show(visit),
  });
}

/** /financements/dossiers/selection/attribution, or /refus */
export function bulkForm(kind: LetterKind): ActScreens {
  return screensOf(kind, (visit) => loadSelection(visit, kind), null);
}
