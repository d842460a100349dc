import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { actorFieldNames } from '#register/actors/actors/fields.messages.ts';
import { contentText } from '#register/actors/actors/values.component.tsx';
import type { ActorField, ValueContent } from '#register/actors/model/actor-fields.rules.ts';
import type { Difference } from '#register/actors/model/import-plan.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { summaryWords } from './changes/summary.messages.ts';
import { differenceNames, remarkWords } from './rows.messages.ts';
import { importStepsWords } from './steps.messages.ts';

export function figureText(figure: NonNullable<RowRemark['replaced']>, lang: Lang): string {
  if ('words' in figure) return figure.words;
  return 'cents' in figure
    ? formatAmount(BigInt(figure.cents), lang)
    : formatNumber(Number(figure.number), lang);
}

/** A remark in words, with the cell, the lines or the profiles it is about: for pages and for the file of refused rows. */
export function remarkText(remark: RowRemark, lang: Lang): string {
  const w = inLang(importStepsWords, lang);
  const { text, stored, edit, lines = [], actors = [] } = remark;
  if (edit) {
    const [column, before, after] = edit.shown[lang];
    return `${column}${lang === 'fr' ? ' :' : ':'} ${w.becomes(before || '–', after || summaryWords.cleared[lang])}`;
  }
  return [
    remarkWords[remark.code][lang],
    text === undefined || text === '' ? '' : w.readAsText(text),
    stored === undefined ? '' : w.storedAs(figureText(stored, lang)),
    lines.length === 0 ? '' : w.atLines(lines.join(', ')),
    actors.length === 0 ? '' : ` (${actors.join(', ')})`,
  ].join('');
}

export function RemarkList({ visit, remarks }: { visit: Visit; remarks: readonly RowRemark[] }) {
  if (remarks.length === 0) return null;
  return (
    <ul class="import-cells">
      {remarks.map((remark, rank) => (
        <li key={`${remark.code} ${rank}`}>
          <bdi>{remarkText(remark, visit.lang)}</bdi>
        </li>
      ))}
    </ul>
  );
}

const shownLength = 120;

/** Field by field: what was shown, what comes, and which of the two is shown then. */
export function ChangeList({ visit, changes }: { visit: Visit; changes: readonly Difference[] }) {
  const { lang } = visit;
  const w = inLang(importStepsWords, lang);
  if (changes.length === 0) return <span class="muted">{w.noChange}</span>;
  const said = (field: ActorField, content: ValueContent) => {
    const text = contentText(field, content, lang);
    return text.length > shownLength ? `${text.slice(0, shownLength)}…` : text;
  };
  return (
    <ul class="import-cells">
      {changes.map(({ field, kind, before, after }, rank) => (
        <li key={`${field} ${rank}`}>
          {actorFieldNames[field][lang]}
          {lang === 'fr' ? ' : ' : ': '}
          <bdi>
            {kind === 'shown' || kind === 'beside'
              ? w.becomes(before === null ? w.unknown : said(field, before), said(field, after))
              : said(field, after)}
          </bdi>{' '}
          <small class="muted">({differenceNames[kind][lang]})</small>
        </li>
      ))}
    </ul>
  );
}
