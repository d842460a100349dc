import type { VNode } from 'preact';
import type { LetterKind, LetterTemplate } from '#intake/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatShare } from '#kit/base/numbers.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { Pieces, type Reading } from '../applications/list.component.tsx';
import { stepTitles, stepWords } from '../applications/messages.ts';
import { fundingWords } from '../core/messages.ts';
import type { Application } from '../model/application.rules.ts';
import { isOpenTo, type Step, steps } from '../model/application-state.rules.ts';
import { documentEnd, documentFormats, documentPath, type SpecialClauses } from '../model/document.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { mayTake, withAnyMandate } from '../model/rights.rules.ts';
import { type CopyReview, copySlot, copyState } from '../model/signed-copy.rules.ts';
import { documentNames } from './documents.messages.ts';
import { agreementWords, copyReviewNames, copyStateNames } from './messages.ts';
import { partyQuestions } from './parties.component.tsx';
import type { IssuedDocument } from './queries.ts';

/** The link to a step, for whoever may take it now. */
export function StepLink({ visit, application, step }: Reading & { readonly step: Step }): VNode | null {
  const isTheirs = withAnyMandate(actionContextOf(visit), (one) => mayTake(one, application, step));
  if (!isTheirs || !isOpenTo(application, step)) return null;
  return (
    <p class="no-print">
      <a href={visit.href(`${applicationPath(application.id)}/${steps[step].noun}`)}>
        {stepTitles[step][visit.lang]}
      </a>
    </p>
  );
}

/** The amendments that changed this letter or agreement after it was issued. */
function amendmentsOf(document: IssuedDocument, documents: readonly IssuedDocument[]): IssuedDocument[] {
  if (document.kind === 'amendment') return [];
  return documents.slice(documents.indexOf(document)).filter((one) => one.kind === 'amendment');
}

/** For each amendment, whether this letter or agreement already includes it or is changed by it. */
function amendmentMarks(
  document: IssuedDocument,
  documents: readonly IssuedDocument[],
  lang: Lang,
): string[] {
  if (document.kind === 'amendment' || document.kind === 'cost_statement') return [];
  const later = amendmentsOf(document, documents);
  return documents
    .filter((one) => one.kind === 'amendment')
    .map((one) =>
      worded(agreementWords[later.includes(one) ? 'amendedBy' : 'includes'], { text: `${one.number}` }, lang),
    );
}

function documentName({ kind, number }: IssuedDocument, lang: Lang): string {
  return worded(documentNames[kind], { text: `${number}` }, lang);
}

/** The letters, the agreement and its amendments, each as PDF and DOCX. */
export function Documents(props: Reading & { readonly documents: readonly IssuedDocument[] }): VNode {
  const { visit, application, documents } = props;
  const { lang } = visit;
  const w = inLang(agreementWords, lang);
  const endMark = (one: IssuedDocument): string | null => {
    const end = documentEnd(application, one, documents);
    return end && (end === 'withdrawn' ? w.refusalWithdrawn : w.replaced);
  };
  const marksOf = (one: IssuedDocument): string[] => {
    const mark = endMark(one);
    return mark ? [mark] : amendmentMarks(one, documents, lang);
  };
  const links = (one: IssuedDocument): VNode => (
    <span class="row">
      {documentFormats.map((format) => (
        <a key={format} href={visit.href(documentPath(application.id, one.id, format))} data-turbo="false">
          {format.toUpperCase()}
          <span class="visually-hidden">
            , {[documentName(one, lang), endMark(one)].filter(Boolean).join(', ')}
          </span>
        </a>
      ))}
    </span>
  );
  return (
    <section id="documents">
      <h2>{w.documents}</h2>
      <DataTable
        caption={w.documents}
        hideCaption
        empty={w.noDocument}
        rows={documents}
        columns={[
          {
            head: w.document,
            cell: (one) => (
              <>
                {documentName(one, lang)}{' '}
                {marksOf(one).map((mark) => (
                  <span key={mark} class="badge">
                    {mark}
                  </span>
                ))}
              </>
            ),
          },
          { head: fundingWords.day[lang], cell: (one) => formatPartialDate(one.day, lang) },
          { head: w.download, cell: links },
        ]}
      />
    </section>
  );
}

/** Warns when the last copy has fewer files than documents to sign. One scan may hold them all, so nothing is refused. */
export function MissingFilesNotice({
  visit: { lang },
  application,
  pieces,
  documents,
}: Reading & { readonly documents: readonly IssuedDocument[] }): VNode | null {
  const copy = application.signedCopies.at(-1);
  const agreement = documents.findLast((one) => one.kind === 'agreement');
  if (!copy || !agreement) return null;
  const filesIn = (slot: string): number => pieces.filter((one) => one.slot === slot).length;
  // An amendment that came after the copy, or with its own signed file, is not expected in it.
  const signedApart = application.amendments.filter((one) => filesIn(one.terms.id) > 0);
  const amendments = amendmentsOf(agreement, documents).filter(
    ({ day, number }) => day <= copy.day && !signedApart.some((one) => one.decision?.number === number),
  );
  const toSign = [agreement, ...amendments];
  if (filesIn(copySlot(copy.number)) >= toSign.length) return null;
  return (
    <Notice kind="warning" title={agreementWords.fewerFiles[lang]} text={agreementWords.fewerFilesText[lang]}>
      <ul>
        {toSign.map((one) => (
          <li key={one.id}>{documentName(one, lang)}</li>
        ))}
      </ul>
    </Notice>
  );
}

const copyTones = { waiting: 'info', accepted: 'success', rejected: 'error' };

/** Each copy that the beneficiary sent with its reviews, the latest first. */
export function SignedCopies({
  checkerOf,
  ...reading
}: Reading & { readonly checkerOf?: (review: CopyReview) => string | undefined }): VNode | null {
  const { lang } = reading.visit;
  const { signedCopies } = reading.application;
  const state = copyState(signedCopies);
  if (state === null) return null;
  return (
    <section id="convention-signee">
      <h2>{stepWords.agreement[lang]}</h2>
      {signedCopies.toReversed().map(({ number, day, reviews }, index) => (
        <article key={number} class="panel stack" data-gap="small">
          <div class="row" data-align="apart">
            <h3>{worded(agreementWords.copy, { text: `${number}`, day }, lang)}</h3>
            <span class="badge" data-tone={index === 0 ? copyTones[state] : undefined}>
              {(index === 0 ? copyStateNames[state] : agreementWords.replaced)[lang]}
            </span>
          </div>
          <Pieces {...reading} slot={copySlot(number)} />
          {reviews.map((review, rank) => (
            <div key={rank}>
              <strong>{worded(copyReviewNames[review.outcome], review, lang)}</strong>
              {checkerOf?.(review) && ` (${checkerOf(review)})`}
              {review.reasons && <TypedText text={review.reasons} />}
            </div>
          ))}
        </article>
      ))}
    </section>
  );
}

/** Asks only for what the agreement of one of these applications will print. */
function clausesQuestion(applications: readonly Application[], lang: Lang): Question {
  const w = inLang(agreementWords, lang);
  const hasGrant = applications.some((one) => one.instrument === 'grant');
  const questions: Question[] = [
    { kind: 'long', name: 'inKind', label: w.inKind, hint: w.inKindHint, optional: true },
  ];
  if (applications.length > 0) {
    const hint = hasGrant ? w.passingOnHint : w.passingOnFundsHint;
    questions.push({ kind: 'long', name: 'passingOn', label: w.passingOn, hint, optional: true });
  }
  if (hasGrant)
    questions.push({
      kind: 'number',
      name: 'keptShare',
      label: w.keptShare,
      hint: w.keptShareHint,
      optional: true,
    });
  return { kind: 'group', name: 'clauses', label: w.clauses, folded: true, questions };
}

export function clauseValues(clauses: SpecialClauses | null, lang: Lang): Record<string, string> {
  return {
    inKind: clauses?.inKind ?? '',
    passingOn: clauses?.passingOn ?? '',
    keptShare: clauses?.keptShare ? formatShare(clauses.keptShare, lang) : '',
  };
}

/** The fields that `readDocumentOptions` reads. `applications` come from `withKnownDetails`. */
export function documentQuestions(
  kind: LetterKind,
  templates: readonly LetterTemplate[],
  lang: Lang,
  applications: readonly Application[] = [],
): Question[] {
  const w = inLang(agreementWords, lang);
  const choices = templates
    .filter((one) => one.kind === kind)
    .map((one) => ({ value: one.id, label: one.title }));
  // An accepted award gets a new letter, and keeps its agreement.
  const unaccepted = applications.filter((one) => one.agreedOn === null);
  return [
    { kind: 'choice', name: 'template', label: w.template, choices, prompt: false },
    ...(kind === 'award' ? partyQuestions(unaccepted, lang) : []),
    {
      kind: 'text',
      name: 'signatory',
      label: w.signatory,
      optional: true,
      hint: kind === 'award' ? w.signatoryHint : w.refusalSignatoryHint,
    },
    ...(kind === 'award' ? [clausesQuestion(unaccepted, lang)] : []),
  ];
}
