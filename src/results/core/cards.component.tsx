import type { ComponentChildren, VNode } from 'preact';
import { untranslated } from '#kit/base/i18n.ts';
import { formatNumber, roundedPercent } from '#kit/base/numbers.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  amountKeys,
  type Card,
  type Figure,
  isChange,
  knownFigure,
  lacksSpending,
  paidShare,
  shownFigures,
} from './figure.rules.ts';
import { resultWords as w } from './messages.ts';
import { coverageText, figureText, missingText, nameText, valueText } from './wording.component.ts';

interface Props {
  readonly visit: Visit;
  readonly figures: readonly Figure[];
}

/** A link to this site or to another. Plain text when there is nothing to open. */
export function RecordLink(props: {
  readonly visit: Visit;
  readonly href: string | null;
  readonly children: ComponentChildren;
}): VNode {
  const { visit, href, children } = props;
  if (href === null || !isOffered(visit.ctx, { path: href })) return <span>{children}</span>;
  return <a href={href.startsWith('/') ? visit.href(href) : href}>{children}</a>;
}

/** `share` goes from 0 to 1. The figures beside it say the same. A share above zero is always seen. */
export function ShareBar({ share }: { readonly share: number }): VNode {
  return (
    <svg class="result-bar" aria-hidden="true">
      <rect width={`${share > 0 ? Math.max(1, Math.round(Math.min(1, share) * 100)) : 0}%`} height="100%" />
    </svg>
  );
}

function NamedFigure({ visit, figure }: { readonly visit: Visit; readonly figure: Figure }): VNode {
  const coverage = coverageText(figure, visit.lang);
  return (
    <RecordLink visit={visit} href={figure.href}>
      <strong>{valueText(figure, visit.lang)}</strong>{' '}
      <span>
        {nameText(figure, visit.lang)} {coverage && <small>{coverage}</small>}
      </span>
    </RecordLink>
  );
}

/** What was paid beside what was committed, then one line for each other figure. */
function FigureList({ visit, figures }: Props): VNode {
  const [committed, paid, recovered] = amountKeys.map((key) => knownFigure(figures, key));
  const hasMoney = committed && paid;
  const lines = figures.filter((one) => !hasMoney || !amountKeys.some((key) => key === one.key));
  return (
    <>
      {hasMoney && (
        <div class="result-money">
          <div>
            <NamedFigure visit={visit} figure={paid} />{' '}
            {recovered && (
              <div>
                <RecordLink visit={visit} href={recovered.href}>
                  <small>{w.including[visit.lang](figureText(recovered, visit.lang))}</small>
                </RecordLink>
              </div>
            )}
          </div>{' '}
          <NamedFigure visit={visit} figure={committed} />
        </div>
      )}
      {lines.length > 0 && (
        <ul class="result-lines">
          {lines.map((figure) => (
            <li key={figure.key}>
              <NamedFigure visit={visit} figure={figure} />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function PaidShare({ visit: { lang }, card }: { readonly visit: Visit; readonly card: Card }): VNode | null {
  const paid = paidShare(card);
  if (!paid || card.figures[0]?.key !== paid.of) return null;
  const percent = roundedPercent(paid.share, 1);
  return (
    <p>
      <ShareBar share={paid.share} />
      <small>{w[paid.of][lang](formatNumber(percent, lang))}</small>
    </p>
  );
}

function ResultCard({ visit, card }: { readonly visit: Visit; readonly card: Card }): VNode {
  const { lang } = visit;
  const [lead, ...others] = card.figures;
  const real = shownFigures(others.filter((one) => !one.isFictitious));
  const fictitious = shownFigures(others.filter((one) => one.isFictitious));
  return (
    <section class="result-card" aria-labelledby={`card-${card.key}`}>
      <div>
        <h2 id={`card-${card.key}`}>{card.name[lang]}</h2>
        {card.aim && <p lang={untranslated(card.aim, lang)}>{card.aim[lang]}</p>}
        {lead && (
          <p class="result-lead">
            {lead.value === null ? missingText(lead, lang) : <NamedFigure visit={visit} figure={lead} />}
          </p>
        )}
      </div>
      <div>
        {lacksSpending(card) && <p class="muted">{w.spendingUnknown[lang]}</p>}
        <PaidShare visit={visit} card={card} />
        <FigureList visit={visit} figures={real} />
        {fictitious.length > 0 && (
          <div class="result-rehearsal">
            <p>{w.rehearsal[lang]}</p>
            <FigureList visit={visit} figures={fictitious} />
          </div>
        )}
      </div>
    </section>
  );
}

interface CardsProps {
  readonly visit: Visit;
  readonly cards: readonly Card[];
}

export function Cards({ visit, cards }: CardsProps): VNode {
  return (
    <div class="result-cards" data-count={cards.length}>
      {cards.map((card) => (
        <ResultCard key={card.key} visit={visit} card={card} />
      ))}
    </div>
  );
}

/** The change in jobs, beside its four parts. */
export function SplitFigures({ visit, figures }: Props): VNode | null {
  if (!knownFigure(figures, 'jobsChange')) return null;
  return (
    <section aria-labelledby="evolution">
      <h2 id="evolution">{w.split[visit.lang]}</h2>
      {knownFigure(figures, 'jobsChange')?.isFictitious && <p class="muted">{w.rehearsal[visit.lang]}</p>}
      {knownFigure(figures, 'jobsDeclared') && <p class="muted">{w.onlyDirectories[visit.lang]}</p>}
      <ul class="result-split">
        {shownFigures(figures)
          .filter((one) => isChange(one.key) && one.known !== 0)
          .map((figure) => (
            <li key={figure.key}>
              <NamedFigure visit={visit} figure={figure} />
            </li>
          ))}
      </ul>
    </section>
  );
}
