import type { VNode } from 'preact';
import { shortened } from '#champions/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { firstParagraph } from '#kit/formats/markdown.ts';
import { asSyntax1 } from '#kit/formats/rich-text.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Card } from '#kit/ui/record/card.tsx';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { figureText } from '../../candidature/dossier/figures/figure.component.tsx';
import { PrintedFigures } from '../../candidature/downloads/figures.component.ts';
import { downloadWords } from '../../candidature/downloads/messages.ts';
import { DossierCover } from '../../candidature/filing/cover.component.tsx';
import { langOf, textIn } from '../../candidature/letters/model/rules.ts';
import { teamPageWords } from './messages.ts';
import type { Opening } from './opening.queries.ts';

interface Props {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly opening: Opening;
}

const excerptMax = 200;
const answersShown = 2;
const figuresShown = 2;

/** The cover and the beginning of the dossier, as three small pages. */
export function OpeningPages(props: Props): VNode {
  const { visit, candidature, opening } = props;
  const w = inLang(teamPageWords, visit.lang);
  return (
    <Card id="opening" title={w.asRead} link={{ href: visit.href(opening.path), label: w.readAll }}>
      <div class="dossier-sheets">
        <DossierCover visit={visit} {...opening} callName={candidature.call.name} />
        <SummaryPage {...props} />
        <AnswersPage {...props} />
      </div>
    </Card>
  );
}

/** An outside call has its own questions, and asks for no summary besides. */
function SummaryPage({ visit: { lang }, candidature, opening: { content } }: Props): VNode | null {
  const { summary } = content;
  const figures = new PrintedFigures(candidature.call.content, content, lang)
    .keyOnes()
    .slice(0, figuresShown);
  const showsSummary = Boolean(summary) || !candidature.isExternal;
  if (!showsSummary && candidature.call.content.indicators.length === 0) return null;
  return (
    <div>
      {showsSummary && <h3>{downloadWords.summary[lang]}</h3>}
      {summary ? (
        <p lang={langOf(summary, lang)}>{shortened(textIn(summary, lang), excerptMax)}</p>
      ) : (
        showsSummary && <p class="muted">{teamPageWords.noSummary[lang]}</p>
      )}
      <h3>{downloadWords.keyFigures[lang]}</h3>
      {figures.length === 0 && <p class="muted">{teamPageWords.noFigure[lang]}</p>}
      {figures.map(({ indicator, figure }) => (
        <p key={indicator.key}>
          <strong>{figureText(figure, lang)}</strong> <small>{indicator.name[lang]}</small>
        </p>
      ))}
    </div>
  );
}

function AnswersPage({ visit: { lang }, candidature, opening: { content } }: Props): VNode {
  const answered = candidature.call.content.criteria
    .flatMap((one) => one.questions)
    .flatMap(({ key, ask }) => {
      const answer = content.answers.find((one) => one.question === key)?.answer;
      return answer && 'given' in answer ? { key, ask, text: answer.given } : [];
    });
  return (
    <div>
      {answered.length === 0 && <p class="muted">{teamPageWords.noAnswer[lang]}</p>}
      {answered.slice(0, answersShown).map(({ key, ask, text }) => (
        <div key={key}>
          <h3>{ask[lang]}</h3>
          <p>{shortened(firstParagraph(asSyntax1(text, () => '')), excerptMax / 2)}</p>
        </div>
      ))}
    </div>
  );
}
