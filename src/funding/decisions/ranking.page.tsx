// Grant calls on the jury's decision page.

import type { VNode } from 'preact';
import { colleagueWords, deskWarnings } from '#intake/parts.tsx';
import type { LetterTemplate } from '#intake/public.ts';
import { closingSentence, offeredTemplates, storedCompleteness } from '#intake/public.ts';
import type { CallKind, Deciding, JuryCall, Round, RowCheck, Standing } from '#jury/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { FormField } from '#kit/fields/form-field.ts';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { fieldsOf, type Question } from '#kit/forms/questions.tsx';
import { typedTexts } from '#kit/forms/typed-answers.ts';
import type { Form } from '#kit/http/form.ts';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { documentQuestions } from '../agreements/documents.component.tsx';
import { agreementWords } from '../agreements/messages.ts';
import { withKnownDetails } from '../agreements/parties.queries.ts';
import { stepTitles, stepWords } from '../applications/messages.ts';
import {
  applicationsById,
  countedTogether,
  ownApplications,
  repeatedApplications,
} from '../applications/queries.ts';
import { UnansweredNotice } from '../applications/unanswered.component.tsx';
import { deMinimisCount, deMinimisOn } from '../calls/ceilings.rules.ts';
import { callWords } from '../calls/messages.ts';
import { scheduleSentence } from '../calls/schedule.messages.ts';
import { scheduleOf } from '../calls/schedule.rules.ts';
import { toSides } from '../core/mailed.component.ts';
import { selectionNotice } from '../de-minimis/notice.component.tsx';
import { laterCorrections } from '../exchanges/corrections.page.tsx';
import { assessedCalls } from '../jury/application.component.tsx';
import { balancesOn } from '../ledger/entries.queries.ts';
import { publishedCalls } from '../ledger/envelopes.queries.ts';
import { type Application, isAward } from '../model/application.rules.ts';
import { awardTotals, isDeclined, isOpenTo, stateOf, steps } from '../model/application-state.rules.ts';
import { callState, closingOf } from '../model/call.rules.ts';
import { regimeOf } from '../model/de-minimis.rules.ts';
import { partyFields, unknownParty } from '../model/parties.rules.ts';
import { applicationPath, callPath } from '../model/paths.rules.ts';
import { formWith, previewBulk } from './bulk.actions.ts';
import { loanQuestions, termsQuestion } from './bulk.page.tsx';
import { LetterPreview } from './letter.component.tsx';
import { bulkRefusals, bulkWords, rankingWords } from './messages.ts';
import {
  type Applications,
  bulksOf,
  checkAwards,
  decideGrants,
  mailShortlisted,
  rowFaults,
} from './ranking.actions.ts';
import { areScheduled, takesSimpleTerms, usualAmount } from './rules.ts';

function standingOf(application: Application | undefined, lang: Lang): Standing {
  if (!application) return {};
  const { id, askedCents, decision, version, proposal } = application;
  if (!decision)
    return { askedCents, cents: usualAmount(application), version: `${version} ${proposal?.id}` };
  const corrections = (['withdrawRefusal', 'recordDecline', 'amend', 'decommit'] as const)
    .filter((step) => isOpenTo(application, step))
    .map((step) => ({ path: `${applicationPath(id)}/${steps[step].noun}`, label: stepTitles[step][lang] }));
  if (!isAward(application)) return { outcome: 'refused', corrections };
  if (isDeclined(application)) return { outcome: 'declined', corrections };
  const outcome = stateOf(application) === 'cancelled' ? 'released' : 'chosen';
  return { outcome, cents: awardTotals(application).committed, corrections };
}

/** The limits of its call, and the de minimis aid that its legal unit already has. */
function limitsOf(
  application: Application,
  counted: readonly Application[],
  today: string,
  lang: Lang,
): string[] {
  const { costShareMax: share, tracks } = application.call.rules;
  const cap = tracks[application.track]?.maxCents ?? null;
  const received = deMinimisCount(application, counted, today);
  return [
    share !== null && worded(rankingWords.cost, { amount: application.costCents }, lang),
    share !== null && worded(rankingWords.rateMax, { share }, lang),
    cap !== null && worded(rankingWords.cap, { limit: BigInt(cap) }, lang),
    received &&
      worded(
        rankingWords.deMinimis,
        { amount: received.total, limit: deMinimisOn(today, regimeOf(application)).limit },
        lang,
      ),
  ].filter((one) => typeof one === 'string');
}

/** Where the call has its payment schedule, the manager only attests that the applications are eligible. */
function termsOf(open: readonly Application[], lang: Lang): Question {
  if (!areScheduled(open)) return termsQuestion(open, lang);
  const schedules = new Set(
    open.filter(takesSimpleTerms).map((one) => scheduleSentence(scheduleOf(one), lang)),
  );
  return { kind: 'tick', name: 'eligible', label: bulkWords.eligible[lang], hint: [...schedules].join(' ') };
}

function questionsOf(
  open: readonly Application[],
  templates: readonly LetterTemplate[],
  lang: Lang,
): Question[] {
  const w = inLang(rankingWords, lang);
  const choices = templates
    .filter((one) => one.kind === 'refusal')
    .map(({ id, title }) => ({ value: id, label: title }));
  return [
    { kind: 'long', name: 'reasons', label: w.awardReasons, hint: w.awardReasonsHint },
    { kind: 'text', name: 'act', label: stepWords.reference[lang], hint: agreementWords.referenceHint[lang] },
    ...(open.some(takesSimpleTerms) ? [termsOf(open, lang)] : []),
    ...loanQuestions(open, lang),
    { kind: 'choice', name: 'refusalTemplate', label: w.refusalTemplate, choices, prompt: false },
    ...documentQuestions('award', templates, lang, open),
  ];
}

/** The letters' answers are read by `bulksOf`, once the round says which letters are needed. */
function lettersField(questions: readonly Question[]): FormField<Form> {
  return new FormField<Form>({
    questions: () => questions,
    read: (_, { form }) => form,
    texts: (_, form, lang) => {
      const asked = fieldsOf(questions, lang);
      const typed = typedTexts(form, asked);
      return Object.fromEntries(asked.map(({ name }) => [name, typed[name]]));
    },
  });
}

async function checkRows(
  visit: Visit,
  applications: Applications,
  rows: Parameters<typeof checkAwards>[2],
): Promise<Map<string, RowCheck>> {
  const hand = actionContextOf(visit);
  const lines = await checkAwards(hand, applications, rows);
  const declaring = lines.map((one) => one.application).filter((one) => one.deMinimisCents !== null);
  const counted = countedTogether(visit.ctx.db, declaring);
  const completeness = await storedCompleteness(visit.ctx);
  const repeated = await repeatedApplications(visit.ctx, [...applications.values()]);
  const checks = new Map<string, RowCheck>();
  for (const { application, fault } of lines) {
    const others = application.deMinimisCents === null ? [] : await counted(application);
    const notes = limitsOf(application, others, hand.today, visit.lang);
    const warnings = deskWarnings(completeness(application), application.openRequests.length, visit.lang);
    if (repeated.has(application.id)) warnings.push(colleagueWords.sameCompany[visit.lang]);
    checks.set(application.id, { obstacle: fault?.[visit.lang], warnings, notes });
  }
  return checks;
}

/** Warns when the agreements would lack the funder's details. `form` holds what was typed for this round. */
function funderNotice([first]: readonly Application[], lang: Lang, form?: Form): VNode | null {
  if (!first) return null;
  const [known, fields] = [first.known?.parties.funder ?? unknownParty, partyFields('funder')];
  const hasAddress = known.address || form?.text(fields.address);
  const isRepresented = known.representative || form?.text(fields.representative) || form?.text('signatory');
  return hasAddress && isRepresented ? null : <Notice kind="warning" text={rankingWords.noFunder[lang]} />;
}

async function previewRound(
  visit: Visit,
  applications: Applications,
  round: Round<Form>,
): ReturnType<NonNullable<Deciding['preview']>> {
  const hand = actionContextOf(visit);
  const bulks = await bulksOf(hand, applications, round);
  if (!bulks.ok) return bulks;
  const [awards, refusals] = [
    await previewBulk(hand, bulks.value[0]),
    await previewBulk(hand, bulks.value[1]),
  ];
  const results = [...awards.lines, ...refusals.lines].map(({ application, fault }) => ({
    id: application.id,
    fault,
  }));
  const faults = rowFaults(results, visit.lang);
  if (faults.length > 0) return refuse(...faults);
  const awarded = await withKnownDetails(
    visit.ctx,
    awards.lines.slice(0, 1).map((one) => one.application),
  );
  return ok({
    version: JSON.stringify(bulks.value.map((one) => one.options.template)),
    view: (
      <>
        {funderNotice(awarded, visit.lang, round.sent.values)}
        <LetterPreview title={rankingWords.award[visit.lang]} letter={awards.letter} />
        <LetterPreview title={rankingWords.refusal[visit.lang]} letter={refusals.letter} />
      </>
    ),
  });
}

async function deciding(visit: Visit, { slug }: JuryCall): Promise<Deciding<Form>> {
  const { ctx, lang } = visit;
  const hand = actionContextOf(visit);
  const call = found((await publishedCalls(ctx)).find((one) => one.slug === slug));
  const { id, envelope, closesOn } = call;
  // A call without a last day is decided as applications arrive.
  const isOpen = closesOn !== null && callState(call, ctx.now()) === 'open';
  const all = (await ownApplications(hand)).filter((one) => one.call.id === id);
  const open = await withKnownDetails(
    ctx,
    all.filter((one) => one.decision === null),
  );
  const applications = new Map(all.map((one) => [one.id, one]));
  const balancesOf = await balancesOn(ctx, [envelope.id], hand.today);
  return {
    limit: { unit: 'cents', left: balancesOf(envelope.id).available },
    standing: (applicationId) => standingOf(applications.get(applicationId), lang),
    fields: lettersField(questionsOf(open, await offeredTemplates(ctx, hand), lang)),
    values: formWith({ onSignature: 'yes' }),
    refusals: bulkRefusals,
    stillOpen: isOpen ? closingSentence(closingOf(call), lang) : null,
    notices: (
      <>
        {await selectionNotice(visit, open)}
        {visit.request.method !== 'POST' && funderNotice(open, lang)}
        <UnansweredNotice visit={visit} applications={open} />
        <MissingMail visit={visit} />
        {isOpen && (
          <p>
            {callWords.staysOpen[lang]}{' '}
            <a href={visit.href(`${callPath(call)}/modification`)}>{callWords.correct[lang]}</a>
          </p>
        )}
      </>
    ),
    check: (rows) => checkRows(visit, applications, rows),
    preview: (round) => previewRound(visit, applications, round),
    decide: (joined, round) => decideGrants(actionContextOf(joined), applications, round, lang),
  };
}

export const grantCalls: CallKind = {
  ...assessedCalls,
  changes: laterCorrections,
  mailShortlisted: (tx, context, _, mail) => mailShortlisted(tx, context, mail),
  countApplicants: async (visit, _, ids) =>
    (await toSides(visit, 'applicant', await applicationsById(visit.ctx, ids))).to,
  deciding,
};
