import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { itemLists } from '../publishing/list.component.tsx';
import { linesMax, listDigest } from '../publishing/listed.rules.ts';
import { publishingWords } from '../publishing/messages.ts';
import { storedFigures } from '../publishing/queries.ts';
import type { StoredFigure } from '../publishing/rules.ts';
import { type FigureLine, factsWithPrivateDetails, readFigureLines } from './lines.queries.ts';
import { teamLists } from './visibility.rules.ts';

/** All that the public would read of a figure. */
export function publicText({ text, source, hasPublicSource }: FigureLine, lang: Lang): string {
  return hasPublicSource ? `${text} (${publishingWords.source[lang](source)})` : text;
}

/** With its remark and its source, for the team. */
export function wholeText({ text, note, source }: FigureLine, lang: Lang): string {
  return [text, note, publishingWords.source[lang](source)].filter(Boolean).join(' · ');
}

/** For the form of a selection: what the team may publish, and what it may not. */
export async function selectionLists(
  { ctx, lang }: Visit,
  figures: readonly StoredFigure[],
  title: string,
): Promise<VNode> {
  const { publishable, kept, shared } = teamLists(figures);
  const linesOf = async (ids: readonly string[]): Promise<string[]> => {
    const lines = await readFigureLines(ctx.db, ids.slice(0, linesMax), lang);
    return lines.map((line) => `${line.company} · ${publicText(line, lang)}`);
  };
  const lists = [
    { title, lines: await linesOf(publishable), count: publishable.length },
    { title: publishingWords.keptByCompany[lang], lines: await linesOf(kept), count: kept.length },
    { title: publishingWords.keptByBoth[lang], lines: await linesOf(shared), count: shared.length },
  ];
  return itemLists(lists, lang, listDigest(publishable));
}

/** For the team's page of one organisation's figures. */
export async function unpublishedLists({ ctx, lang }: Visit, actorId: string): Promise<VNode> {
  const w = inLang(publishingWords, lang);
  const ids = teamLists(await storedFigures(ctx, [actorId]));
  const kept = await readFigureLines(ctx.db, ids.kept, lang);
  const shared = await readFigureLines(ctx.db, ids.shared, lang);
  const details = await readFigureLines(ctx.db, await factsWithPrivateDetails(ctx.db, actorId), lang);
  const lists = [
    { title: w.keptByCompany, lines: kept.map((line) => line.text) },
    { title: w.keptByBoth, lines: shared.map((line) => line.text) },
    { title: w.privateDetails, lines: details.map((line) => wholeText(line, lang)) },
  ];
  return itemLists(lists, lang);
}
