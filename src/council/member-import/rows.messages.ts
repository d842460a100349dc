// What the preview says of each row.
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import type { Remark } from './entries.rules.ts';
import { membersImportWords, officeName, omissionWords, rowFaultWords } from './import.messages.ts';
import { changesSomething, type ListPlan, type Planned } from './import.rules.ts';
import { renewalWords } from './renewal.messages.ts';

/** The faults of each line, in words. */
function faultsByLine(remarks: readonly Remark[], lang: Lang): Map<number, string> {
  const faults = remarks.filter((one) => 'fault' in one).sort((a, b) => a.line - b.line);
  return new Map(
    [...Map.groupBy(faults, (one) => one.line)].map(([line, own]) => [
      line,
      own.map((one) => rowFaultWords[one.fault][lang]).join(' ; '),
    ]),
  );
}

/** Why the file cannot be imported, if a row is wrong. */
export function blockedBy({ remarks }: ListPlan): Said | undefined {
  const lines = [...faultsByLine(remarks, 'fr').keys()];
  const shown = lines.slice(0, 20).join(', ') + (lines.length > 20 ? '…' : '');
  const { fr, en } = membersImportWords.rowsToCorrect;
  return lines.length > 0 ? { fr: fr(shown), en: en(shown) } : undefined;
}

function detailsOf(one: Planned, lang: Lang): (string | null | false | undefined)[] {
  const w = inLang(membersImportWords, lang);
  const startsOn = one.kind === 'member' ? one.seating?.startsOn : one.startsOn;
  const last = [
    startsOn && w.since(formatPartialDate(startsOn, lang)),
    one.readdress ? w.newAddress(one.email) : startsOn && one.email,
  ];
  if (one.kind === 'substitute') return [w.standsFor(one.titular), ...last];
  const office = one.rank !== null && officeName(one.rank, lang);
  return [
    w.seat(one.number),
    office,
    one.commune,
    one.seating?.group,
    ...last,
    ...one.kept.map((field) => w.kept[field]),
  ];
}

function personRow(one: Planned, stays: boolean, lang: Lang): PreviewRow {
  const isNew = !stays && (one.kind === 'member' ? one.seating : one.startsOn) !== null;
  const other = changesSomething(one) ? 'updated' : 'unchanged';
  const detail = [stays && renewalWords.stays[lang], ...detailsOf(one, lang)].filter(Boolean).join(', ');
  return { line: one.line, name: one.name, outcome: isNew ? 'added' : other, detail };
}

/** `staying`: the ids of those whom a renewal seats again. */
export function previewRows(
  { people, remarks }: ListPlan,
  lang: Lang,
  staying: readonly string[] = [],
): PreviewRow[] {
  const w = inLang(membersImportWords, lang);
  const faults = faultsByLine(remarks, lang);
  const faulty = [...faults].map(([line, text]): PreviewRow => {
    const name = remarks.find((one) => one.line === line && 'fault' in one)?.name ?? '';
    return { line, name, outcome: 'skipped', detail: w.toCorrect(text) };
  });
  const remarked = remarks.flatMap(({ line, name, ...remark }): PreviewRow[] => {
    if ('omission' in remark)
      return [{ line, name, outcome: 'skipped', detail: omissionWords[remark.omission][lang] }];
    return 'mergedWith' in remark
      ? [{ line, name, outcome: 'merged', detail: w.mergedWith(remark.mergedWith) }]
      : [];
  });
  const planned = people.map((one) => personRow(one, staying.includes(one.personId ?? ''), lang));
  return [...faulty, ...[...planned, ...remarked].filter((row) => !faults.has(row.line))];
}
