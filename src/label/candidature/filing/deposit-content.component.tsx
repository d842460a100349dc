import type { VNode } from 'preact';
import { MethodLink } from '#evidence/parts.tsx';
import { targetText } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { fillingWords } from '#kit/questionnaire/messages.ts';
import { AnswersView } from '#kit/questionnaire/reading/answers-view.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Fingerprint } from '#kit/ui/fingerprint.tsx';
import { dossierWords } from '../../core/dossier.messages.ts';
import type { BlockNotes } from '../../model/block-notes.rules.ts';
import {
  type CallContent,
  type CallCriterion,
  type CallIndicator,
  repeatsItsName,
} from '../../model/call-content.rules.ts';
import { slotName } from '../../model/completeness.rules.ts';
import type { DepositContent, DepositFigure, Filled } from '../../model/deposit-content.rules.ts';
import { votesText } from '../commitments/resolution.component.tsx';
import { AnswerText } from '../dossier/answers/text.component.tsx';
import { FigureProof, figureText } from '../dossier/figures/figure.component.tsx';
import { letterAddress, pieceAddress } from '../dossier/pieces/slots.component.tsx';
import { ownerWithState } from '../plan/state-names.rules.ts';
import { filingWords } from './messages.ts';
import { DossierNotes } from './overview.component.tsx';

type FrozenAnswersProps = {
  readonly visit: Visit;
  readonly slug: string;
  readonly call: CallContent;
  readonly content: Pick<DepositContent, 'answers' | 'figures' | 'pieces' | 'questionnaire'>;
  /** The path below which its reader finds its pictures. */
  readonly images: string;
  /** A guest reads names and fingerprints: the pieces themselves are not lent. */
  readonly reader?: 'guest';
  /** Where its reader finds a file of it, when that is not where the team does. */
  readonly pieceAt?: (id: string) => string;
  /** Printed after the answers. Without them, each data block gives its own source. */
  readonly notes?: BlockNotes | undefined;
  /** Drawn under a question's title, for those who write the draft. */
  readonly underQuestion?: (question: CallCriterion['questions'][number]) => VNode;
};

/** What filing freezes, or froze: every answer, figure and piece in the order of the call, blanks with their reason. */
export function FrozenAnswers(props: FrozenAnswersProps) {
  const { lang } = props.visit;
  const w = inLang(dossierWords, lang);
  return (
    <>
      <FrozenQuestionnaire {...props} />
      {props.call.criteria.map((criterion) => (
        <section key={criterion.key} aria-labelledby={`frozen-${criterion.key}`}>
          <h2 id={`frozen-${criterion.key}`}>{w.groupOf(criterion.key, criterion.name[lang])}</h2>
          <FrozenCriterion {...props} criterion={criterion} />
        </section>
      ))}
      <DossierNotes lang={lang} notes={props.notes} />
      <FrozenPieces {...props} />
    </>
  );
}

export function FrozenQuestionnaire({
  visit: { lang },
  content: { questionnaire },
}: FrozenAnswersProps): VNode | null {
  if (!questionnaire || Object.keys(questionnaire.answers).length === 0) return null;
  return (
    <section aria-labelledby="frozen-questionnaire">
      <h2 id="frozen-questionnaire">{fillingWords.questionnaire[lang]}</h2>
      <AnswersView lang={lang} questionnaire={questionnaire.asked} answers={questionnaire.answers} />
    </section>
  );
}

/** The answers and figures of one criterion. */
export function FrozenCriterion({
  criterion,
  ...props
}: FrozenAnswersProps & { readonly criterion: CallCriterion }) {
  const { visit, content } = props;
  const asks = !repeatsItsName(criterion);
  return (
    <>
      {criterion.questions.map((question) => {
        const { answer, rich } = content.answers.find((one) => one.question === question.key) ?? {};
        return (
          <article key={question.key}>
            {asks && <h3>{question.ask[visit.lang]}</h3>}
            {props.underQuestion?.(question)}
            {answer && 'given' in answer && (
              <AnswerText
                visit={visit}
                answer={{ text: answer.given, rich }}
                images={props.images}
                notes={props.notes}
                topHeading={asks ? 4 : 3}
              />
            )}
            <Blank visit={visit} filled={answer} />
          </article>
        );
      })}
      <FrozenFigures
        visit={visit}
        indicators={props.call.indicators.filter((one) => one.criterion === criterion.key)}
        figures={content.figures}
      />
    </>
  );
}

type FigureProps = {
  readonly visit: Visit;
  readonly indicators: readonly CallIndicator[];
  readonly figures: DepositContent['figures'];
};

/** Indicators with the figure that was frozen for each, or why there is none. */
export function FrozenFigures({ visit, indicators, figures }: FigureProps) {
  const { lang } = visit;
  if (indicators.length === 0) return null;
  return (
    <dl class="facts">
      {indicators.map((indicator) => {
        const figure = figures.find((one) => one.indicator === indicator.key)?.figure;
        return (
          <Fact key={indicator.key} term={indicator.name[lang]}>
            {figure && 'given' in figure && (
              <>
                <strong>{figureText(figure.given, lang)}</strong>
                <FigureProof visit={visit} figure={figure.given} />
                <EarlierValues visit={visit} figure={figure.given} />
                {figure.given.definition?.startsWith('territory_') && (
                  <MethodLink visit={visit} section="territory" />
                )}
              </>
            )}
            <Blank visit={visit} filled={figure} />
          </Fact>
        );
      })}
    </dl>
  );
}

function EarlierValues({ visit: { lang }, figure }: { visit: Visit; figure: DepositFigure }): VNode | null {
  if (!figure.earlier) return null;
  const values = figure.earlier.map(
    (one) => `${figureText(one, lang)} (${formatPartialDate(one.asOf, lang)})`,
  );
  return (
    <p class="field-hint">
      {dossierWords.earlierValues[lang]} {values.join(', ')}.
    </p>
  );
}

export function FrozenPieces({ visit, slug, call, content, reader, pieceAt }: FrozenAnswersProps) {
  const { lang } = visit;
  const w = inLang(filingWords, lang);
  return (
    <section aria-labelledby="frozen-pieces">
      <h2 id="frozen-pieces">{w.files}</h2>
      <dl class="facts">
        {content.pieces.map(({ slot, piece }) => (
          <Fact key={slot} term={slotName(call, slot)[lang]}>
            {'given' in piece &&
              piece.given.map((one) => (
                <p key={one.id}>
                  {reader === 'guest' ? (
                    one.filename
                  ) : (
                    <a
                      href={visit.href(pieceAt?.(one.id) ?? pieceAddress(slug, one.id))}
                      download={one.filename}
                      data-turbo="false"
                    >
                      {one.filename}
                    </a>
                  )}
                  <br />
                  <code class="hash">sha256:{one.sha256}</code>
                </p>
              ))}
            <Blank visit={visit} filled={piece} />
          </Fact>
        ))}
      </dl>
    </section>
  );
}

export function Blank({ visit, filled }: { visit: Visit; filled: Filled<unknown> | undefined }) {
  const w = inLang(filingWords, visit.lang);
  if (filled !== undefined && 'given' in filled) return null;
  if (filled !== undefined && 'waived' in filled) {
    return (
      <p class="muted">
        {w.waived} {filled.waived[visit.lang]}
      </p>
    );
  }
  if (filled === undefined || filled.blank === '') {
    return (
      <p>
        <span class="unknown">{w.notFilled}</span>
      </p>
    );
  }
  return (
    <p class="muted">
      {w.left} {filled.blank}
    </p>
  );
}

type FrozenSupportProps = {
  readonly visit: Visit;
  readonly slug: string;
  readonly content: Pick<DepositContent, 'letters' | 'commitments' | 'plan' | 'recommendations'>;
  /** A guest reads who signed: the letters themselves are not lent. */
  readonly reader?: 'guest';
  /** Where its reader finds a letter, when that is not where the team does. */
  readonly letterAt?: (id: string) => string;
};

/** The letters and commitments that filing freezes, or froze: a letter by its hash, a commitment as it stood. */
export function FrozenSupport({ visit, slug, content, reader, letterAt }: FrozenSupportProps) {
  const { lang } = visit;
  const w = inLang(filingWords, lang);
  return (
    <>
      <section aria-labelledby="frozen-letters">
        <h2 id="frozen-letters">{w.letters}</h2>
        {content.letters.length === 0 && <p>{w.noLetter}</p>}
        <dl class="facts">
          {content.letters.map((one) => (
            <div key={one.id}>
              <dt>
                {reader === 'guest' ? (
                  one.structure
                ) : (
                  <a href={visit.href(letterAt?.(one.id) ?? letterAddress(slug, one.id))}>{one.structure}</a>
                )}
              </dt>
              <dd>
                <time datetime={one.signedAt}>{formatInstant(new Date(one.signedAt), lang)}</time>
                <Fingerprint lang={visit.lang} sha256={one.sha256} />
              </dd>
            </div>
          ))}
        </dl>
      </section>
      <section aria-labelledby="frozen-commitments">
        <h2 id="frozen-commitments">{w.commitments}</h2>
        {content.commitments.length === 0 && <p>{w.noCommitment}</p>}
        <dl class="facts">
          {content.commitments.map((one) => (
            <div key={one.id}>
              <dt lang={one.wording.en === null ? 'fr' : undefined}>
                {lang === 'en' && one.wording.en !== null ? one.wording.en : one.wording.fr}
              </dt>
              <dd>
                {ownerWithState(one, content.plan, lang)}. {w.amount}{' '}
                {formatAmount(one.amountCents === null ? null : BigInt(one.amountCents), lang)}
                {one.kind === 'in_kind' && ` (${w.inKind})`}. {w.due} {formatPartialDate(one.due, lang)}.
                {one.target && ` ${targetText(one.target, lang)}.`}
                {one.votes && ` ${votesText(one.votes, lang)}.`}
              </dd>
            </div>
          ))}
        </dl>
      </section>
      <Recommendations visit={visit} slug={slug} content={content} />
    </>
  );
}

/** What was recommended when the file was sent back, each with the answer that this version brings (LBL-10). */
function Recommendations({ visit, content }: FrozenSupportProps) {
  const w = inLang(filingWords, visit.lang);
  const { recommendations = [] } = content;
  if (recommendations.length === 0) return null;
  return (
    <section aria-labelledby="frozen-recommendations">
      <h2 id="frozen-recommendations">{w.recommendations}</h2>
      <dl class="facts">
        {recommendations.map((one) => (
          <Fact key={one.number} term={one.asked}>
            {one.how === null && <span class="unknown">{w.unanswered}</span>}
            {one.how === 'corrected' && `${w.correctedHere} `}
            {one.answer}
          </Fact>
        ))}
      </dl>
    </section>
  );
}
