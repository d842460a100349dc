// A dossier's figures as texts.
import type { Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { answeredItems, answerText } from '#kit/questionnaire/reading/shown.ts';
import { measureSaid } from '../../../call/calls/terms.component.tsx';
import { exportedFigure } from '../../../candidature/dossier/figures/figure.component.tsx';
import { measures } from '../../../model/call-content.rules.ts';
import type { BriefingDossier, FiledFigures } from './queries.ts';

export interface ShownFigure {
  /** The same in every dossier. */
  readonly key: string;
  readonly name: string;
  readonly value: string | null;
  /** Its perimeter, date and source, or why it is not given. */
  readonly origin: string;
}

function indicatorFigures({ indicators, figures }: FiledFigures, lang: Lang): ShownFigure[] {
  return figures.map(({ indicator, figure }) => {
    const key = `indicator/${indicator}`;
    const name = indicators.find((one) => one.key === indicator)?.name[lang] ?? indicator;
    if (!('given' in figure))
      return { key, name, value: null, origin: 'blank' in figure ? figure.blank : figure.waived[lang] };
    const { perimeter, asOf, source } = figure.given;
    const origin = [perimeter[lang], asOf && formatPartialDate(asOf, lang), source?.name]
      .filter(Boolean)
      .join(', ');
    return { key, name, value: exportedFigure(figure.given, lang), origin };
  });
}

function numericAnswers({ questionnaire }: FiledFigures, lang: Lang): ShownFigure[] {
  if (!questionnaire) return [];
  const { asked, answers } = questionnaire;
  return answeredItems(asked, answers)
    .filter((item) => item.kind === 'question' && ['integer', 'number', 'amount'].includes(item.type))
    .map((item) => ({
      key: `answer/${item.key}`,
      name: item.label[lang],
      value: answerText(item, answers, lang),
      origin: '',
    }));
}

/** The call's indicators, then the numbers of its questionnaire. */
export function statedFigures({ filed }: BriefingDossier, lang: Lang): ShownFigure[] {
  return filed ? [...indicatorFigures(filed, lang), ...numericAnswers(filed, lang)] : [];
}

/** What the call's rules were checked on. */
export function ruleFigures({ request }: BriefingDossier, lang: Lang): ShownFigure[] {
  return request.rules.map(({ rule: { measure }, declared }) => ({
    key: `measure/${measure}`,
    name: measures[measure].name[lang],
    value: declared === null ? null : measureSaid(measure, declared, lang),
    origin: '',
  }));
}
