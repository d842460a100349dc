import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { Fact, Unknown } from '#kit/ui/fact.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { AdviceDecision, AdviceOutcome, AdvicePoint } from '../../model/advice.rules.ts';
import { adviceWords, outcomeNames } from './advice.messages.ts';
import type { GivenAdvice, OutsideAdvice } from './advice.queries.ts';

/** The advice as it is handed to the applicant, drawn from what was frozen. */
export function adviceDocument(lang: Lang, { content, sha256, at }: GivenAdvice): PdfDocument {
  const w = inLang(adviceWords, lang);
  const { decision } = content;
  return {
    standard: 'ua-1',
    lang,
    title: w.title,
    subtitle: content.candidature.title[lang],
    at,
    meta: [
      { label: w.outcome, value: outcomeNames[content.outcome][lang] },
      { label: w.on, value: formatPartialDate(decision.on, lang) },
      { label: w.manner, value: decision.manner === 'vote' ? w.byVote : w.byConsensus },
      { label: w.carrier, value: content.candidature.carrier || w.unknown },
      { label: w.call, value: content.call.name[lang] },
      { label: w.session, value: content.session.title[lang] },
    ],
    blocks: [
      { kind: 'heading', level: 2, text: w.synthesis },
      ...paragraphs(content.synthesis),
      ...content.points.flatMap((point): PdfBlock[] => [
        { kind: 'heading', level: 2, text: `${point.criterion} ${point.name[lang]}` },
        ...paragraphs(point.reason),
        ...(point.score === null
          ? []
          : [
              {
                kind: 'paragraph',
                text: `${w.scoreKept}${lang === 'fr' ? ' : ' : ': '}${w.scoreOf(point.score)}.`,
              } as const,
            ]),
      ]),
      { kind: 'hash', label: w.print, value: sha256 },
    ],
    footer: w.pdfFooter,
  };
}

function paragraphs(text: string): PdfBlock[] {
  return text
    .split(/\n{2,}/)
    .map((one) => one.trim())
    .filter((one) => one !== '')
    .map((one) => ({ kind: 'paragraph', text: one }));
}

interface TextProps {
  readonly visit: Visit;
  readonly text: {
    readonly outcome: AdviceOutcome | null;
    readonly synthesis: string;
    readonly points: readonly (AdvicePoint & { readonly name: Said })[];
  };
}

/** The words of an advice, as they are read: outcome, synthesis, each criterion with its reasons and the score kept. */
export function AdviceRead({ visit, text }: TextProps) {
  const { lang } = visit;
  const w = inLang(adviceWords, lang);
  return (
    <>
      <section class="result" data-state={text.outcome?.startsWith('favourable') ? 'adopted' : 'proposed'}>
        <h2>{w.outcome}</h2>
        <p class="result-verdict">
          {text.outcome === null ? <Unknown text={w.unknown} /> : outcomeNames[text.outcome][lang]}
        </p>
      </section>
      <section aria-labelledby="synthesis">
        <h2 id="synthesis">{w.synthesis}</h2>
        <TypedText text={text.synthesis} />
      </section>
      {text.points.map((point) => (
        <section key={point.criterion} aria-labelledby={`point-${point.criterion}`}>
          <h2 id={`point-${point.criterion}`}>
            {point.criterion} {point.name[lang]}
          </h2>
          <TypedText text={point.reason} />
          {point.score !== null && (
            <p class="muted">
              {w.scoreKept}
              {lang === 'fr' ? ' : ' : ': '}
              {w.scoreOf(point.score)}. {point.toArbitrate === 'yes' && `${w.settled}.`}
            </p>
          )}
        </section>
      ))}
    </>
  );
}

/** How the committee decided, as its deliberation says. */
export function AdviceDecided({ visit, decision }: { visit: Visit; decision: AdviceDecision }) {
  const { lang } = visit;
  const w = inLang(adviceWords, lang);
  const { counts, quorum } = decision;
  const said = (value: number | null) => (value === null ? w.unknown : String(value));
  return (
    <section aria-labelledby="decided">
      <h2 id="decided">{w.decided}</h2>
      <dl class="facts">
        {decision.on !== null && <Fact term={w.on}>{formatPartialDate(decision.on, lang)}</Fact>}
        <Fact term={w.manner}>{decision.manner === 'vote' ? w.byVote : w.byConsensus}</Fact>
        {counts && (
          <>
            <Fact term={w.result}>{decision.wording[lang]}</Fact>
            <Fact term={w.votes}>
              {w.counts(said(counts.for), said(counts.against), said(counts.abstain))}
            </Fact>
          </>
        )}
        {quorum && <Fact term={w.quorum}>{w.quorumFound(quorum.present, quorum.required)}</Fact>}
      </dl>
    </section>
  );
}

export function OutsideAdviceText({ lang, advice }: { readonly lang: Lang; readonly advice: OutsideAdvice }) {
  return (
    <>
      <p>
        <strong>{outcomeNames[advice.outcome][lang]}</strong>
      </p>
      <TypedText text={advice.synthesis} />
      <p class="muted">
        {advice.minutes}, {formatPartialDate(advice.heldOn, lang)}
      </p>
    </>
  );
}
