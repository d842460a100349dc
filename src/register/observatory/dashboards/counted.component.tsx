import type { VNode } from 'preact';
import { counted } from '#kit/base/grammar.ts';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { countingPath } from '#register/actors/core/counting.rules.ts';
import { placeText } from '#register/actors/core/country.rules.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { codesOf } from '#register/actors/core/vocabulary.rules.ts';
import type { TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import { atLowerBound } from '#register/actors/figures/lower-bounds.rules.ts';
import { largeEmployerFrom } from '#register/actors/figures/measure.rules.ts';
import { apartReasons } from '#register/actors/figures/territory-definitions.rules.ts';
import { asMinimum, sumSaid, totalOfYear } from '#register/actors/figures/totals.rules.ts';
import { countedWords } from './counted.messages.ts';
import { behindWords } from './messages.ts';
import type { NamedLine } from './numbers.queries.ts';

interface Props {
  readonly visit: Visit;
  readonly lines: readonly NamedLine[];
  readonly indicator: TypedIndicator;
}

function sumOfLines({ visit: { lang }, lines, indicator }: Props): string | null {
  const figures = lines.flatMap((one) => (one.figures ? atLowerBound(one.figures) : []));
  const total = totalOfYear(indicator, 0, figures);
  return total.sum === null ? null : asMinimum(sumSaid(total.sum, indicator, lang), total, lang);
}

interface TableProps extends Props {
  readonly id: string;
  readonly caption: string;
  readonly valueHead: string;
}

export function LinesTable({ visit, lines, indicator, id, caption, valueHead }: TableProps): VNode {
  const { lang } = visit;
  const unknown = <span class="unknown">{behindWords.notKnown[lang]}</span>;
  const value = (line: NamedLine): string | VNode => {
    const text = sumOfLines({ visit, indicator, lines: [line] });
    return text === null ? unknown : `${text} (${line.figures?.year})`;
  };
  return (
    <PagedTable
      {...{ visit, id, caption }}
      size={100}
      dense
      rows={lines}
      columns={[
        {
          head: behindWords.organisation[lang],
          cell: ({ row }) => <a href={visit.href(`/acteurs/${row.slug}`)}>{row.name}</a>,
        },
        { head: countedWords.town[lang], cell: ({ row }) => placeText(row, lang) ?? unknown },
        lines.some((one) => one.figures) && { head: valueHead, cell: value },
      ]}
    />
  );
}

/** The organisations that a total leaves out, by reason. */
export function CountedApart({ visit, lines, indicator }: Props): VNode | null {
  const { lang, viewer, ctx } = visit;
  const w = inLang(countedWords, lang);
  const groups = Map.groupBy(lines, (one) => one.reason);
  const reasons = codesOf(apartReasons).filter((reason) => groups.has(reason));
  const change = mayWithAny(viewer, registerPermissions, 'actor.edit', ctx.territory?.id) ? (
    <p>
      <a href={visit.href(countingPath)}>{w.change}</a>
    </p>
  ) : null;
  if (reasons.length === 0) return change;
  return (
    <section class="stack" data-gap="small" aria-labelledby="apart">
      <h2 id="apart">{w.apart}</h2>
      <p>{w.apartLead}</p>
      {reasons.map((reason) => {
        const props = { visit, indicator, lines: groups.get(reason) ?? [] };
        const sizes = [counted(props.lines.length, lang, 'organisation'), sumOfLines(props)];
        const caption = apartReasons[reason][lang];
        return (
          <details key={reason} data-reason={reason} open={visit.url.searchParams.has(reason)}>
            <summary>
              {caption} ({sizes.filter(Boolean).join(', ')})
            </summary>
            {reason === 'large' && <p>{w.largeRule(largeEmployerFrom)}</p>}
            <LinesTable {...props} id={reason} caption={caption} valueHead={w.value} />
          </details>
        );
      })}
      {change}
    </section>
  );
}
