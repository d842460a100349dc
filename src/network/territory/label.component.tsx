import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { earliestDay, formatPartialDate } from '#kit/dates/partial-date.ts';
import type { LabelMention, Visit } from '#kit/http/visit.ts';
import { labelHolder } from '#label/public.ts';
import { holderPath } from '#proof/public.ts';
import { ownNetworkPath, siteLink } from '../model/member.rules.ts';
import { readNetwork } from '../national/queries.ts';
import { type CheckedLabel, checkedLabel } from './label.queries.ts';
import { territoryWords } from './messages.ts';

function labelText({ office, since, until }: CheckedLabel, lang: Lang): string {
  const w = inLang(territoryWords, lang);
  const start = since ? w.since(formatPartialDate(since, lang), since === earliestDay(since)) : '';
  const end = until ? w.until(formatPartialDate(until, lang), until === earliestDay(until)) : '';
  return `${w.labelledBy(office)}${start}${end}.`;
}

/** For the annual report and the press kit. */
export async function labelMention(ctx: Ctx, territoryId: string, by?: string): Promise<LabelMention | null> {
  const label = await checkedLabel(ctx, territoryId);
  if (!label || (by && label.since && earliestDay(label.since) > by)) return null;
  const text = (lang: Lang): string =>
    `${labelText(label, lang)} ${territoryWords.checkedOn[lang](formatDay(label.readAt, lang))}`;
  return { text: { fr: text('fr'), en: text('en') }, url: label.url + holderPath(labelHolder(label.slug)) };
}

async function isLabelledHere(ctx: Ctx): Promise<boolean> {
  const id = ctx.territory?.id;
  return (
    id !== undefined && (await readNetwork(ctx)).territories.some((one) => one.label?.organisationId === id)
  );
}

/** For the home page. */
export async function labelLine(visit: Visit): Promise<VNode | null> {
  const { ctx, lang } = visit;
  const label = ctx.territory && (await checkedLabel(ctx, ctx.territory.id));
  const w = inLang(territoryWords, lang);
  const results = <a href={visit.href('/territoire/resultats')}>{w.results}</a>;
  if (!label) return (await isLabelledHere(ctx)) ? <p>{results}</p> : null;
  return (
    <div class="row">
      <span class="badge" data-tone="success">
        {w.labelChecked}
      </span>
      <span>{labelText(label, lang)}</span>
      {results}
      <a href={siteLink(label.url, holderPath(labelHolder(label.slug)), lang)}>{w.credential}</a>
      <a href={visit.href(ownNetworkPath)}>{w.title}</a>
    </div>
  );
}
