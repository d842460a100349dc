import { ok } from '#kit/base/result.ts';
import type { Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { numberLine } from '../deliberations/correction.actions.ts';
import { actsNumber } from '../deliberations/identifiers.rules.ts';
import { storeTypedNumber } from '../deliberations/numbering.actions.ts';
import { isPublished } from '../deliberations/numbering.queries.ts';
import { readDeliberation } from '../deliberations/queries.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import { wasInClosedSession } from '../model/public-debate.rules.ts';
import { textParts } from '../model/resolution-text.rules.ts';
import {
  type CorrectionLine,
  deliberationSlugOf,
  type ItemNow,
  type SittingNow,
} from '../model/sitting.rules.ts';
import { readText } from '../publication/extract.queries.ts';
import { preparingWords } from '../publication/register.messages.ts';
import { notedProse } from '../votes/prose.rules.ts';
import type { Reader, Worked } from './actions.ts';
import { correctionWords } from './messages.ts';

/** Corrects a deliberation's title and, once it is published, its number and its text. Until then these two have their own forms. */
export async function correctText(
  tx: Tx,
  sitting: SittingNow,
  item: ItemNow,
  read: Reader,
  at: Date,
): Promise<Worked> {
  const { rank } = item;
  const act = found(await readDeliberation({ db: tx }, deliberationSlugOf(item) ?? ''));
  const published = await isPublished(tx, act.id);
  if (!read.has('sameMeaning')) read.object('sameMeaning', 'MEANING_UNCONFIRMED');
  const title = read.said('title', 500);
  const object = read.text('object', 2000).replaceAll('\r\n', '\n');
  const former = act.number?.text ?? '';
  const number = published && read.has('number') ? read.text('number', 60) : former;
  const acts = actsNumber(number);
  if (number !== former && !acts.ok) read.object('number', acts.refusals[0] ?? 'NUMBER_EMPTY');
  const saved = await readText(tx, item.id);
  const part = (name: (typeof textParts)[number]): string => {
    if (!published) return saved?.[name] ?? '';
    return read.has(name) ? read.text(name, 50_000).replaceAll('\r\n', '\n') : '';
  };
  const text = {
    report: part('report'),
    visas: part('visas'),
    recitals: part('recitals'),
    articles: part('articles'),
  };
  const checked = read.result(null);
  if (!checked.ok) return checked;

  const parts = textParts.filter((name) => text[name] !== (saved?.[name] ?? ''));
  if (parts.length > 0)
    await tx
      .withTables<RecordTables>()
      .insertInto('council.item_text')
      .values({ ...text, item_id: item.id, version: (saved?.version ?? 0) + 1, at })
      .execute();
  const renumbered = number !== former && acts.ok;
  if (renumbered) await storeTypedNumber(tx, act, { number, actsNumber: acts.value, source: null }, at);
  const isTranslated = title.en !== title.fr || act.title.en !== act.title.fr;
  const headingLines = [
    { rank, label: correctionWords.title, before: act.title.fr, after: title.fr },
    ...(isTranslated
      ? [{ rank, label: correctionWords.englishTitle, before: act.title.en, after: title.en }]
      : []),
    { rank, label: correctionWords.object, before: act.object, after: object },
  ].filter((line) => line.before.replaceAll('\r\n', '\n') !== line.after);
  const textLines = parts.map((name): CorrectionLine => {
    const line = { rank, label: preparingWords[name], isLong: true };
    // The report of a closed session is not public.
    return name === 'report' && wasInClosedSession(sitting, item)
      ? { ...line, before: '…', after: correctionWords.changed }
      : { ...line, before: saved?.[name] ?? '', after: text[name] };
  });
  const wording = act.outcome === 'noted' ? notedProse(title) : null;
  const formerNumber = actsNumber(former);
  return ok({
    ranks: [rank],
    lines: [...(renumbered ? [numberLine(rank, former, number)] : []), ...headingLines, ...textLines],
    ...(headingLines.length > 0 && { heading: { itemId: item.id, title, object, wording } }),
    formerNumber: renumbered && formerNumber.ok ? formerNumber.value : null,
  });
}
